import { pendingSecrets } from '../../apps/server/src/content/secret-values/secrets.table';
import { changeRequests } from '../../apps/server/src/content/pending-changes/change-request.table';
import type { AppliedEntry } from '../../apps/server/src/storage/consensus/state-machine';
import type { Rollout, RolloutEventEntity } from '../../apps/server/src/content/pending-changes/rollout.entity';
import { candidates, rollouts } from '../../apps/server/src/content/pending-changes/rollouts.table';
import type { MachineHistory } from './invariants';

const rowsOf = <Row>({ changes }: AppliedEntry, name: string): readonly Row[] =>
  changes.flatMap(({ table, after }) => (table.name === name && after ? [after as Row] : []));

/** Lists each config of each active rollout. */
const activeConfigs = ({ machine: { state } }: MachineHistory) =>
  [...state.of(rollouts).all()]
    .filter((rollout) => ['running', 'paused', 'finishing'].includes(rollout.state))
    .flatMap(({ requestId, projectId, keys }) =>
      (JSON.parse(keys) as string[]).map((key) => ({ requestId, projectId, key })),
    );

function checkCandidates(history: MachineHistory): string[] {
  const [actual, expected] = [[...history.machine.state.of(candidates).all()], activeConfigs(history)].map((rows) =>
    JSON.stringify(rows.map(({ requestId, projectId, key }) => `${projectId}/${key} of ${requestId}`).sort()),
  );
  return actual === expected ? [] : [`${actual} instead of ${expected}`];
}

const checkOneRolloutPerConfig = (history: MachineHistory): string[] =>
  activeConfigs(history)
    .map(({ projectId, key }) => `${projectId}/${key}`)
    .filter((name, position, names) => names.indexOf(name) !== position);

/** A halted change request is published only after a new start, or after an edit, which removes its rollout. */
function checkHaltedNeverWritten({ applied }: MachineHistory): string[] {
  const states = new Map<string, string | undefined>();
  return applied.flatMap((entry) => {
    const written = rowsOf<{ id: string }>(entry, 'changesets').filter(({ id }) => states.get(id) === 'halted');
    for (const { table, key, after } of entry.changes)
      if (table.name === rollouts.name) states.set(key, (after as Rollout | undefined)?.state);
    return written.map(({ id }) => `${entry.index}: ${id} was published`);
  });
}

function checkFinishedOnce({ applied }: MachineHistory): string[] {
  const finished = new Set<string>();
  return applied.flatMap((entry) =>
    rowsOf<RolloutEventEntity>(entry, 'rollout_events').flatMap(({ requestId, type }) => {
      if (finished.has(requestId)) return [`${entry.index}: ${requestId} ${type} after it had finished`];
      if (type !== 'finished') return [];
      finished.add(requestId);
      const isPublished = rowsOf<{ id: string }>(entry, 'changesets').some(({ id }) => id === requestId);
      // A rotation to the current value writes no secret, and only gives up its pending value.
      const isRotated = entry.changes.some(({ table }) => table.name === 'secrets' || table.name === 'pending_secrets');
      return isPublished || isRotated ? [] : [`${entry.index}: ${requestId} finished without a changeset`];
    }),
  );
}

/** The change request of a halted rollout may also have been rejected, or have failed. */
const checkChangeRequests = ({ machine: { state } }: MachineHistory): string[] =>
  [...state.of(rollouts).all()].flatMap((rollout) => {
    const allowed = rollout.state === 'halted' ? ['open', 'rejected', 'failed'] : ['open'];
    const actual = state.of(changeRequests).get(rollout.requestId)?.state ?? 'closed';
    return allowed.includes(actual) ? [] : [`${rollout.requestId} is ${rollout.state}, but its request is ${actual}`];
  });

function checkPendingValues({ machine: { state } }: MachineHistory): string[] {
  const waiting = [...state.withDeleted(changeRequests).all()].filter(
    (row) => row.rotation && ['open', 'failed'].includes(row.state),
  );
  const expected = waiting.map(({ id }) => id).join();
  const actual = Array.from(state.withDeleted(pendingSecrets).all(), ({ requestId }) => requestId).join();
  return actual === expected ? [] : [`${actual} instead of ${expected}`];
}

export const rolloutInvariants = {
  'pending values exist exactly for the rotations that wait': checkPendingValues,
  'candidates exist exactly for the configs of active rollouts': checkCandidates,
  'a config is in at most one active rollout': checkOneRolloutPerConfig,
  'a halted candidate is never written': checkHaltedNeverWritten,
  'a rollout finishes once, with its changeset': checkFinishedOnce,
  'every rollout has an open change request': checkChangeRequests,
};

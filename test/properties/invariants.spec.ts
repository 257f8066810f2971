import { readFileSync } from 'node:fs';
import { configs } from '../../apps/server/src/content/configs/tables/configs.table';
import { rollouts } from '../../apps/server/src/content/pending-changes/rollouts.table';
import { sampleUnlessNightly } from '../support/runner/cases';
import { type AppliedEntry, StateMachine } from '../../apps/server/src/storage/consensus/state-machine';
import type { VersionedRow } from '../../apps/server/src/storage/consensus/state/table-definition';
import { bytesOf, goldenPath, isEntry, linesOf } from '../golden/golden-log';
import { createRegistry } from '../support/node/every-feature';
import { findViolations, invariants, type MachineHistory } from './invariants';

const readGoldenEntries = () => linesOf(readFileSync(goldenPath, 'utf8')).filter(isEntry);

/** Replays the golden log, which covers every table, and returns the machine with its history. */
function goldenHistory(): { machine: StateMachine; applied: AppliedEntry[] } {
  const machine = new StateMachine(createRegistry());
  return { machine, applied: readGoldenEntries().map((entry) => machine.apply({ ...entry, data: bytesOf(entry) })) };
}

const names = Object.keys(invariants);
const violatedInvariants = (history: MachineHistory): readonly string[] =>
  names.filter((name) => invariants[name]?.(history).length);

/** Modifies a row directly, bypassing the state machine. */
function alter({ machine }: MachineHistory, table: string, change: object): void {
  const rows = machine.state.table(table);
  const row = [...rows.rows()].at(-1) as VersionedRow;
  rows.set({ ...row, ...change });
}

/** Replays the golden log only until a rollout runs, because none does at its end. */
function alterRunningRollout(change: object): MachineHistory {
  const machine = new StateMachine(createRegistry());
  const applied: AppliedEntry[] = [];
  for (const entry of readGoldenEntries()) {
    applied.push(machine.apply({ ...entry, data: bytesOf(entry) }));
    const running = [...machine.state.of(rollouts).all()].find(({ state }) => state === 'running');
    if (!running) continue;
    machine.state.table(rollouts.name).set({ ...running, ...change });
    return { machine, applied };
  }
  throw new Error('The golden log starts no rollout.');
}

const withoutHistory = (applied: readonly AppliedEntry[], table: string, index: number): AppliedEntry[] =>
  applied.map((entry) =>
    entry.index === index
      ? { ...entry, changes: entry.changes.filter((change) => change.table.name !== table) }
      : entry,
  );

const rolloutSteps = (applied: readonly AppliedEntry[], type: string): AppliedEntry[] =>
  applied.filter(({ changes }) =>
    changes.some(({ table, after }) => table.name === 'rollout_events' && (after as { type: string }).type === type),
  );

describe('the invariants', () => {
  it('hold for the golden log', () => {
    expect(findViolations(goldenHistory())).toEqual([]);
  });

  const faults: readonly (readonly [
    string,
    string,
    (history: ReturnType<typeof goldenHistory>) => MachineHistory | void,
  ])[] = [
    ['a duplicate project name', 'keys are unique', (history) => alter(history, 'projects', { id: 'twin' })],
    [
      'a config of a missing project',
      'every reference',
      ({ machine }) => void machine.state.table('projects').remove('shop'),
    ],
    [
      'a skipped revision',
      'versions have no gap',
      ({ machine, applied }) => ({ machine, applied: withoutHistory(applied, 'config_revisions', 38) }),
    ],
    [
      'a config that is behind its revisions',
      'versions have no gap',
      (history) => alter(history, 'configs', { version: 0 }),
    ],
    [
      'a tombstone for an existing config',
      'a deleted key leaves',
      ({ machine }) =>
        void machine.state
          .table('config_tombstones')
          .set({ projectId: 'shop', key: 'http.port', lastVersion: 4, modIndex: 50 }),
    ],
    [
      'a base version that differs from the newest revision',
      'a base version matches',
      ({ machine }) =>
        void machine.state
          .table('config_bases')
          .set({ projectId: 'shop', key: 'http.port', baseVersion: 1, modIndex: 50 }),
    ],
    [
      'a schema owned by an environment',
      'a schema belongs',
      (history) => {
        const [environment] = history.machine.state.table('environments').rows() as Iterable<{ projectId?: string }>;
        alter(history, 'schemas', { projectId: environment?.projectId });
      },
    ],
    [
      'the loss of the last administrator',
      'at least one administrator',
      (history) => alter(history, 'users', { isAdmin: false, id: 'root' }),
    ],
    [
      'a missing audit record',
      'the audit chain',
      ({ machine, applied }) => ({ machine, applied: withoutHistory(applied, 'audit_records', 30) }),
    ],
    [
      'a command that was executed twice',
      'each command has one outcome',
      ({ machine, applied }) => ({ machine, applied: [...applied, applied[3] as AppliedEntry] }),
    ],
    [
      'a partially applied changeset',
      'a changeset is atomic',
      ({ machine, applied }) => ({ machine, applied: withoutHistory(applied, 'config_revisions', 88) }),
    ],
    ['a candidate of a halted rollout', 'candidates exist', () => alterRunningRollout({ state: 'halted' })],
    ['two rollouts of a config', 'a config is in at most one', () => alterRunningRollout({ requestId: 'twin' })],
    [
      'a halted rollout that was published',
      'a halted candidate',
      ({ machine, applied }) => ({
        machine,
        applied: [...rolloutSteps(applied, 'halted').slice(0, 1), ...rolloutSteps(applied, 'finished')],
      }),
    ],
    [
      'a rollout that finished twice',
      'a rollout finishes once',
      ({ machine, applied }) => ({ machine, applied: [...applied, ...rolloutSteps(applied, 'finished')] }),
    ],
    [
      'a rollout of a closed change request',
      'every rollout has',
      ({ machine }) => void machine.state.table('change_requests').remove('fleet-last'),
    ],
    [
      'a row change that bypassed the hash',
      'the running hash',
      (history) => alter(history, 'configs', { content: '0' }),
    ],
    ['a row with the wrong modIndex', 'every row names', (history) => alter(history, 'configs', { modIndex: 1 })],
    [
      'a pending value of a closed change request',
      'pending values exist',
      ({ machine }) =>
        void machine.state
          .table('pending_secrets')
          .set({ requestId: 'closed', projectId: 'vault', name: 'db', sealed: '-', modIndex: 1 }),
    ],
    [
      'a copy that missed a change of its source',
      'a copy equals',
      ({ machine }) => {
        const source = machine.state.of(configs).get('shares-owner', 'kafka');
        machine.state.table(configs.name).set({ ...source!, content: '"newer"' });
      },
    ],
    [
      'a consumer that needs more approvals than its source',
      'a source needs',
      ({ machine }) =>
        void machine.state.table('protections').set({ projectId: 'shares-billing', approvals: 2, modIndex: 1 }),
    ],
  ];

  it.each(sampleUnlessNightly(faults, (_, index) => index % 6 === 2))('detect %s', (_fault, name, tamper) => {
    const history = goldenHistory();
    expect(violatedInvariants(tamper(history) ?? history).filter((found) => found.startsWith(name))).toHaveLength(1);
  });

  it('are each covered by a fault above', () => {
    expect(names.filter((name) => !faults.some(([, prefix]) => name.startsWith(prefix)))).toEqual([]);
  });
});

// A rollback restores published values only. The instances in a rollout keep its candidates until it is halted.
import { abortCommand } from '../../terminal/command-error';
import { confirm } from '../../terminal/prompt';
import { type Finding, createRisk } from '../shared/risky-changes';
import type { RolloutContext } from './follow-rollout';
import { type Rollout, type RolloutSummary, describeEnd, listNames, rolloutId } from './rollout';

/** Lists the running and paused rollouts of a project, or of one of its configs. */
export async function listActiveRollouts(
  { api }: RolloutContext,
  projectId: string,
  key: string | undefined,
): Promise<readonly RolloutSummary[]> {
  const active = await api.list<RolloutSummary>('/v1/rollouts', { projectId, only: 'active' });
  return active.filter(({ keys }) => key === undefined || keys.includes(key));
}

export const describeActive = (rollout: RolloutSummary): string =>
  `Rollout ${rolloutId(rollout)} (${rollout.title}) is ${rollout.state}, and changes ${listNames(rollout.keys)}. ` +
  '--halt-rollouts halts it before the rollback.';

/** For a user who may be trying to revert a rollout by writing to its config. */
export const createCandidateRisk = (rollout: RolloutSummary, targetFlags: string): Finding =>
  createRisk(
    'candidate-in-use',
    `Instances keep the unpublished values of the rollout ${rolloutId(rollout)} (${rollout.title}).`,
    `To return them to the published values, run: cg rollout halt ${rolloutId(rollout)}${targetFlags}`,
  );

/** Halts each rollout if `shouldHalt` is true. If it is undefined, asks on a terminal. */
export async function offerToHalt(
  { api, out, targetFlags }: RolloutContext,
  rollouts: readonly RolloutSummary[],
  shouldHalt: boolean | undefined,
): Promise<void> {
  for (const rollout of rollouts) {
    if (!(shouldHalt ?? (await confirm(`Halt rollout ${rolloutId(rollout)} now?`)))) continue;
    const path = `/v1/rollouts/${rollout.requestId}/halt`;
    out.message(describeEnd(await api.change<Rollout>('POST', path, { note: 'Halted for a rollback.' }), targetFlags));
  }
}

export function requireNoneActive({ targetFlags }: RolloutContext, rollouts: readonly RolloutSummary[]): void {
  const describe = (id: string): string =>
    `Incomplete: instances still use rollout ${id}. To halt it, run: cg rollout halt ${id}${targetFlags}`;
  if (rollouts.length > 0) abortCommand('differs', rollouts.map(rolloutId).map(describe));
}

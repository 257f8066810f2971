// After a halt, the former holders report as controls for two minutes. An edit, a withdrawal or a restart ends this,
// because each removes or replaces the halted rollout.
import { isActive } from '../../../content/write-gate/rollout.rules';
import type { Rollout } from '../../../content/write-gate/tables/rollout.entity';
import type { StateView } from '../../../storage/consensus/state/state';
import { rolloutCountersFeature } from '../../instances/counters.rules';
import type { InstanceName } from '../../judging/process.rules';
import type { RoleLookup } from '../rule/cuts.rules';
import type { Progress } from '../rule/progress.rules';

export const recoveryMs = 120_000;
/** The first reports would compete with the halt, which must reach all holders first. */
const offerDelayMs = 500;

const ageOf = ({ stateChangedAt }: Rollout, now: number): number => now - Date.parse(stateChangedAt);

export const isInRecoveryWindow = (state: StateView, rollout: Rollout, now: number): boolean =>
  rollout.state === 'halted' &&
  ageOf(rollout, now) < recoveryMs &&
  state.clusterVersion >= rolloutCountersFeature.since;

/** Returns whether instances are asked to report for the rollout. */
export const expectsReports = (state: StateView, rollout: Rollout, now: number): boolean =>
  isActive(rollout) || (isInRecoveryWindow(state, rollout, now) && ageOf(rollout, now) >= offerDelayMs);

/** Returns the time until `expectsReports` changes for one of the rollouts without a log entry, or Infinity. */
export function nextRecoveryChangeMs(state: StateView, rollouts: readonly Rollout[], now: number): number {
  const delays = rollouts
    .filter((rollout) => isInRecoveryWindow(state, rollout, now))
    .map((rollout) => ageOf(rollout, now))
    .map((ageMs) => (ageMs < offerDelayMs ? offerDelayMs : recoveryMs) - ageMs);
  return Math.min(...delays);
}

/** Returns a predicate for the instances that had the change. */
export function formerHolderTest({ apps }: Pick<Progress, 'apps'>): (name: InstanceName) => boolean {
  const pickedByApp = new Map(apps.map(({ app, picked }) => [app, new Set(picked.map(({ instance }) => instance))]));
  return ({ app, instance }) => pickedByApp.get(app)?.has(instance) ?? false;
}

/** The former holders report without a candidate, as controls do. The original controls stop reporting. */
export function recoveryRolesOf(rollout: Pick<Progress, 'apps'>): RoleLookup {
  const wasHolder = formerHolderTest(rollout);
  return (name) => (wasHolder(name) ? 'control' : 'none');
}

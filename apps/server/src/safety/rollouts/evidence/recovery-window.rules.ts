// Decides who reports after a rollout has halted, and for how long. The former holders, which had the change, report
// for some minutes to show whether they work again. They do so in the role of controls, which have no candidate values.
// Editing, withdrawing or restarting the rollout ends this early, because each removes or replaces the halted rollout.
// `now` is in epoch milliseconds on the cluster's clock (`consensus.now`), as is the time of the halt.
import { isActive } from '../../../content/write-gate/rollout.rules';
import type { Rollout } from '../../../content/pending-changes/rollout.entity';
import type { InstanceName } from '../../judging/process.rules';
import type { RoleLookup } from '../rule/cuts.rules';
import { appsOf, type Progress } from '../rule/progress.rules';

export const recoveryMs = 120_000;
/** Instances that restart in turns return to the published values one after another, which takes longer. */
export const maxRecoveryMs = 600_000;
/** A process reports a pending config within this time. */
export const pendingReportMs = 15_000;
/** Reporting begins this long after a halt, so that its traffic does not delay the halt on its way to the holders. */
const reportingDelayMs = 500;

const timeSinceHaltMs = ({ stateChangedAt }: Rollout, now: number): number => now - Date.parse(stateChangedAt);

const windowMsOf = (rollout: Rollout): number =>
  appsOf(rollout).some(({ takesTurns }) => takesTurns) ? maxRecoveryMs : recoveryMs;

export function isInRecoveryWindow(rollout: Rollout, now: number): boolean {
  const elapsedMs = timeSinceHaltMs(rollout, now);
  // Halted rollouts accumulate, so the apps of an old one are not parsed.
  return rollout.state === 'halted' && elapsedMs < maxRecoveryMs && elapsedMs < windowMsOf(rollout);
}

/** Returns whether instances are asked to report: until the rollout halts or finishes, and during a recovery. */
export const expectsReports = (rollout: Rollout, now: number): boolean =>
  isActive(rollout) || (isInRecoveryWindow(rollout, now) && timeSinceHaltMs(rollout, now) >= reportingDelayMs);

/** Returns the time until reporting begins or ends for one of the halted rollouts, or undefined if it never will. */
export function nextRecoveryChangeMs(rollouts: readonly Rollout[], now: number): number | undefined {
  const delays = rollouts
    .filter((rollout) => isInRecoveryWindow(rollout, now))
    .map((rollout) => {
      const elapsedMs = timeSinceHaltMs(rollout, now);
      return (elapsedMs < reportingDelayMs ? reportingDelayMs : windowMsOf(rollout)) - elapsedMs;
    });
  return delays.length > 0 ? Math.min(...delays) : undefined;
}

/** Returns a predicate for the former holders that the rollout has recorded by name (`picked`). */
export function formerHolderTest({ apps }: Pick<Progress, 'apps'>): (name: InstanceName) => boolean {
  const pickedByApp = new Map(apps.map(({ app, picked }) => [app, new Set(picked.map(({ instance }) => instance))]));
  return ({ app, instance }) => pickedByApp.get(app)?.has(instance) ?? false;
}

/** The former holders report without a candidate, as controls do. The original controls stop reporting. */
export function recoveryRolesOf(rollout: Pick<Progress, 'apps'>): RoleLookup {
  const wasHolder = formerHolderTest(rollout);
  return (name) => (wasHolder(name) ? 'control' : 'none');
}

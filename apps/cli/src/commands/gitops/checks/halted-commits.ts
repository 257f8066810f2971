// A change whose rollout was halted stays in the files until it is reverted there, so any later `cg apply` would
// publish it. The server finds such repeats, except those of a change request that was withdrawn.
//
// In CI, `cg apply --base COMMIT` applies the commits after COMMIT, which are its `commitRange`. A change request that it
// opens records that range, so later runs can find it.
import { type ChangeOptions, opensChangeRequest } from '../../change-requests/change-options';
import type { ChangeRequestDetails } from '../../change-requests/change-request';
import { hasRequestedStages } from '../../rollouts/start-rollout';
import type { Context } from '../../shared/command';
import { findCommitRequest, findUnpublishedRequest } from '../merge-base/commit-requests';
import type { Comparison } from '../comparison/compare-directory';
import { reviewFailedCheck } from '../../change-requests/failed-checks';
import { type Finding } from '../../shared/risky-changes';
import { type Step } from '../plan/plan';
import { findRepeatOfWithdrawn } from './withdrawn-rollouts';

/** One run of `cg apply`, which writes the differences between a directory and the server. */
interface Apply {
  /** The config keys on the command line. Empty for the whole directory. */
  readonly keys: readonly string[];
  readonly comparison: Comparison;
  readonly steps: readonly Step[];
}

/** Returns the server's `warnings`, adjusted to what git knows about earlier runs. */
export async function withHaltedCommits(
  context: Context,
  apply: Apply,
  warnings: readonly Finding[],
  options: ChangeOptions,
): Promise<readonly Finding[]> {
  if (apply.steps.length === 0) return warnings;
  // A rerun publishes nothing new: it follows the existing rollout, and fails if that was halted.
  if (isRerunOfRollout(apply, options)) return warnings.filter(({ code }) => code !== 'halted-change-repeated');
  const earlierRequest = await findEarlierRequest(context, apply, options);
  if (earlierRequest?.state !== 'withdrawn') return warnings;
  const repeats = await findRepeatOfWithdrawn(context.api, earlierRequest, apply.steps, options).catch(
    reviewFailedCheck(context, 'halted rollouts'),
  );
  return [...warnings, ...(repeats ?? [])];
}

/** Whether the checked-out commit already has a change request with the same stages, as when a CI job is retried. */
function isRerunOfRollout({ comparison, steps }: Apply, options: ChangeOptions): boolean {
  const requestForHead = findCommitRequest(comparison.commitRange, options);
  if (!requestForHead || !options.stages) return false;
  // New configs are created first, by a separate change request, so such a run does more than follow the rollout.
  const createsConfigs = steps.some(({ kind }) => kind === 'create');
  return hasRequestedStages(requestForHead, options) && !createsConfigs;
}

/**
 * Returns the unpublished change request of an earlier run, if this run applies its commits again. The caller
 * checks whether its rollout was halted. The server's list of halted rollouts is not enough: a user may have withdrawn
 * the change request, which removes it from that list, but leaves its commits in git.
 */
async function findEarlierRequest(
  { api }: Context,
  { keys, comparison: { project, commitRange } }: Apply,
  options: ChangeOptions,
): Promise<ChangeRequestDetails | undefined> {
  if (!commitRange) return undefined;
  const { git, base, earlierRun } = commitRange;
  // `earlierRun` is loaded only if this run opens a change request for the whole directory. The range is then
  // extended to include the earlier run's commits. Any other run must fetch it, and check whether the ranges overlap.
  const isEarlierRunLoaded = opensChangeRequest(options) && keys.length === 0;
  if (isEarlierRunLoaded) return earlierRun?.request;

  // The lookup skips change requests from commits newer than the checkout, and reports each to this callback. This
  // run does not apply those commits, so it cannot repeat them.
  const ignoreStaleCheckout = (): void => undefined;
  const unpublished = await findUnpublishedRequest(api, project, git, ignoreStaleCheckout);
  if (!unpublished) return undefined;
  const { request, head: lastCommitOfRequest } = unpublished;
  const endsBeforeThisRange = await git.isAncestor(lastCommitOfRequest, base);
  return endsBeforeThisRange ? undefined : request;
}

// A change whose rollout was halted stays in the files until it is reverted there, so any later `cg apply` would
// publish it. This check warns about that, and asks for confirmation.
//
// In CI, `cg apply --base COMMIT` applies the commits after COMMIT, which are its `commitRange`. A change request that it
// opens records that range, so later runs can find it.
import type { Warning } from '@config-guardian/values';
import { type ChangeOptions, opensChangeRequest } from '../../change-requests/change-options';
import type { ChangeRequestDetails } from '../../change-requests/change-request';
import { confirmRepeats, findRepeats } from '../../change-requests/stages/halted-changes';
import { hasRequestedStages } from '../../change-requests/stages/start-rollout';
import type { Context } from '../../shared/command';
import { findCommitRequest, findUnpublishedRequest } from '../merge-base/commit-requests';
import type { Comparison } from '../comparison/compare-directory';
import type { Difference } from '../comparison/differences';

/** One run of `cg apply`, which writes the differences between a directory and the server. */
interface Apply {
  /** The config keys on the command line. Empty for the whole directory. */
  readonly keys: readonly string[];
  readonly comparison: Comparison;
  readonly differences: readonly Difference[];
  readonly warnings: readonly Warning[];
}

export async function confirmHaltedCommits(context: Context, apply: Apply, options: ChangeOptions): Promise<void> {
  // A rerun publishes nothing new: it follows the existing rollout, and fails if that was halted.
  if (isRerunOfRollout(apply, options)) return;

  const { project, serverConfigs } = apply.comparison;
  const writes = apply.differences.map(({ key, changes }) => ({
    projectId: project.id,
    key,
    previousVersion: serverConfigs.get(key)?.version ?? null,
    changes,
  }));
  const earlierRequest = await findEarlierRequest(context, apply, options);
  const withdrawnRepeats =
    earlierRequest?.state === 'withdrawn' ? await findRepeats(context, writes, options, earlierRequest) : [];
  await confirmRepeats(context, [...apply.warnings, ...withdrawnRepeats], options);
}

/** Whether the checked-out commit already has a change request with the same stages, as when a CI job is retried. */
function isRerunOfRollout({ comparison, differences }: Apply, options: ChangeOptions): boolean {
  const requestForHead = findCommitRequest(comparison.commitRange, options);
  if (!requestForHead || !options.stages) return false;
  // New configs are created first, by a separate change request, so such a run does more than follow the rollout.
  const createsConfigs = differences.some(({ state }) => state === 'new');
  return hasRequestedStages(requestForHead, options) && !createsConfigs;
}

/**
 * Returns the unpublished change request of an earlier run, if this run applies its commits again. `findRepeats`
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

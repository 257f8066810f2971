// A change whose rollout was halted stays in the files until it is reverted there, so any later `cg apply` would
// publish it. This check warns about that, and asks for confirmation.
import { type ChangeOptions, opensChangeRequest } from '../../change-requests/change-options';
import type { ChangeRequestDetails } from '../../change-requests/change-request';
import { confirmRepeats } from '../../change-requests/stages/halted-changes';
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
}

export async function confirmHaltedCommits(context: Context, apply: Apply, options: ChangeOptions): Promise<void> {
  // Such a run only follows the existing rollout, and fails if that was halted.
  if (isRerunOfRollout(apply, options)) return;

  const { project, serverConfigs } = apply.comparison;
  const writes = apply.differences.map(({ key, changes }) => ({
    projectId: project.id,
    key,
    previousVersion: serverConfigs.get(key)?.version ?? null,
    changes,
  }));
  const earlierRequest = await findEarlierRequest(context, apply, options);
  await confirmRepeats(context, writes, options, earlierRequest);
}

/** Whether the checked-out commit already has a change request with the same stages, as when a CI job is retried. */
function isRerunOfRollout({ comparison, differences }: Apply, options: ChangeOptions): boolean {
  const existingRequest = findCommitRequest(comparison.commitRange, options);
  if (!existingRequest || !options.stages) return false;
  const createsConfigs = differences.some(({ state }) => state === 'new');
  return hasRequestedStages(existingRequest, options) && !createsConfigs;
}

/**
 * Returns the unpublished change request of an earlier run, if this run applies its commits again. `commitRange` is set
 * by `--base COMMIT`, and stands for the commits after that one.
 */
async function findEarlierRequest(
  { api }: Context,
  { keys, comparison: { project, commitRange } }: Apply,
  options: ChangeOptions,
): Promise<ChangeRequestDetails | undefined> {
  if (!commitRange) return undefined;
  const { git, base, earlierRequest } = commitRange;
  // A change request for the whole directory replaces the earlier one, so the comparison has already looked that up.
  const replacesEarlierRequest = opensChangeRequest(options) && keys.length === 0;
  if (replacesEarlierRequest) return earlierRequest?.request;

  const ignoreStaleCheckout = (): void => undefined;
  const earlier = await findUnpublishedRequest(api, project, git, ignoreStaleCheckout);
  if (!earlier) return undefined;
  const endsBeforeThisRange = await git.isAncestor(earlier.head, base);
  return endsBeforeThisRange ? undefined : earlier.request;
}

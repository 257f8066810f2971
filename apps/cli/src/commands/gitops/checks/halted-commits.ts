import { type ChangeOptions, opensChangeRequest } from '../../change-requests/change-options';
import type { ChangeRequestDetails } from '../../change-requests/change-request';
import { confirmRepeats } from '../../change-requests/stages/halted-changes';
import { hasRequestedStages } from '../../change-requests/stages/start-rollout';
import type { Context } from '../../shared/command';
import { findCommitRequest, findUnpublishedRequest } from '../merge-base/commit-requests';
import type { Comparison } from '../comparison/compare-directory';
import type { Difference } from '../comparison/differences';

interface Apply {
  readonly keys: readonly string[];
  readonly comparison: Comparison;
  readonly differences: readonly Difference[];
}

/** A halted change stays in the files until it is reverted there, so any later apply would include it. */
export async function confirmHaltedCommits(context: Context, apply: Apply, options: ChangeOptions): Promise<void> {
  const { project, serverConfigs, commitRange } = apply.comparison;
  // A rerun only follows its commit's rollout, and fails if that was halted.
  const commitRequest = findCommitRequest(commitRange, options);
  const hasCreations = apply.differences.some(({ state }) => state === 'new');
  if (commitRequest && options.stages && hasRequestedStages(commitRequest, options) && !hasCreations) return;

  const writes = apply.differences.map(({ key, changes }) => ({
    projectId: project.id,
    key,
    previousVersion: serverConfigs.get(key)?.version ?? null,
    changes,
  }));
  await confirmRepeats(context, writes, options, await findEarlierRequest(context, apply, options));
}

async function findEarlierRequest(
  { api }: Context,
  { keys, comparison: { project, commitRange } }: Apply,
  options: ChangeOptions,
): Promise<ChangeRequestDetails | undefined> {
  if (!commitRange) return undefined;
  const { git, base, earlierRequest } = commitRange;
  if (opensChangeRequest(options) && keys.length === 0) return earlierRequest?.request;
  // Other runs do not replace the earlier change request, but may still include its commits.
  const earlier = await findUnpublishedRequest(api, project, git, () => undefined);
  return earlier && !(await git.isAncestor(earlier.head, base)) ? earlier.request : undefined;
}

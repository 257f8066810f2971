// A rollout covers one project, so an edit of several projects is split into parts if some of them require stages.
import { formatCount } from '@config-guardian/values';
import type { ChangeOptions } from '../change-requests/change-options';
import { type ChangeRequestDetails, describeItems, shortId } from '../change-requests/change-request';
import { createChangeRequest, describeOpened, type RequestDraft } from '../change-requests/open-request';
import { describeRolloutStep } from '../rollouts/staged-request';
import { loadQualifiedNames } from '../projects/project-labels';
import type { Context } from '../shared/command';
import { hangingIndent } from '../../terminal/terminal-text';

export interface SplitPart {
  /** The ID of the part's project, if that requires stages. */
  readonly stagedProjectId: string | undefined;
  readonly draft: RequestDraft;
}

/** Opens a change request for each part. It starts no rollout, so that the user chooses their order. */
export async function openSplitRequests(
  context: Pick<Context, 'api' | 'out' | 'risks' | 'targetFlags'>,
  parts: readonly SplitPart[],
  options: ChangeOptions,
): Promise<void> {
  const { api, out, targetFlags } = context;
  const nameOf = await loadQualifiedNames(api);
  const opened: ChangeRequestDetails[] = [];
  try {
    for (const { stagedProjectId, draft } of parts) {
      // `stages: true` selects the project's default stages.
      const partOptions: ChangeOptions = stagedProjectId ? { ...options, stages: true } : options;
      const request = await createChangeRequest(context, draft, partOptions);
      opened.push(request);
      const heading = `${request.projectIds.map(nameOf).join(', ')}:`;
      const rolloutAdvice = describeRolloutStep(request, shortId(request)) ?? [];
      out.message(hangingIndent([heading, ...describeOpened(request, targetFlags), ...rolloutAdvice]));
    }
  } catch (error) {
    if (opened.length > 0)
      out.message(
        `Incomplete: opened only ${opened.length} of ${formatCount(parts.length, 'change request')}. ` +
          'Withdraw the open ones before you run the command again.',
      );
    throw error;
  } finally {
    // The opened change requests are printed even after a failure: as JSON, or as a diff of their configs.
    const items = opened.flatMap((request) => request.items);
    if (opened.length > 0) out.differences({ items: opened }, describeItems(items, nameOf));
  }
}

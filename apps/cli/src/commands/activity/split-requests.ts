import { formatCount } from '@config-guardian/values';
import type { ChangeOptions } from '../change-requests/change-options';
import { describeItems, shortId } from '../change-requests/change-request';
import type { ChangeRequestDetails } from '../change-requests/change-request';
import { createChangeRequest, describeOpened } from '../change-requests/open-request';
import type { RequestDraft } from '../change-requests/open-request';
import { describeRolloutStep } from '../change-requests/stages/staged-request';
import { loadQualifiedNames } from '../projects/project-labels';
import type { Context } from '../shared/command';
import { hangingIndent } from '../../terminal/terminal-text';

export interface SplitPart {
  /** The project in whose default stages the part is rolled out, if any. */
  readonly stagedId: string | undefined;
  readonly draft: RequestDraft;
}

/** Opens a change request for each part. It starts no rollout, so that the user chooses their order. */
export async function openSplitRequests(
  context: Pick<Context, 'api' | 'out' | 'targetFlags'>,
  parts: readonly SplitPart[],
  options: ChangeOptions,
): Promise<void> {
  const { api, out, targetFlags } = context;
  const nameOf = await loadQualifiedNames(api);
  const opened: ChangeRequestDetails[] = [];
  try {
    for (const { stagedId, draft } of parts) {
      const request = await createChangeRequest(context, draft, stagedId ? { ...options, stages: true } : options);
      opened.push(request);
      const heading = `${request.projectIds.map(nameOf).join(', ')}:`;
      const rolloutStep = describeRolloutStep(request, shortId(request)) ?? [];
      out.message(hangingIndent([heading, ...describeOpened(request, targetFlags), ...rolloutStep]));
    }
  } catch (error) {
    if (opened.length > 0)
      out.message(
        `Incomplete: opened only ${opened.length} of ${formatCount(parts.length, 'change request')}. ` +
          'Withdraw the pending ones before you run the command again.',
      );
    throw error;
  } finally {
    const items = opened.flatMap((request) => request.items);
    if (opened.length > 0) out.differences({ items: opened }, describeItems(items, nameOf));
  }
}

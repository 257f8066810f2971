import { ApiError } from '../../api/api-error';
import type { ApiSchemas } from '../../api/api-schemas';
import { ConnectionError } from '../../api/connection-error';
import type { Context } from '../shared/command';
import type { ChangeRequestDetails } from '../change-requests/change-request';

type Preview = ApiSchemas['RolloutPreviewDto'];

export const previewRollout = ({ api }: Pick<Context, 'api'>, projectId: string, body: object): Promise<Preview> =>
  api.check(`/v1/projects/${projectId}/rollout-previews`, body);

/** A scheduled change request gets no warning about its own schedule. */
export function printWarnings({ out }: Pick<Context, 'out'>, preview: Preview, ownRequestId?: string): void {
  for (const { message, requestId } of preview.warnings)
    if (requestId === undefined || requestId !== ownRequestId) out.message(`Warning: ${message}`);
}

/** Prints the server's warnings about the rollout of a change request, if it has stages. */
export async function warnAboutRollout(
  context: Pick<Context, 'api' | 'out'>,
  { id, stages, projectIds: [projectId = ''], items, rotation }: ChangeRequestDetails,
): Promise<void> {
  if (!stages) return;
  const body = { keys: rotation?.usedBy ?? items.map(({ key }) => key), stages, unstaged: true };
  try {
    printWarnings(context, await previewRollout(context, projectId, body), id);
  } catch (error) {
    // The start reports the same obstacle if it still exists then.
    if (!(error instanceof ApiError || error instanceof ConnectionError)) throw error;
  }
}

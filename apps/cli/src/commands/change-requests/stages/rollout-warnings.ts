import { ApiError } from '../../../api/api-error';
import type { ApiSchemas } from '../../../api/api-schemas';
import { ConnectionError } from '../../../api/connection-error';
import type { Context } from '../../shared/command';
import type { ChangeRequestDetails } from '../change-request';

type Preview = ApiSchemas['RolloutPreviewDto'];

export const previewRollout = ({ api }: Pick<Context, 'api'>, projectId: string, body: object): Promise<Preview> =>
  api.check(`/v1/projects/${projectId}/rollout-previews`, body);

export function printWarnings({ out }: Pick<Context, 'out'>, preview: Preview | undefined): void {
  // Servers before 0.6.0 send no warnings.
  for (const { message } of preview?.warnings ?? []) out.message(`Warning: ${message}`);
}

/** Prints the server's warnings about the rollout of a change request, if it has stages. */
export async function warnAboutRollout(
  context: Pick<Context, 'api' | 'out'>,
  { stages, projectIds: [projectId = ''], items }: ChangeRequestDetails,
): Promise<void> {
  if (!stages) return;
  const body = { keys: items.map(({ key }) => key), stages, unstaged: true };
  try {
    printWarnings(context, await previewRollout(context, projectId, body));
  } catch (error) {
    // The start reports the same obstacle if it still exists then.
    if (!(error instanceof ApiError || error instanceof ConnectionError)) throw error;
  }
}

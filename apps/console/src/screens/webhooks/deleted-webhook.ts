import { webhookLabel } from '@config-guardian/values';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import type { Restorable } from '../../shell/restore-deleted';

/** Describes how to restore a deleted webhook. */
export const toRestorableWebhook = ({
  id,
  projectId,
  url,
  format,
}: Pick<ApiSchemas['WebhookDto'], 'id' | 'projectId' | 'url' | 'format'>): Restorable => ({
  id,
  name: webhookLabel({ url, format }),
  restore: (header) =>
    dataOf(
      api.POST('/v1/projects/{projectId}/webhooks/{webhookId}/restore', {
        params: { path: { projectId, webhookId: id }, header },
      }),
    ),
});

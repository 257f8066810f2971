import { webhookLabel } from '@config-guardian/values';
import type { Shapes } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { persistently } from '../../api/persistent-write';
import type { Deleted } from '../../shell/bring-back';

export const deletedWebhook = ({
  id,
  projectId,
  url,
  format,
}: Pick<Shapes['WebhookDto'], 'id' | 'projectId' | 'url' | 'format'>): Deleted => ({
  ...{ id, name: webhookLabel({ url, format }), changes: [['project', projectId, 'webhooks']] },
  restore: () =>
    persistently((header) =>
      dataOf(
        api.POST('/v1/projects/{projectId}/webhooks/{webhookId}/restore', {
          params: { path: { projectId, webhookId: id }, header },
        }),
      ),
    ),
});

import { webhookLabel, isChatFormat } from '@config-guardian/values';
import { Modal } from '@mantine/core';
import type { ApiSchemas } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { useChange } from '../../ui/use-change';
import type { WebhookInput } from './webhook-form';
import { WebhookForm } from './webhook-form';

interface EditWebhookProps {
  readonly webhook: ApiSchemas['WebhookDto'];
  readonly onClose: () => void;
}

/** The dialog that edits a webhook. Editing keeps the signing secret, so the receiver needs no changes. */
export function EditWebhook({ webhook, onClose }: EditWebhookProps) {
  const { projectId, id: webhookId, url, description, events, format, includeEnvironments } = webhook;
  const maskedUrl = isChatFormat(format) ? webhookLabel(webhook) : undefined;
  const updateWebhook = useChange(
    (input: WebhookInput, header) =>
      dataOf(
        api.PATCH('/v1/projects/{projectId}/webhooks/{webhookId}', {
          params: { path: { projectId, webhookId }, header },
          body: { ...input, url: input.url || undefined, description: input.description || null },
        }),
      ),
    {
      invalidates: [['project', projectId, 'webhooks']],
      successMessage: () => 'Webhook updated.',
      onDone: onClose,
      showsErrorsInline: true,
    },
  );
  return (
    <Modal opened onClose={onClose} title="Edit webhook" size="lg">
      <WebhookForm
        projectId={projectId}
        maskedUrl={maskedUrl}
        initial={{
          url: maskedUrl === undefined ? url : '',
          description: description ?? '',
          events,
          format,
          includeEnvironments,
        }}
        label="Save"
        onSubmit={(input) => updateWebhook.mutate(input)}
        isPending={updateWebhook.isPending}
        error={updateWebhook.error}
      />
    </Modal>
  );
}

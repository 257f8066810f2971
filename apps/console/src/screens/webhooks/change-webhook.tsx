import { webhookLabel } from '@config-guardian/values';
import { Modal } from '@mantine/core';
import type { Shapes } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { useChange } from '../../api/use-change';
import type { WebhookInput } from './webhook-form';
import { WebhookForm } from './webhook-form';

interface ChangeWebhookProps {
  readonly present: Shapes['WebhookDto'];
  readonly onClose: () => void;
}

/** Editing keeps the signing secret, so the receiver needs no changes. */
export function ChangeWebhook({ present, onClose }: ChangeWebhookProps) {
  const { projectId, id: webhookId, url, description, events, format, includeEnvironments } = present;
  const maskedUrl = format === 'slack' ? webhookLabel(present) : undefined;
  const change = useChange(
    (input: WebhookInput, header) =>
      dataOf(
        api.PATCH('/v1/projects/{projectId}/webhooks/{webhookId}', {
          params: { path: { projectId, webhookId }, header },
          body: { ...input, url: input.url || undefined, description: input.description || null },
        }),
      ),
    {
      changes: [['project', projectId, 'webhooks']],
      done: () => 'Webhook updated.',
      onDone: onClose,
      isQuiet: true,
    },
  );
  return (
    <Modal opened onClose={onClose} title="Edit webhook" size="lg">
      <WebhookForm
        projectId={projectId}
        maskedUrl={maskedUrl}
        first={{
          url: maskedUrl === undefined ? url : '',
          description: description ?? '',
          events,
          format,
          includeEnvironments,
        }}
        label="Save"
        onSubmit={(input) => change.mutate(input)}
        isPending={change.isPending}
        error={change.error}
      />
    </Modal>
  );
}

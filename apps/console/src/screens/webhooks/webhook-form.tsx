import { chatEventTypes, isChatFormat, webhookLabel } from '@config-guardian/values';
import { Checkbox, Radio, Stack, TextInput } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { ApiSchemas } from '../../api/client';
import { projectQuery } from '../../api/queries';
import { useEnvironments } from '../../shell/use-environments';
import { DialogForm } from '../../ui/form';
import { describeTriggers, eventLabels, type EventType } from './event-labels';
import { ChangedElsewhere } from '../../ui/changed-elsewhere';
import { usePinnedFields, useSubmitIfCurrent } from '../../ui/use-pinned';
import { UserText } from '../../ui/user-text';

type Format = ApiSchemas['WebhookFormat'];

export interface WebhookInput {
  readonly url: string;
  /** Empty if there is none. */
  readonly description: string;
  readonly events: EventType[];
  readonly format: Format;
  readonly includeEnvironments: boolean;
}

interface WebhookFormProps {
  readonly projectId: string;
  /** The webhook to edit. In a new one, the fields that the user has not touched follow the URL and the format. */
  readonly webhook?: ApiSchemas['WebhookDto'];
  /** The submit button's label. */
  readonly label: string;
  readonly onSubmit: (input: WebhookInput, edits: Partial<WebhookInput>) => void;
  readonly isPending: boolean;
  readonly error: Error | null;
}

/** The form for a webhook's URL, description, payload format and events. */
export function WebhookForm({ projectId, webhook, label, onSubmit, isPending, error }: WebhookFormProps) {
  const maskedUrl = webhook && isChatFormat(webhook.format) ? webhookLabel(webhook) : undefined;
  const form = usePinnedFields<Partial<WebhookInput>>({
    url: maskedUrl === undefined ? (webhook?.url ?? '') : '',
    description: webhook?.description ?? '',
    events: webhook?.events,
    format: webhook?.format,
    includeEnvironments: webhook?.includeEnvironments,
  });
  const { data: currentProject } = useQuery(projectQuery(projectId));
  const {
    url = '',
    description = '',
    format = url.startsWith('https://hooks.slack.com/services/') ? 'slack' : 'standard',
    events = isChatFormat(format) ? [...chatEventTypes] : ['config.changed'],
    includeEnvironments = isChatFormat(format) && currentProject?.parentId === null,
  } = form.values;
  const environmentNames = useEnvironments(projectId)
    .map(({ name }) => name)
    .join(', ');
  const { submit, isChecking } = useSubmitIfCurrent(form, { queryKey: ['project', projectId, 'webhooks'] }, () =>
    onSubmit({ url, description, events, format, includeEnvironments }, form.edits),
  );
  return (
    <DialogForm
      submitLabel={label}
      canSubmit={events.length > 0 && !form.isOutdated}
      mutation={{ isPending: isChecking || isPending, error }}
      onSubmit={submit}
    >
      <TextInput
        label="Payload URL"
        type="url"
        description={maskedUrl && 'Hidden, because it is a credential. Leave it empty to keep it.'}
        placeholder={maskedUrl ?? 'https://example.com/hooks/config'}
        required={maskedUrl === undefined}
        data-autofocus
        value={url}
        onChange={({ currentTarget }) => form.edit({ url: currentTarget.value })}
      />
      <TextInput
        label="Description"
        description="Optional"
        value={description}
        onChange={({ currentTarget }) => form.edit({ description: currentTarget.value })}
      />
      <Radio.Group label="Format" value={format} onChange={(next) => form.edit({ format: next as Format })}>
        <Stack gap="xs" mt="xs">
          <Radio value="standard" label="Standard JSON" />
          <Radio value="slack" label="Chat message (Slack, Mattermost or Rocket.Chat)" />
          <Radio value="teams" label="Microsoft Teams card (Workflows)" />
        </Stack>
      </Radio.Group>
      <Checkbox.Group
        label="Trigger when"
        value={events}
        onChange={(next) => form.edit({ events: next as EventType[] })}
      >
        <Stack gap="xs" mt="xs">
          {Object.entries(eventLabels).map(([type, eventLabel]) => (
            <Checkbox key={type} value={type} label={eventLabel} />
          ))}
        </Stack>
      </Checkbox.Group>
      {currentProject?.parentId === null && (
        <Checkbox
          label="Include events from this project's environments"
          description={
            !includeEnvironments && environmentNames !== '' && `Changes in ${environmentNames} are NOT sent.`
          }
          checked={includeEnvironments}
          onChange={({ currentTarget }) => form.edit({ includeEnvironments: currentTarget.checked })}
        />
      )}
      {webhook && (
        <ChangedElsewhere pin={form}>
          It now sends the {webhook.format} format to <UserText>{webhookLabel(webhook)}</UserText>, and triggers{' '}
          {describeTriggers(webhook.events)}. Description: <UserText>{webhook.description ?? 'None'}</UserText>
        </ChangedElsewhere>
      )}
    </DialogForm>
  );
}

import { chatEventTypes, isChatFormat } from '@config-guardian/values';
import { Checkbox, Radio, Stack, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { projectQuery } from '../../api/queries';
import { useEnvironments } from '../../shell/use-environments';
import { DialogForm } from '../../ui/form';
import type { EventType } from './event-labels';
import { eventLabels } from './event-labels';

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
  readonly initial?: WebhookInput;
  /** Set if the current URL is hidden. The field may then stay empty. */
  readonly maskedUrl?: string | undefined;
  /** The submit button's label. */
  readonly label: string;
  readonly onSubmit: (input: WebhookInput) => void;
  readonly isPending: boolean;
  readonly error: Error | null;
}

/** The form for a webhook's URL, description, payload format and events. */
export function WebhookForm({ projectId, initial, maskedUrl, label, onSubmit, isPending, error }: WebhookFormProps) {
  const [url, setUrl] = useInputState(initial?.url ?? '');
  const [description, setDescription] = useInputState(initial?.description ?? '');
  const [chosenEvents, setEvents] = useState<string[] | undefined>(initial?.events);
  const [chosenFormat, setFormat] = useState<string | undefined>(initial?.format);
  const [chosenInclusion, setIncludeEnvironments] = useInputState(initial?.includeEnvironments);
  const { data: currentProject } = useQuery(projectQuery(projectId));
  const format = chosenFormat ?? (url.startsWith('https://hooks.slack.com/services/') ? 'slack' : 'standard');
  const events = chosenEvents ?? (isChatFormat(format) ? [...chatEventTypes] : ['config.changed']);
  const includeEnvironments = chosenInclusion ?? (isChatFormat(format) && currentProject?.parentId === null);
  const environmentNames = useEnvironments(projectId)
    .map(({ name }) => name)
    .join(', ');
  return (
    <DialogForm
      submitLabel={label}
      canSubmit={events.length > 0}
      mutation={{ isPending, error }}
      onSubmit={() =>
        onSubmit({ url, description, events: events as EventType[], format: format as Format, includeEnvironments })
      }
    >
      <TextInput
        label="Payload URL"
        type="url"
        description={maskedUrl && 'Hidden, because it is a credential. Leave it empty to keep it.'}
        placeholder={maskedUrl ?? 'https://example.com/hooks/config'}
        required={maskedUrl === undefined}
        data-autofocus
        value={url}
        onChange={setUrl}
      />
      <TextInput label="Description" description="Optional" value={description} onChange={setDescription} />
      <Radio.Group label="Format" value={format} onChange={setFormat}>
        <Stack gap="xs" mt="xs">
          <Radio value="standard" label="Standard JSON" />
          <Radio value="slack" label="Chat message (Slack, Mattermost or Rocket.Chat)" />
          <Radio value="teams" label="Microsoft Teams card (Workflows)" />
        </Stack>
      </Radio.Group>
      <Checkbox.Group label="Trigger when" value={events} onChange={setEvents}>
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
          onChange={setIncludeEnvironments}
        />
      )}
    </DialogForm>
  );
}

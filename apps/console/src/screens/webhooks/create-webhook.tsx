import { isChatFormat } from '@config-guardian/values';
import { Button, Group, Stack, Text } from '@mantine/core';
import { api, dataOf } from '../../api/client';
import { Dialog } from '../../ui/dialog';
import { useChange } from '../../ui/use-change';
import { CopyableText } from '../../ui/copyable-text';
import { WebhookForm, type WebhookInput } from './webhook-form';

/** Shows the signing secret, which cannot be retrieved later. */
export const SecretReveal = ({ secret, onDone }: { secret: string | undefined; onDone: () => void }) => (
  <Stack>
    <Text size="sm">The receiver uses this secret to verify webhook signatures. It will not be shown again.</Text>
    {secret === undefined ? (
      <Text>The response was lost. Rotate the secret to get a new one.</Text>
    ) : (
      <CopyableText label="secret" text={secret} />
    )}
    <Group justify="flex-end">
      <Button onClick={onDone}>I have copied the secret</Button>
    </Group>
  </Stack>
);

export function CreateWebhook({ projectId, onClose }: { projectId: string; onClose: () => void }) {
  const create = useChange(
    ({ description, ...input }: WebhookInput, header) =>
      dataOf(
        api.POST('/v1/projects/{projectId}/webhooks', {
          params: { path: { projectId }, header },
          body: { ...input, ...(description && { description }) },
        }),
      ),
    {
      showsErrorsInline: true,
      // Chat services do not verify signatures, so there is no secret to copy.
      onDone: ({ format }) => void (isChatFormat(format) && onClose()),
    },
  );
  return (
    <Dialog size="lg" onClose={onClose} title="Add webhook" showsCredential={Boolean(create.data)}>
      {create.data ? (
        <SecretReveal secret={create.data.secret} onDone={onClose} />
      ) : (
        <WebhookForm
          projectId={projectId}
          label="Add webhook"
          onSubmit={(input) => create.mutate(input)}
          isPending={create.isPending}
          error={create.error}
        />
      )}
    </Dialog>
  );
}

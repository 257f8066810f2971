import { Button, Group, Modal, Radio, Stack, Text, Title } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { useState } from 'react';
import { api, dataOf } from '../../api/client';
import { projectPermissionsQuery, projectQuery } from '../../api/queries';
import { useChange } from '../../api/use-change';
import { ApiKeyReveal } from '../../ui/api-key-reveal';
import { PublishTarget } from '../../shell/connected-instances';
import { PublishButton } from '../../shell/publish-button';
import { ConnectSnippets } from '../../ui/connect-snippets';
import { Screen } from '../../ui/screen';
import { ClockTime } from '../../ui/relative-time';
import { ConnectionStatus } from './connection-status';

const gracePeriods = [
  {
    seconds: 0,
    label: 'Immediately. Use this if the key has leaked: services lose access until they have the new key.',
  },
  { seconds: 3_600, label: 'In an hour' },
  { seconds: 86_400, label: 'In a day' },
  { seconds: 604_800, label: 'In a week' },
];

export function ApiKeyScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/api-key' });
  // The router reuses this component across projects. The React key resets its state.
  return <ProjectApiKey key={projectId} projectId={projectId} />;
}

function ProjectApiKey({ projectId }: { projectId: string }) {
  const { data: currentProject } = useQuery(projectQuery(projectId));
  const { data: access } = useQuery(projectPermissionsQuery(projectId));
  const [isRotating, rotateDialog] = useDisclosure();
  /**
   * When the previous key expires, after a rotation on this screen. Null if the key has not been rotated here, or if
   * the previous key expired immediately.
   */
  const [previousExpiresAt, setPreviousExpiresAt] = useState<string | null>(null);
  return (
    <Screen title="API key" subtitle="Services use this key to read configs. It does not allow changes.">
      <Stack maw="46rem">
        <Text>
          The current key ends in <span className="code">{currentProject?.apiKeyHint ?? '…'}</span>. The full key was
          shown only once, when it was created.
        </Text>
        {previousExpiresAt !== null && (
          <Text role="status">
            The previous key works until <ClockTime time={previousExpiresAt} />.
          </Text>
        )}
        {access?.permissions.includes('api-key.regenerate') ? (
          <Group>
            <Button variant="default" onClick={rotateDialog.open}>
              Rotate key
            </Button>
          </Group>
        ) : (
          <Text c="dimmed">Only a project admin can rotate the key.</Text>
        )}
        <Title order={2} mt="md">
          Connect a service
        </Title>
        <ConnectSnippets />
        <ConnectionStatus projectId={projectId} />
      </Stack>
      {isRotating && (
        <RotateKeyDialog projectId={projectId} onRotated={setPreviousExpiresAt} onClose={rotateDialog.close} />
      )}
    </Screen>
  );
}

interface RotateKeyDialogProps {
  readonly projectId: string;
  readonly onRotated: (previousExpiresAt: string | null) => void;
  readonly onClose: () => void;
}

function RotateKeyDialog({ projectId, onRotated, onClose }: RotateKeyDialogProps) {
  const [gracePeriod, setGracePeriod] = useState('3600');
  const rotate = useChange(
    (gracePeriodSeconds: number, header) =>
      dataOf(
        api.POST('/v1/projects/{projectId}/api-key/regenerate', {
          params: { path: { projectId }, header },
          body: { gracePeriodSeconds },
        }),
      ),
    { invalidates: [['project', projectId]], onDone: ({ previousKeyExpiresAt }) => onRotated(previousKeyExpiresAt) },
  );
  if (rotate.data)
    return (
      <Modal
        opened
        onClose={onClose}
        title="Your new API key"
        size="lg"
        closeOnClickOutside={false}
        closeOnEscape={false}
      >
        <ApiKeyReveal apiKey={rotate.data.apiKey} onDone={onClose} />
      </Modal>
    );
  return (
    <Modal opened onClose={onClose} title="Rotate API key">
      <Stack>
        <PublishTarget projectId={projectId} />
        <Radio.Group label="When should the current key expire?" value={gracePeriod} onChange={setGracePeriod}>
          <Stack gap="xs" mt="xs">
            {gracePeriods.map(({ seconds, label }) => (
              <Radio key={seconds} value={String(seconds)} label={label} />
            ))}
          </Stack>
        </Radio.Group>
        <Group justify="flex-end">
          <Button variant="default" onClick={onClose}>
            Cancel
          </Button>
          <PublishButton
            projectId={projectId}
            onClick={() => rotate.mutate(Number(gracePeriod))}
            loading={rotate.isPending}
          >
            Rotate
          </PublishButton>
        </Group>
      </Stack>
    </Modal>
  );
}

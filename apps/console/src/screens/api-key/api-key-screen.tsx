import { Button, Group, Modal, Radio, Stack, Text } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { useState } from 'react';
import { nodeUrl } from '../../address';
import { api, dataOf } from '../../api/client';
import { permissions, project } from '../../api/queries';
import { useChange } from '../../api/use-change';
import { ApiKeyOnce } from '../../ui/api-key-once';
import { Audience } from '../../shell/audience';
import { EnvironmentSign } from '../../shell/environment-sign';
import { PublishButton } from '../../shell/publish-button';
import { CopiedText } from '../../ui/copied-text';
import { Screen } from '../../ui/screen';
import { ClockTime } from '../../ui/when';

const graces = [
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
  return <KeyOfProject key={projectId} projectId={projectId} />;
}

function KeyOfProject({ projectId }: { projectId: string }) {
  const { data: own } = useQuery(project(projectId));
  const { data: may } = useQuery(permissions(projectId));
  const [isReplacing, replacing] = useDisclosure();
  /**
   * When the previous key expires after a rotation on this screen. Null if there was none, or if the key expired
   * immediately.
   */
  const [formerEndsAt, setFormerEndsAt] = useState<string | null>(null);
  return (
    <Screen
      title="API key"
      about="Services use this key to read configs. It does not allow changes."
      actions={<EnvironmentSign projectId={projectId} />}
    >
      <Stack maw="46rem">
        <Text>
          The current key ends in <span className="code">{own?.apiKeyHint ?? '…'}</span>. The full key was shown only
          once, when it was created.
        </Text>
        {formerEndsAt !== null && (
          <Text role="status">
            The previous key works until <ClockTime time={formerEndsAt} />.
          </Text>
        )}
        <CopiedText label="command" text={`curl ${nodeUrl}/v1/read -H "X-API-Key: $API_KEY"`} />
        {may?.permissions.includes('api-key.regenerate') ? (
          <Group>
            <Button variant="default" onClick={replacing.open}>
              Rotate key
            </Button>
          </Group>
        ) : (
          <Text c="dimmed">Only a project admin can rotate the key.</Text>
        )}
      </Stack>
      {isReplacing && <ReplaceKey projectId={projectId} onReplaced={setFormerEndsAt} onClose={replacing.close} />}
    </Screen>
  );
}

interface ReplaceKeyProps {
  readonly projectId: string;
  readonly onReplaced: (formerEndsAt: string | null) => void;
  readonly onClose: () => void;
}

function ReplaceKey({ projectId, onReplaced, onClose }: ReplaceKeyProps) {
  const [grace, setGrace] = useState('3600');
  const replace = useChange(
    (gracePeriodSeconds: number, header) =>
      dataOf(
        api.POST('/v1/projects/{projectId}/api-key/regenerate', {
          params: { path: { projectId }, header },
          body: { gracePeriodSeconds },
        }),
      ),
    { changes: [['project', projectId]], onDone: ({ previousKeyExpiresAt }) => onReplaced(previousKeyExpiresAt) },
  );
  if (replace.data)
    return (
      <Modal
        opened
        onClose={onClose}
        title="Your new API key"
        size="lg"
        closeOnClickOutside={false}
        closeOnEscape={false}
      >
        <ApiKeyOnce apiKey={replace.data.apiKey} onDone={onClose} />
      </Modal>
    );
  return (
    <Modal opened onClose={onClose} title="Rotate API key">
      <Stack>
        <Audience projectId={projectId} />
        <Radio.Group label="When should the current key expire?" value={grace} onChange={setGrace}>
          <Stack gap="xs" mt="xs">
            {graces.map(({ seconds, label }) => (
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
            onClick={() => replace.mutate(Number(grace))}
            loading={replace.isPending}
          >
            Rotate
          </PublishButton>
        </Group>
      </Stack>
    </Modal>
  );
}

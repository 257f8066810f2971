import { Box, Button, Group, Stack, Text, Title, TextInput } from '@mantine/core';
import { useInputState, useDisclosure } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { Fragment, useState } from 'react';
import { formatCount, formatLastUse } from '@config-guardian/values';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import { polled } from '../../api/freshness';
import { Dialog } from '../../ui/dialog';
import { useChange } from '../../ui/use-change';
import { ApiKeyReveal } from '../../ui/api-key-reveal';
import { PublishTarget } from '../../editing/publishing/connected-instances';
import { CurrentEnvironment } from '../../shell/current-environment';
import { PublishButton } from '../../editing/publishing/publish-button';
import { ConfirmButton } from '../../ui/confirm-button';
import { ConnectSnippets } from '../../ui/connect-snippets';
import { QueryView } from '../../ui/query-view';
import { Screen } from '../../ui/screen';
import { ClockTime, formatDay, RelativeTime } from '../../ui/relative-time';
import { Table, RowButton } from '../../ui/table';
import { UserText } from '../../ui/user-text';
import { ConnectionStatus } from './connection-status';
import { RadioList } from '../../ui/radio-list';
import { FormDialog } from '../../ui/form-dialog';
import { usePermission } from '../../api/use-permission';
import { DialogButtons } from '../../ui/dialog-buttons';

/** In seconds. */
const gracePeriods = [
  {
    value: '0',
    label: 'Immediately. Use this if the key has leaked: services lose access until they have the new key.',
  },
  { value: '3600', label: 'In an hour' },
  { value: '86400', label: 'In a day' },
  { value: '604800', label: 'In a week' },
];

interface KeyUse {
  readonly instanceCount: number;
  readonly recentlyUsed: boolean;
}

function describeUse({ instanceCount, recentlyUsed }: KeyUse): string {
  if (instanceCount === 0 && recentlyUsed) return 'A client used this key within the last hour, and may still need it.';
  return `This key is used by ${formatCount(instanceCount, 'instance')}, not counting clients such as Spring and curl.`;
}

export function ApiKeyScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/api-key' });
  // The router reuses this component across projects. The React key resets its state.
  return <ProjectApiKey key={projectId} projectId={projectId} />;
}

function ProjectApiKey({ projectId }: { projectId: string }) {
  const keys = useQuery({
    queryKey: ['project', projectId, 'api-keys'],
    queryFn: ({ signal }) =>
      dataOf(api.GET('/v1/projects/{projectId}/api-keys', { params: { path: { projectId } }, signal })),
    ...polled('fast'),
  });
  const canManage = usePermission(projectId, 'api-key.regenerate');
  const [isCreating, createDialog] = useDisclosure();
  const [isRotating, rotateDialog] = useDisclosure();
  return (
    <Screen
      title="API keys"
      subtitle="Services read configs with these keys. Limit each key to what its service needs."
    >
      <Stack maw="46rem">
        <QueryView query={keys} height={80}>
          {({ items }) => (
            <Table columns={['Name', 'Configs', 'Key', 'Processes', 'Last used']} hasActions>
              {items.map((key) => (
                <Fragment key={key.name}>
                  <tr>
                    <td>
                      <UserText>{key.name}</UserText>
                    </td>
                    <td data-label="Configs">
                      {key.configs ? <UserText isCode>{key.configs.join(', ')}</UserText> : 'All'}
                      {key.unmatched.length > 0 && (
                        <Text size="sm">No config matches {key.unmatched.join(', ')} yet.</Text>
                      )}
                    </td>
                    <KeyUseCells apiKey={key} />
                    <td className="col-narrow">
                      {canManage && key.name === 'default' && (
                        <RowButton label="Rotate key" onClick={rotateDialog.open} />
                      )}
                      {canManage && key.name !== 'default' && (
                        <RevokeButton projectId={projectId} name={key.name} keyUse={key} />
                      )}
                    </td>
                  </tr>
                  {key.replacedKeys?.map((replaced) => (
                    <ReplacedKeyRow key={replaced.hint + replaced.expiresAt} apiKey={replaced} />
                  ))}
                </Fragment>
              ))}
            </Table>
          )}
        </QueryView>
        {keys.data?.unreachableNodes.map((node) => (
          <p key={node} className="error">
            {node} did not respond, so its instances are not counted.
          </p>
        ))}
        {canManage ? (
          <Group>
            <Button variant="default" onClick={createDialog.open}>
              Create key
            </Button>
          </Group>
        ) : (
          <Text c="dimmed">Only a project admin can create, rotate and revoke keys.</Text>
        )}
        <Title order={2} mt="md">
          Connect a service
        </Title>
        <ConnectSnippets />
        <ConnectionStatus projectId={projectId} />
      </Stack>
      {isCreating && <CreateKeyDialog projectId={projectId} onClose={createDialog.close} />}
      {isRotating && (
        <RotateKeyDialog projectId={projectId} keyUse={keys.data?.items[0]} onClose={rotateDialog.close} />
      )}
    </Screen>
  );
}

type ReplacedKey = ApiSchemas['ReplacedApiKeyDto'];

function KeyUseCells({ apiKey }: { apiKey: Omit<ReplacedKey, 'expiresAt'> }) {
  const { hint, instanceCount, recentlyUsed, lastUsedAt } = apiKey;
  return (
    <>
      <td className="col-narrow" data-label="Key">
        <span className="code">…{hint}</span>
      </td>
      <td className="col-narrow" data-label="Processes">
        {instanceCount}
      </td>
      <td className="col-narrow" data-label="Last used">
        <Box w="8.25rem" style={{ whiteSpace: 'normal' }}>
          {recentlyUsed && lastUsedAt ? <RelativeTime time={lastUsedAt} /> : formatLastUse(apiKey, formatDay)}
        </Box>
      </td>
    </>
  );
}

function ReplacedKeyRow({ apiKey }: { apiKey: ReplacedKey }) {
  return (
    <tr>
      <td>
        default (replaced)
        <Text size="sm">
          Expires <ClockTime time={apiKey.expiresAt} />
        </Text>
      </td>
      <td data-label="Configs">All</td>
      <KeyUseCells apiKey={apiKey} />
      <td className="col-narrow" />
    </tr>
  );
}

function RevokeButton({ projectId, name, keyUse }: { projectId: string; name: string; keyUse: KeyUse }) {
  const revoke = useChange(
    (keyName: string, header, query) =>
      dataOf(
        api.DELETE('/v1/projects/{projectId}/api-keys/{keyName}', {
          params: { path: { projectId, keyName }, header, query },
        }),
      ),
    { successMessage: () => 'API key revoked.' },
  );
  return (
    <ConfirmButton
      label="Revoke"
      target={name}
      message={
        <>
          <CurrentEnvironment projectId={projectId} />
          <p>{describeUse(keyUse)} The key stops working immediately. This cannot be undone.</p>
        </>
      }
      onConfirm={() => revoke.mutate(name)}
    />
  );
}

interface RotateKeyDialogProps {
  readonly projectId: string;
  readonly keyUse: KeyUse | undefined;
  readonly onClose: () => void;
}

function RotateKeyDialog({ projectId, keyUse, onClose }: RotateKeyDialogProps) {
  const [gracePeriod, setGracePeriod] = useState('3600');
  const rotate = useChange((gracePeriodSeconds: number, header, query) =>
    dataOf(
      api.POST('/v1/projects/{projectId}/api-key/regenerate', {
        params: { path: { projectId }, header, query },
        body: { gracePeriodSeconds },
      }),
    ),
  );
  if (rotate.data)
    return (
      <Dialog size="lg" onClose={onClose} title="Your new API key" showsCredential>
        <ApiKeyReveal apiKey={rotate.data.apiKey} onDone={onClose} />
      </Dialog>
    );
  return (
    <Dialog onClose={onClose} title="Rotate API key">
      <Stack>
        <PublishTarget projectId={projectId} />
        <Text size="sm">{keyUse && describeUse(keyUse)} Named keys stay valid.</Text>
        <RadioList
          label="When should the current key expire?"
          options={gracePeriods}
          value={gracePeriod}
          onChange={setGracePeriod}
        />
        <DialogButtons onCancel={onClose}>
          <PublishButton
            projectId={projectId}
            onClick={() => rotate.mutate(Number(gracePeriod))}
            loading={rotate.isPending}
          >
            Rotate
          </PublishButton>
        </DialogButtons>
      </Stack>
    </Dialog>
  );
}

function CreateKeyDialog({ projectId, onClose }: { projectId: string; onClose: () => void }) {
  const [name, setName] = useInputState('');
  const [patterns, setPatterns] = useInputState('');
  const create = useChange(
    (_input: undefined, header) => {
      const body = { name: name.trim(), ...(patterns && { configs: patterns.split(/[\s,]+/).filter(Boolean) }) };
      return dataOf(api.POST('/v1/projects/{projectId}/api-keys', { params: { path: { projectId }, header }, body }));
    },
    { showsErrorsInline: true },
  );
  return (
    <FormDialog
      title={create.data ? 'Your new API key' : 'Create API key'}
      submitLabel={patterns ? 'Create key' : 'Create key for all configs'}
      mutation={create}
      onSubmit={() => create.mutate(undefined)}
      onClose={onClose}
      result={create.data && <ApiKeyReveal apiKey={create.data.apiKey} onDone={onClose} />}
    >
      <span className="audience">
        <CurrentEnvironment projectId={projectId} />
      </span>
      <TextInput
        label="Name"
        description="Usually the service that uses the key, in lowercase."
        required
        data-autofocus
        value={name}
        onChange={setName}
      />
      <TextInput
        label="Configs"
        description="Config keys, or prefixes followed by *, such as “orders, orders-*”. You cannot change this list later."
        placeholder="All configs"
        value={patterns}
        onChange={setPatterns}
      />
    </FormDialog>
  );
}

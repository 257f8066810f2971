import { Button, Stack, Text, Title, Group } from '@mantine/core';
import { useQueries, useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { useState } from 'react';
import { configQuery, queryClient } from '../../api/queries';
import { useAction } from '../../api/actions';
import { type Secret, secretsQuery, useDeleteSecret } from '../../editing/secret-inputs/secrets';
import { PutSecret } from '../../editing/secret-inputs/put-secret';
import { EnvironmentTabs } from '../../shell/environment-tabs';
import { type Project, useProjectFamily } from '../../ui/project-family';
import { QueryView } from '../../ui/query-view';
import { Empty } from '../../ui/empty';
import { environmentNameOf } from '../../ui/environment';
import { Icon } from '../../ui/icons';
import { Screen } from '../../ui/screen';
import { Table } from '../../ui/table';
import { ClampedText } from '../../ui/clamped-text';
import { SecretUsages } from './secret-usages';
import { UndoRotationButton } from '../../editing/secret-inputs/undo-rotation-button';
import { PublishTarget } from '../../editing/publishing/connected-instances';
import { ConfirmButton } from '../../ui/confirm-button';
import { TextLink } from '../../ui/links';
import { Person } from '../../ui/people';
import { ClockTime, RelativeTime } from '../../ui/relative-time';
import { notifyRejection } from '../../editing/publishing/request-notices';
import { PublishButton } from '../../editing/publishing/publish-button';
import { reportPublished } from '../../editing/publishing/pending-restarts';
import { UserText } from '../../ui/user-text';
import { publishText, buildPublishRequest } from '../config/publish-config';
import { ChangedElsewhere, LatestVersion } from '../../ui/changed-elsewhere';
import { usePinned } from '../../ui/use-pinned';
import { usePermission } from '../../api/use-permission';

/** Loads the secrets of the given projects. Projects whose secrets are not loaded or not accessible are omitted. */
const useSecretsOf = (projects: readonly Project[]) =>
  useQueries({
    queries: projects.map(({ id }) => secretsQuery(id)),
    combine: (results) =>
      projects.flatMap((project, index) => {
        const { data } = results[index] ?? {};
        return data ? [{ project, secrets: data, names: new Set(data.map(({ name }) => name)) }] : [];
      }),
  });

export function SecretsScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/secrets' });
  const list = useQuery(secretsQuery(projectId));
  const family = useProjectFamily(projectId);
  const relatedProjects = useSecretsOf((family?.accessible ?? []).filter(({ id }) => id !== projectId));
  const [dialog, setDialog] = useState<{ readonly name?: string }>();
  const canEdit = usePermission(projectId, 'config.update');
  const isEnvironment = family !== undefined && family.current.parentId !== null;
  const base = isEnvironment ? relatedProjects.find(({ project }) => project.id === family.parent?.id) : undefined;
  const missingSecrets =
    base?.secrets.filter(({ name }) => list.data?.every((local) => local.name !== name) === true) ?? [];
  const missingIn = (name: string): readonly string[] =>
    isEnvironment
      ? []
      : relatedProjects.flatMap(({ project, names }) => (names.has(name) ? [] : environmentNameOf(project)));
  const addButton = canEdit && (
    <Button leftSection={<Icon name="add" />} onClick={() => setDialog({})}>
      Add secret
    </Button>
  );
  const isEmpty = list.data?.length === 0;
  return (
    <Screen
      title="Secrets"
      subtitle="Configs reference passwords and keys by name. Only services receive the values."
      actions={!(isEmpty && missingSecrets.length === 0) && addButton}
    >
      <EnvironmentTabs projectId={projectId} to="/projects/$projectId/secrets" />
      <QueryView query={list}>
        {(items) =>
          items.length > 0 ? (
            <Table columns={['Name', 'Used by', 'Updated by']} hasActions>
              {items.map((secret) => (
                <SecretRow
                  key={secret.name}
                  secret={secret}
                  missingIn={missingIn(secret.name)}
                  canEdit={canEdit}
                  onRotate={() => setDialog({ name: secret.name })}
                />
              ))}
            </Table>
          ) : (
            missingSecrets.length === 0 && (
              <Empty icon="secret" title="No secrets yet">
                <p>Store a password or key here, then reference it by name in a config.</p>
                {addButton}
              </Empty>
            )
          )
        }
      </QueryView>
      {missingSecrets.length > 0 && (
        <MissingSecrets secrets={missingSecrets} canEdit={canEdit} onCreate={(name) => setDialog({ name })} />
      )}
      {dialog && (
        <PutSecret
          projectId={projectId}
          name={dialog.name}
          existing={list.data?.find(({ name }) => name === dialog.name)}
          onClose={() => setDialog(undefined)}
        />
      )}
    </Screen>
  );
}

interface MissingSecretsProps {
  /** The base project's secrets that this environment lacks. */
  readonly secrets: readonly Secret[];
  readonly canEdit: boolean;
  readonly onCreate: (name: string) => void;
}

/** Lists the secrets that an environment needs before configs can be promoted to it. */
const MissingSecrets = ({ secrets, canEdit, onCreate }: MissingSecretsProps) => (
  <Stack gap="xs">
    <Title order={2}>Missing in this environment</Title>
    <Text size="sm" c="dimmed">
      The base project has these secrets. A config that references one can only be promoted once the secret exists here.
    </Text>
    <Table columns={['Name', 'Used in base by']} hasActions>
      {secrets.map(({ name, projectId, usedBy }) => (
        <tr key={name}>
          <td>
            <ClampedText text={name} isCode />
          </td>
          <td data-label="Used in base by">
            <SecretUsages projectId={projectId} keys={usedBy} />
          </td>
          <td className="col-narrow">
            {canEdit && (
              <Button
                size="compact-sm"
                variant="default"
                onClick={() => onCreate(name)}
                aria-label={`Create secret: ${name}`}
              >
                Create secret
              </Button>
            )}
          </td>
        </tr>
      ))}
    </Table>
  </Stack>
);

interface SecretRowProps {
  readonly secret: Secret;
  /** The environments that have no secret with this name. */
  readonly missingIn: readonly string[];
  readonly canEdit: boolean;
  readonly onRotate: () => void;
}

function SecretRow({ secret, missingIn, canEdit, onRotate }: SecretRowProps) {
  // `namedBy` lists the configs that contain a reference to this secret which is not resolved yet.
  const { projectId, name, version, usedBy, namedBy, updatedBy, updatedByName, updatedAt } = secret;
  const [isDeleting, setIsDeleting] = useState(false);
  const pin = usePinned(secret, isDeleting);
  const remove = useDeleteSecret(pin.record);
  return (
    <tr>
      <td>
        <ClampedText text={name} isCode />
        {missingIn.length > 0 && <div className="aside">missing in {missingIn.join(', ')}</div>}
        {secret.pendingRotations?.map(({ requestId, state }) => (
          <div key={requestId} className="aside">
            <TextLink
              to="/projects/$projectId/requests/$requestId"
              params={{ projectId, requestId }}
              underline="always"
            >
              rotation {state}
            </TextLink>
          </div>
        ))}
      </td>
      <td data-label="Used by">
        <SecretUsages projectId={projectId} keys={usedBy} />
        {canEdit &&
          namedBy.map((key) => <RepublishNotice key={key} projectId={projectId} configKey={key} secret={name} />)}
      </td>
      <td data-label="Updated by" className="who">
        <Person id={updatedBy} name={updatedByName} />, <RelativeTime time={updatedAt} />
        {version > 1 && <div className="aside">version {version}</div>}
        {secret.undoableUntil && (
          <div className="aside">
            previous value kept until <ClockTime time={secret.undoableUntil} />
          </div>
        )}
      </td>
      <td className="col-narrow">
        {canEdit && (
          <Group gap="xs" justify="flex-end" wrap="nowrap">
            {secret.undoableUntil && <UndoRotationButton secret={secret} />}
            <Button size="compact-sm" variant="default" onClick={onRotate} aria-label={`Rotate: ${name}`}>
              Rotate
            </Button>
            {usedBy.length === 0 && (
              <ConfirmButton
                label="Delete"
                target={name}
                message={
                  <Stack gap="xs">
                    <PublishTarget projectId={projectId} />
                    No published config references it, but an open change request may need it. Its value cannot be
                    recovered.
                    <ChangedElsewhere pin={pin}>
                      <LatestVersion {...secret} />
                    </ChangedElsewhere>
                  </Stack>
                }
                loading={remove.isPending}
                isReady={!pin.isOutdated}
                onOpenChange={setIsDeleting}
                onConfirm={() => remove.mutate(undefined)}
              />
            )}
          </Group>
        )}
      </td>
    </tr>
  );
}

interface RepublishNoticeProps {
  readonly projectId: string;
  readonly configKey: string;
  readonly secret: string;
}

/**
 * Offers to republish a config that was published before the project had any secrets. The server treats the secret
 * references in such a config as plain content until the same text is published again.
 */
function RepublishNotice({ projectId, configKey: key, secret }: RepublishNoticeProps) {
  const fetchConfig = () => queryClient.fetchQuery({ ...configQuery(projectId, key), staleTime: 0 });
  const note = `Resolve the reference to secret ${secret}.`;
  const publish = useAction({
    mutationFn: async () => {
      const { version, content } = await fetchConfig();
      return publishText({ projectId, key }, version, { text: content.text, note });
    },
    onSuccess: () => reportPublished(`Services now receive the value of ${secret} in ${key}.`, [{ projectId, key }]),
    onError: (error) =>
      notifyRejection(error, async () => {
        const { version, content } = await fetchConfig();
        return buildPublishRequest({ projectId, key }, version, { text: content.text, note }, `Republish ${key}`);
      }),
  });
  return (
    <div className="aside">
      <UserText isCode>{key}</UserText> references this secret, but was published before the project had any, so
      services receive the unresolved reference.{' '}
      <PublishButton
        projectId={projectId}
        size="compact-sm"
        variant="default"
        loading={publish.isPending}
        onClick={() => publish.mutate()}
      >
        Republish {key}
      </PublishButton>
    </div>
  );
}

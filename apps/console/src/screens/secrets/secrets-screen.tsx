import { Button, Stack, Text, Title } from '@mantine/core';
import { useQueries, useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { useState } from 'react';
import { projectPermissionsQuery } from '../../api/queries';
import type { Secret } from '../../editing/secret-inputs/secrets';
import { secretsQuery } from '../../editing/secret-inputs/secrets';
import { PutSecret } from '../../editing/secret-inputs/put-secret';
import { EnvironmentTabs } from '../../shell/environment-tabs';
import type { Project } from '../../ui/project-family';
import { useProjectFamily } from '../../ui/project-family';
import { QueryView } from '../../ui/query-view';
import { Empty } from '../../ui/empty';
import { environmentNameOf } from '../../ui/environment';
import { Icon } from '../../ui/icons';
import { Screen } from '../../ui/screen';
import { Table } from '../../ui/table';
import { SecretRow } from './secret-row';
import { ClampedText } from '../../ui/clamped-text';
import { SecretUsages } from './secret-usages';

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

interface DialogState {
  readonly name?: string;
  readonly existing?: Secret;
}

export function SecretsScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/secrets' });
  const list = useQuery(secretsQuery(projectId));
  const { data: access } = useQuery(projectPermissionsQuery(projectId));
  const family = useProjectFamily(projectId);
  const relatedProjects = useSecretsOf((family?.accessible ?? []).filter(({ id }) => id !== projectId));
  const [dialog, setDialog] = useState<DialogState>();
  const canEdit = access?.permissions.includes('config.update') === true;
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
                  onRotate={() => setDialog({ name: secret.name, existing: secret })}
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
      {dialog && <PutSecret projectId={projectId} {...dialog} onClose={() => setDialog(undefined)} />}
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

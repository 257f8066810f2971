import { Button } from '@mantine/core';
import { useQueries, useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { useState } from 'react';
import { permissions } from '../../api/queries';
import type { Secret } from '../../api/secrets';
import { secrets } from '../../api/secrets';
import { PutSecret } from '../../secrets/put-secret';
import type { Project } from '../../shell/family';
import { useFamily } from '../../shell/family';
import { QueryView } from '../../ui/query-view';
import { Empty } from '../../ui/empty';
import { environmentOf } from '../../ui/environment';
import { Icon } from '../../ui/icons';
import { Screen } from '../../ui/screen';
import { Table } from '../../ui/table';
import { MissingSecrets } from './missing-secrets';
import { SecretRow } from './secret-row';

/** The secrets of the given projects, as far as the user can access them. */
const useSecretsOf = (places: readonly Project[]) =>
  useQueries({
    queries: places.map(({ id }) => secrets(id)),
    combine: (results) =>
      places.flatMap((place, index) => {
        const { data } = results[index] ?? {};
        return data ? [{ place, secrets: data, names: new Set(data.map(({ name }) => name)) }] : [];
      }),
  });

interface DialogState {
  readonly name?: string;
  readonly existing?: Secret;
}

export function SecretsScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/secrets' });
  const list = useQuery(secrets(projectId));
  const { data: access } = useQuery(permissions(projectId));
  const family = useFamily(projectId);
  const others = useSecretsOf((family?.all ?? []).filter(({ id }) => id !== projectId));
  const [dialog, setDialog] = useState<DialogState>();
  const canEdit = access?.permissions.includes('config.update') === true;
  const isEnvironment = family !== undefined && family.current.parentId !== null;
  const base = isEnvironment ? others.find(({ place }) => place.id === family.parent?.id) : undefined;
  const missing = base?.secrets.filter(({ name }) => list.data?.every((local) => local.name !== name) === true) ?? [];
  const missingIn = (name: string): readonly string[] =>
    isEnvironment ? [] : others.flatMap(({ place, names }) => (names.has(name) ? [] : environmentOf(place)));
  const add = canEdit && (
    <Button leftSection={<Icon name="add" />} onClick={() => setDialog({})}>
      Add secret
    </Button>
  );
  const isEmpty = list.data?.length === 0;
  return (
    <Screen
      title="Secrets"
      subtitle="Configs reference passwords and keys by name. Only services receive the values."
      actions={!(isEmpty && missing.length === 0) && add}
    >
      <QueryView answer={list}>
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
            missing.length === 0 && (
              <Empty icon="secret" title="No secrets yet">
                <p>Store a password or key here, then reference it by name in a config.</p>
                {add}
              </Empty>
            )
          )
        }
      </QueryView>
      {missing.length > 0 && (
        <MissingSecrets secrets={missing} canEdit={canEdit} onCreate={(name) => setDialog({ name })} />
      )}
      {dialog && <PutSecret projectId={projectId} {...dialog} onClose={() => setDialog(undefined)} />}
    </Screen>
  );
}

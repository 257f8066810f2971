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
import { Awaited } from '../../ui/awaited';
import { Empty } from '../../ui/empty';
import { environmentOf } from '../../ui/environment';
import { Icon } from '../../ui/icons';
import { Screen } from '../../ui/screen';
import { LackingSecrets } from './lacking-secrets';
import { SecretRow } from './secret-row';

/** The secrets of the given projects, as far as the user can access them. */
const useNamesIn = (places: readonly Project[]) =>
  useQueries({
    queries: places.map(({ id }) => secrets(id)),
    combine: (answers) =>
      places.flatMap((place, at) => {
        const { data } = answers[at] ?? {};
        return data ? [{ place, secrets: data, names: new Set(data.map(({ name }) => name)) }] : [];
      }),
  });

interface Putting {
  readonly name?: string;
  readonly present?: Secret;
}

export function SecretsScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/secrets' });
  const list = useQuery(secrets(projectId));
  const { data: may } = useQuery(permissions(projectId));
  const family = useFamily(projectId);
  const others = useNamesIn((family?.all ?? []).filter(({ id }) => id !== projectId));
  const [putting, setPutting] = useState<Putting>();
  const mayPut = may?.permissions.includes('config.update') === true;
  const isEnvironment = family !== undefined && family.here.parentId !== null;
  const base = isEnvironment ? others.find(({ place }) => place.id === family.parent?.id) : undefined;
  const lacking = base?.secrets.filter(({ name }) => list.data?.every((own) => own.name !== name) === true) ?? [];
  const lackedBy = (name: string): readonly string[] =>
    isEnvironment ? [] : others.flatMap(({ place, names }) => (names.has(name) ? [] : environmentOf(place)));
  const add = mayPut && (
    <Button leftSection={<Icon name="add" />} onClick={() => setPutting({})}>
      Add secret
    </Button>
  );
  const isEmpty = list.data?.length === 0;
  return (
    <Screen
      title="Secrets"
      about="Configs reference passwords and keys by name. Only services receive the values."
      actions={!(isEmpty && lacking.length === 0) && add}
    >
      <Awaited answer={list}>
        {(found) =>
          found.length > 0 ? (
            <table className="rows">
              <thead>
                <tr>
                  <th>Name</th>
                  <th>Used by</th>
                  <th>Updated by</th>
                  <th>
                    <span className="sr-only">Actions</span>
                  </th>
                </tr>
              </thead>
              <tbody>
                {found.map((secret) => (
                  <SecretRow
                    key={secret.name}
                    secret={secret}
                    lackedBy={lackedBy(secret.name)}
                    mayPut={mayPut}
                    onPut={() => setPutting({ name: secret.name, present: secret })}
                  />
                ))}
              </tbody>
            </table>
          ) : (
            lacking.length === 0 && (
              <Empty icon="secret" title="No secrets yet">
                <p>Store a password or key here, then reference it by name in a config.</p>
                {add}
              </Empty>
            )
          )
        }
      </Awaited>
      {lacking.length > 0 && (
        <LackingSecrets secrets={lacking} mayPut={mayPut} onPut={(name) => setPutting({ name })} />
      )}
      {putting && <PutSecret projectId={projectId} {...putting} onClose={() => setPutting(undefined)} />}
    </Screen>
  );
}

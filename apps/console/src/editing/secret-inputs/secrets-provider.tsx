import { useQueries, useQuery } from '@tanstack/react-query';
import { type ReactNode, useMemo } from 'react';
import { secretsQuery } from './secrets';
import { useProjectFamily } from '../../ui/project-family';
import { SecretsContext } from './secrets-context';

interface SecretsProviderProps {
  readonly projectId: string;
  /** The name of the owner, if the form shows a copy of a shared config. */
  readonly owner?: string | undefined;
  readonly children: ReactNode;
}

/** Provides the project's secrets to the fields of a form. */
export function SecretsProvider({ projectId, owner, children }: SecretsProviderProps) {
  const { data: localSecrets } = useQuery(secretsQuery(projectId));
  const family = useProjectFamily(projectId);
  const relatedProjects =
    localSecrets?.length === 0 ? (family?.accessible ?? []).filter(({ id }) => id !== projectId) : [];
  const relatedProjectsHaveSecrets = useQueries({
    queries: relatedProjects.map(({ id }) => secretsQuery(id)),
    combine: (results) => results.some(({ data = [] }) => data.length > 0),
  });
  const context = useMemo(
    () =>
      localSecrets && {
        projectId,
        owner,
        secrets: owner === undefined ? localSecrets : [],
        resolvesReferences: owner !== undefined || localSecrets.length > 0 || relatedProjectsHaveSecrets,
      },
    [projectId, owner, localSecrets, relatedProjectsHaveSecrets],
  );
  return <SecretsContext value={context}>{children}</SecretsContext>;
}

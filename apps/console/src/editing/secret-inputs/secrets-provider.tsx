import { useQueries, useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useMemo } from 'react';
import { secretsQuery } from './secrets';
import { useProjectFamily } from '../../ui/project-family';
import { SecretsContext } from './secrets-context';

/** Provides the project's secrets to the fields of a form. */
export function SecretsProvider({ projectId, children }: { projectId: string; children: ReactNode }) {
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
        secrets: localSecrets,
        resolvesReferences: localSecrets.length > 0 || relatedProjectsHaveSecrets,
      },
    [projectId, localSecrets, relatedProjectsHaveSecrets],
  );
  return <SecretsContext value={context}>{children}</SecretsContext>;
}

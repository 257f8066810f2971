import { useQueries, useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useMemo } from 'react';
import { secrets } from '../api/secrets';
import { useFamily } from '../shell/family';
import { SecretsContext } from './known-secrets';

/** Provides the project's secrets to the fields of a form. */
export function SecretsHere({ projectId, children }: { projectId: string; children: ReactNode }) {
  const { data: own } = useQuery(secrets(projectId));
  const family = useFamily(projectId);
  const others = own?.length === 0 ? (family?.all ?? []).filter(({ id }) => id !== projectId) : [];
  const areBeside = useQueries({
    queries: others.map(({ id }) => secrets(id)),
    combine: (answers) => answers.some(({ data = [] }) => data.length > 0),
  });
  const here = useMemo(
    () => own && { projectId, secrets: own, isKnown: own.length > 0 || areBeside },
    [projectId, own, areBeside],
  );
  return <SecretsContext value={here}>{children}</SecretsContext>;
}

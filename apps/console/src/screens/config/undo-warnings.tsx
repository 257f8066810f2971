import { Alert } from '@mantine/core';
import { useQueries, useQuery } from '@tanstack/react-query';
import type { ChangeItem } from '../../api/change-requests';
import { projectProtectionQuery } from '../../api/change-requests';
import type { ApiSchemas } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { JsonText } from '../../json/json-text';
import { Icon } from '../../ui/icons';
import { UserText } from '../../ui/user-text';

type Config = Pick<ApiSchemas['ConfigDto'], 'projectId' | 'key' | 'version'>;

/** Warns if the items undo only part of an approved change. It is advisory, so a failed dry run shows nothing. */
export function PartialUndoWarning({ items }: { items: readonly ChangeItem[] }) {
  const projectIds = [...new Set(items.map(({ projectId }) => projectId))];
  const protections = useQueries({ queries: projectIds.map(projectProtectionQuery) });
  const { data: dryRun } = useQuery({
    queryKey: ['partial undo', items],
    enabled: protections.some(({ data }) => data?.approvals),
    gcTime: 0,
    queryFn: async ({ signal }) => {
      const body = { title: 'Preview', items: [...items], dryRun: true };
      return (await dataOf(api.POST('/v1/changesets', { body, signal }))) as ApiSchemas['ChangesetDryRunDto'];
    },
  });
  const warnings = new Set(
    dryRun?.valid ? dryRun.items.flatMap(({ partlyUndoes }) => partlyUndoes?.message ?? []) : [],
  );
  return [...warnings].map((warning) => (
    <Alert key={warning} color="orange" icon={<Icon name="alert" />} role="status">
      <UserText>{warning}</UserText>
    </Alert>
  ));
}

/** `PartialUndoWarning` for new content of one config. */
export const ContentUndoWarning = ({ config: { projectId, key, version }, text }: { config: Config; text: string }) => (
  <PartialUndoWarning
    items={[{ projectId, key, operation: 'update', expectedVersion: version, content: new JsonText(text) }]}
  />
);

/** Names the secrets that a rollback leaves at their new value. */
function ChangedSecretsWarning({ names = [] }: { names: readonly string[] | undefined }) {
  if (names.length === 0) return null;
  return (
    <Alert color="orange" icon={<Icon name="alert" />} role="status">
      {names.length === 1 ? 'This secret has' : 'These secrets have'} changed since then:{' '}
      <UserText isCode>{names.join(', ')}</UserText>. A rollback does not restore the value of a secret, so set it again
      on the Secrets page.
    </Alert>
  );
}

/** `ChangedSecretsWarning` for an earlier version of a config. */
export function RevisionSecretsWarning({
  config: { projectId, key, version },
  at,
  text,
}: {
  config: Config;
  at: string;
  text: string;
}) {
  const { data } = useQuery({
    queryKey: ['changed secrets', projectId, key, version, at],
    enabled: text.includes('"$secret"'),
    queryFn: ({ signal }) => {
      const request = { params: { path: { projectId } }, body: { at, keys: [key] }, signal };
      return dataOf(api.POST('/v1/projects/{projectId}/restorations', request));
    },
  });
  return <ChangedSecretsWarning names={data?.changedSecrets} />;
}

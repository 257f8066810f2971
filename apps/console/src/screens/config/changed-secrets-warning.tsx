import { Alert } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import { mayUseSecrets } from '../../json/secret-references';
import { Icon } from '../../ui/icons';
import { UserText } from '../../ui/user-text';

type Config = Pick<ApiSchemas['ConfigDto'], 'projectId' | 'key' | 'version'>;

/** Names the secrets that a rollback leaves at their new value. */
export function ChangedSecretsWarning({ names = [] }: { names: readonly string[] | undefined }) {
  if (names.length === 0) return null;
  return (
    <Alert color="orange" icon={<Icon name="alert" />} role="status">
      {names.length === 1 ? 'This secret has' : 'These secrets have'} changed since then:{' '}
      <UserText isCode>{names.join(', ')}</UserText>. A rollback does not restore the value of a secret, so set it again
      on the Secrets page if its current value is wrong.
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
    enabled: mayUseSecrets(text),
    queryFn: ({ signal }) => {
      const request = { params: { path: { projectId } }, body: { at, keys: [key] }, signal };
      return dataOf(api.POST('/v1/projects/{projectId}/restorations', request));
    },
  });
  return <ChangedSecretsWarning names={data?.changedSecrets} />;
}

import { useMutation } from '@tanstack/react-query';
import { configQuery, queryClient } from '../../api/queries';
import { secretsQuery } from '../../editing/secret-inputs/secrets';
import { notifyRejection } from '../../editing/publishing/request-notices';
import { PublishButton } from '../../editing/publishing/publish-button';
import { notifySuccess } from '../../ui/notices';
import { UserText } from '../../ui/user-text';
import { publishText, buildPublishRequest } from '../config/publish-config';

interface RepublishNoticeProps {
  readonly projectId: string;
  readonly configKey: string;
  readonly secret: string;
}

/**
 * Offers to republish a config that was published before the project had any secrets. The server treats the secret
 * references in such a config as plain content until the same text is published again.
 */
export function RepublishNotice({ projectId, configKey: key, secret }: RepublishNoticeProps) {
  const fetchConfig = () => queryClient.fetchQuery({ ...configQuery(projectId, key), staleTime: 0 });
  const note = `Resolve the reference to secret ${secret}.`;
  const publish = useMutation({
    mutationFn: async () => {
      const { version, content } = await fetchConfig();
      return publishText({ projectId, key }, version, { text: content.text, note });
    },
    onSuccess: () => {
      void queryClient.invalidateQueries(secretsQuery(projectId));
      notifySuccess(`Services now receive the value of ${secret} in ${key}.`);
    },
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

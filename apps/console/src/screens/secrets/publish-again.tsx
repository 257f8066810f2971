import { useMutation } from '@tanstack/react-query';
import { config, queries } from '../../api/queries';
import { secrets } from '../../api/secrets';
import { tellRefusal } from '../../publishing/asked';
import { PublishButton } from '../../shell/publish-button';
import { tellDone } from '../../ui/notices';
import { Written } from '../../ui/written-text';
import { publishText, requestedText } from '../config/publication';

interface PublishAgainProps {
  readonly projectId: string;
  readonly configKey: string;
  readonly secret: string;
}

/**
 * A config published before the project's first secret holds its references as plain content. Republishing the same
 * text activates them.
 */
export function PublishAgain({ projectId, configKey: key, secret }: PublishAgainProps) {
  const read = () => queries.fetchQuery({ ...config(projectId, key), staleTime: 0 });
  const note = `Resolve the reference to secret ${secret}.`;
  const publish = useMutation({
    mutationFn: async () => {
      const { version, content } = await read();
      return publishText({ projectId, key }, version, { text: content.text, note });
    },
    onSuccess: () => {
      void queries.invalidateQueries(secrets(projectId));
      tellDone(`Services now receive the value of ${secret} in ${key}.`);
    },
    onError: (error) =>
      tellRefusal(error, async () => {
        const { version, content } = await read();
        return requestedText({ projectId, key }, version, { text: content.text, note }, `Republish ${key}`);
      }),
  });
  return (
    <div className="aside">
      <Written isCode>{key}</Written> references this secret, but was published before the project had any, so services
      receive the unresolved reference.{' '}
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

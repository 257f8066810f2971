import { Alert } from '@mantine/core';
import { useQueries } from '@tanstack/react-query';
import { instancesQuery } from '../../api/queries';
import { describeApp } from '../../ui/app-names';
import { Icon } from '../../ui/icons';
import { UserText } from '../../ui/user-text';
import type { ChangedConfig } from './pending-restarts';
import { RequestProject } from './request-project';

/** Each config costs a request to all nodes. */
const maxCheckedConfigs = 20;

/** Names the apps that a change of these configs restarts. Renders nothing if there are none. */
export function ExpectedRestarts({ configs }: { readonly configs: readonly ChangedConfig[] }) {
  const checked = configs.slice(0, maxCheckedConfigs);
  const results = useQueries({
    queries: checked.map(({ projectId, key }) => ({ ...instancesQuery(projectId, key), staleTime: 0 })),
  });
  const restarts = checked.flatMap(({ projectId }, position) =>
    (results[position]?.data?.expectedRestarts ?? []).map((restart) => ({ projectId, restart })),
  );
  const byApp = new Map(restarts.map((entry) => [`${entry.projectId} ${describeApp(entry.restart)}`, entry]));
  if (byApp.size === 0) return null;
  const spansProjects = new Set(configs.map(({ projectId }) => projectId)).size > 1;
  return (
    <Alert color="blue" py="xs" icon={<Icon name="redo" />} role="status">
      {Array.from(byApp, ([id, { projectId, restart }]) => (
        <div key={id}>
          <UserText>{describeApp(restart)}</UserText>
          {spansProjects && (
            <>
              {' '}
              in <RequestProject projectId={projectId} />
            </>
          )}
          : {restart.text}
        </div>
      ))}
    </Alert>
  );
}

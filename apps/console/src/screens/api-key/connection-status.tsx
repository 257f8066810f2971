import { Alert } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { connectionsQuery } from '../../api/overview';
import { projectQuery } from '../../api/queries';
import { ErrorAlert } from '../../ui/error-alert';
import { Icon } from '../../ui/icons';
import { formatDay, RelativeTime } from '../../ui/relative-time';
import { UserText } from '../../ui/user-text';
import { areAllWorking, hasUncountedApps, listFailingApps, useFailuresElsewhere } from '../change-health/app-status';

/** Reports whether a service uses the project's API key. A single read does not count as a connection. */
export function ConnectionStatus({ projectId }: { projectId: string }) {
  const { data: project } = useQuery(projectQuery(projectId));
  const { data, error } = useQuery({
    ...connectionsQuery(projectId, project?.parentId),
    enabled: project !== undefined,
  });
  const otherFailures = useFailuresElsewhere(project);
  if (error) return <ErrorAlert error={error} title="Could not check for connected services" />;
  if (!data) return null;
  const { instanceCount, apps, appCount, apiKeyUsedAt, apiKeyUsedOn, unreachableNodes } = data;
  const failingApps = listFailingApps(data, otherFailures);
  const caveat =
    unreachableNodes.length > 0 && ` ${unreachableNodes.join(', ')} did not respond, so services may be missing.`;
  if (failingApps.length > 0)
    return (
      <Alert role="status" color="red" icon={<Icon name="alert" />} title="A service is failing">
        Check <UserText>{failingApps.join(', ')}</UserText>. Connected instances: {instanceCount}.{caveat}
      </Alert>
    );
  if (instanceCount > 0)
    return (
      <Alert
        role="status"
        color={areAllWorking(data) ? 'green' : 'indigo'}
        icon={<Icon name="check" />}
        title={appCount === 1 ? 'Your service is connected' : 'Your services are connected'}
      >
        {instanceCount === 1 ? '1 instance receives' : `${instanceCount} instances receive`} live updates:{' '}
        <UserText>{apps.join(', ')}</UserText>
        {appCount > apps.length && ` and ${appCount - apps.length} more`}.{caveat}
        {hasUncountedApps(data) && (
          <div>
            No requests are counted in <UserText>{data.uncountedApps?.join(', ')}</UserText>, so failed ones would go
            unnoticed.
          </div>
        )}
      </Alert>
    );
  if (apiKeyUsedAt || apiKeyUsedOn)
    return (
      <Alert role="status" color="indigo" icon={<Icon name="check" />} title="Your service reached Config Guardian">
        The API key was used{' '}
        {apiKeyUsedAt ? <RelativeTime time={apiKeyUsedAt} /> : `on ${formatDay(apiKeyUsedOn ?? '')}`}. No SDK or agent
        is connected. Clients such as Spring and curl get changes when they read again.{caveat}
      </Alert>
    );
  return (
    <Alert role="status" color="gray" icon={<Icon name="clock" />} title="Waiting for your service">
      This updates as soon as a client uses the API key.{caveat}
    </Alert>
  );
}

import { Alert, Group } from '@mantine/core';
import { shorten } from '@config-guardian/values';
import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import type { ChangeRequest } from '../api/change-requests';
import { decideRequest, cacheRequest, waitingChangeRequestsQuery } from '../api/change-requests';
import { useChange } from '../api/use-change';
import { ChangeButton } from '../ui/change-button';
import { Icon } from '../ui/icons';
import { TextLink } from '../ui/links';
import { Person } from '../ui/people';
import { RelativeTime } from '../ui/relative-time';
import { UserText } from '../ui/user-text';

const maxReasonLength = 160;

/** Shows a banner for the project's emergency changes until another user acknowledges them. */
export function Emergencies({ projectId }: { projectId: string }) {
  const { data: pendingRequests = [] } = useQuery(waitingChangeRequestsQuery());
  // Skip the change request that the user is viewing, because its page has its own Acknowledge button.
  const { requestId } = useParams({ strict: false });
  const [first, ...otherCount] = pendingRequests.filter(
    ({ id, projectIds, actions }) => id !== requestId && projectIds.includes(projectId) && actions.includes('seen'),
  );
  if (!first) return null;
  return <Emergency projectId={projectId} request={first} otherCount={otherCount.length} />;
}

interface EmergencyProps {
  readonly projectId: string;
  readonly request: ChangeRequest;
  /** The number of other unacknowledged emergency changes. The banner only links to them, so that it stays small. */
  readonly otherCount: number;
}

function Emergency({ projectId, request, otherCount }: EmergencyProps) {
  const { id: requestId, title, hash, emergency, createdBy, createdByName, createdAt } = request;
  const acknowledge = useChange(
    (_input: undefined, header) => decideRequest(requestId, { decision: 'seen', hash }, header),
    {
      invalidates: [],
      onDone: cacheRequest,
    },
  );
  return (
    <Alert color="red" icon={<Icon name="alert" />} role="status" title="Emergency change" mb="md">
      <Group justify="space-between" gap="sm">
        <span className="grow">
          <TextLink
            to="/projects/$projectId/requests/$requestId"
            params={{ projectId, requestId }}
            underline="always"
            inherit
          >
            <UserText>{title}</UserText>
          </TextLink>{' '}
          by <Person id={createdBy} name={createdByName} />, <RelativeTime time={createdAt} />:{' '}
          <UserText>{shorten(emergency ?? '', maxReasonLength)}</UserText>
          {otherCount > 0 && (
            <>
              {' '}
              <TextLink to="/projects/$projectId/requests" params={{ projectId }} underline="always" inherit>
                {otherCount === 1 ? '1 more' : `${otherCount} more`}
              </TextLink>
            </>
          )}
        </span>
        <ChangeButton
          size="xs"
          variant="default"
          onClick={() => acknowledge.mutate(undefined)}
          loading={acknowledge.isPending}
        >
          Acknowledge
        </ChangeButton>
      </Group>
    </Alert>
  );
}

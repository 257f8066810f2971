import { Alert, Group } from '@mantine/core';
import { shorten } from '@config-guardian/values';
import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import type { ChangeRequest } from '../api/change-requests';
import { decideRequest, cacheRequest, waitingRequests } from '../api/change-requests';
import { useChange } from '../api/use-change';
import { ChangeButton } from '../ui/change-button';
import { Icon } from '../ui/icons';
import { TextLink } from '../ui/links';
import { Person } from '../ui/people';
import { RelativeTime } from '../ui/relative-time';
import { UserText } from '../ui/user-text';

const maxReasonLength = 160;

/** Flags the project's emergency changes until another user acknowledges them. */
export function Emergencies({ projectId }: { projectId: string }) {
  const { data: waiting = [] } = useQuery(waitingRequests());
  // Skip the change request that is open, because its page has the same button.
  const { requestId } = useParams({ strict: false });
  const [first, ...others] = waiting.filter(
    ({ id, projectIds, actions }) => id !== requestId && projectIds.includes(projectId) && actions.includes('seen'),
  );
  if (!first) return null;
  return <Emergency projectId={projectId} request={first} others={others.length} />;
}

interface EmergencyProps {
  readonly projectId: string;
  readonly request: ChangeRequest;
  /** How many more there are. They are only linked, so that the banner stays small. */
  readonly others: number;
}

function Emergency({ projectId, request, others }: EmergencyProps) {
  const { id: requestId, title, hash, emergency, createdBy, createdByName, createdAt } = request;
  const acknowledge = useChange(
    (_input: undefined, header) => decideRequest(requestId, { decision: 'seen', hash }, header),
    {
      changes: [],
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
          {others > 0 && (
            <>
              {' '}
              <TextLink to="/projects/$projectId/requests" params={{ projectId }} underline="always" inherit>
                {others === 1 ? '1 more' : `${others} more`}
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

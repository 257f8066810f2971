import { shorten } from '@config-guardian/values';
import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { cacheRequest, type ChangeRequest, decideRequest, waitingChangeRequestsQuery } from '../api/change-requests';
import { useChange } from '../ui/use-change';
import { ChangeButton } from '../ui/change-button';
import { environmentNameOf } from '../ui/environment';
import { Icon } from '../ui/icons';
import { InlineLink, RequestLink } from '../ui/links';
import { Person } from '../ui/people';
import { RelativeTime } from '../ui/relative-time';
import { UserText } from '../ui/user-text';
import { type Project, useProjectFamily } from '../ui/project-family';

const maxReasonLength = 160;

/** Shows a banner for the emergency changes in any environment of the project, until another user acknowledges them. */
export function Emergencies({ projectId }: { projectId: string }) {
  const { data: pendingRequests = [] } = useQuery(waitingChangeRequestsQuery());
  const family = useProjectFamily(projectId);
  const targetsOf = ({ projectIds }: ChangeRequest): readonly Project[] =>
    family?.accessible.filter(({ id }) => projectIds.includes(id)) ?? [];
  // Skip the change request that the user is viewing, because its page has its own Acknowledge button.
  const { requestId } = useParams({ strict: false });
  const [first, ...others] = pendingRequests.filter(
    (request) => request.id !== requestId && targetsOf(request).length > 0 && request.actions.includes('seen'),
  );
  if (!first) return null;
  const targets = targetsOf(first);
  const heading = `Emergency change${family?.hasEnvironments ? ` in ${targets.map(environmentNameOf).join(', ')}` : ''}`;
  return (
    <Emergency
      projectId={targets.at(-1)?.id ?? projectId}
      heading={heading}
      request={first}
      otherCount={others.length}
    />
  );
}

interface EmergencyProps {
  readonly projectId: string;
  readonly heading: string;
  readonly request: ChangeRequest;
  /** The number of other unacknowledged emergency changes. The banner only links to them, so that it stays small. */
  readonly otherCount: number;
}

function Emergency({ projectId, heading, request, otherCount }: EmergencyProps) {
  const { id: requestId, title, hash, emergency, createdBy, createdByName, createdAt } = request;
  const acknowledge = useChange(
    (_input: undefined, header, query) => decideRequest(requestId, { decision: 'seen', hash }, header, query),
    { onDone: cacheRequest },
  );
  return (
    <div className="emergency-banner" role="status" aria-label={heading}>
      <Icon name="alert" />
      <span>
        <strong>{heading}</strong>{' '}
        <span>
          <RequestLink projectId={projectId} requestId={requestId} label={title} /> by{' '}
          <Person id={createdBy} name={createdByName} />, <RelativeTime time={createdAt} />:{' '}
          <UserText>{shorten(emergency ?? '', maxReasonLength)}</UserText>
          {otherCount > 0 && (
            <>
              {' '}
              <InlineLink to="/projects/$projectId/requests" params={{ projectId }}>
                {otherCount === 1 ? '1 more' : `${otherCount} more`}
              </InlineLink>
            </>
          )}
        </span>
      </span>
      <ChangeButton
        size="xs"
        variant="default"
        onClick={() => acknowledge.mutate(undefined)}
        loading={acknowledge.isPending}
      >
        Acknowledge
      </ChangeButton>
    </div>
  );
}

import { useQueries } from '@tanstack/react-query';
import { activeChangeRequestsQuery, type ChangeRequest } from '../../api/change-requests';
import { RequestApprovers } from '../../editing/publishing/approvers';
import type { ChangedConfig } from '../../editing/publishing/pending-restarts';
import { InlineLink } from '../../ui/links';
import { RequestStatus } from '../../ui/status-badge';
import { UserText } from '../../ui/user-text';

const maxConfigs = 5;

interface WaitingFixesProps {
  /** The suspects' configs. */
  readonly configs: readonly ChangedConfig[];
  readonly failedAt: string;
}

/** Lists the change requests for these configs that were opened during the failure, and who can approve them. */
export function WaitingFixes({ configs, failedAt }: WaitingFixesProps) {
  const results = useQueries({
    queries: configs.slice(0, maxConfigs).map(({ projectId, key }) => activeChangeRequestsQuery(projectId, key)),
  });
  const isWaitingFix = ({ state, isLive, createdAt }: ChangeRequest): boolean =>
    (state === 'open' || state === 'approved') && !isLive && Date.parse(createdAt) >= Date.parse(failedAt);
  const fixes = new Map(results.flatMap(({ data = [] }) => data.filter(isWaitingFix)).map((fix) => [fix.id, fix]));
  return Array.from(fixes.values(), (request) => (
    <div key={request.id} className="incident-card">
      <div>
        <RequestStatus request={request} /> Change request{' '}
        <InlineLink to="/requests/$requestId" params={{ requestId: request.id }}>
          <UserText>{request.title}</UserText>
        </InlineLink>
      </div>
      {request.state === 'open' && <RequestApprovers request={request} />}
    </div>
  ));
}

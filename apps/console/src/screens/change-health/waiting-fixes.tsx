import { useDidUpdate } from '@mantine/hooks';
import { useQueries, useQueryClient } from '@tanstack/react-query';
import { activeChangeRequestsQuery, type ChangeRequest } from '../../api/change-requests';
import { RequestApprovers } from '../../editing/publishing/approvers';
import type { ChangedConfig } from '../../editing/publishing/pending-restarts';
import { InlineLink } from '../../ui/links';
import { RequestStatus } from '../../ui/status-badge';
import { UserText } from '../../ui/user-text';

const maxPolledConfigs = 5;
const pollIntervalMs = 10_000;

interface WaitingFixesProps {
  /** The suspects' configs. */
  readonly configs: readonly ChangedConfig[];
  readonly failedAt: string;
}

/** Lists the change requests for these configs that were opened during the failure, and who can approve them. */
export function WaitingFixes({ configs, failedAt }: WaitingFixesProps) {
  const queryClient = useQueryClient();
  const results = useQueries({
    queries: configs
      .slice(0, maxPolledConfigs)
      .map(({ projectId, key }) => ({ ...activeChangeRequestsQuery(projectId, key), refetchInterval: pollIntervalMs })),
  });
  const isWaitingFix = ({ state, isLive, createdAt }: ChangeRequest): boolean =>
    (state === 'open' || state === 'approved') && !isLive && Date.parse(createdAt) >= Date.parse(failedAt);
  const fixes = new Map(results.flatMap(({ data = [] }) => data.filter(isWaitingFix)).map((fix) => [fix.id, fix]));
  // A change request that leaves the list may have been published, which changes the remedies.
  useDidUpdate(() => void queryClient.invalidateQueries({ queryKey: ['activity'] }), [fixes.size]);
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

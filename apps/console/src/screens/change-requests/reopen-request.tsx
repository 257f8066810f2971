import { useNavigate } from '@tanstack/react-router';
import type { ChangeRequest } from '../../api/change-requests';
import { api, dataOf } from '../../api/client';
import { useChange } from '../../ui/use-change';
import { ChangeButton } from '../../ui/change-button';

/** Lets an editor take over a change request that its author can no longer publish. */
export function ReopenRequest({ request: { id: requestId, hash } }: { request: ChangeRequest }) {
  const navigate = useNavigate();
  const reopen = useChange(
    (_input: undefined, header) =>
      dataOf(api.POST('/v1/requests/{requestId}/reopen', { params: { path: { requestId }, header }, body: { hash } })),
    {
      invalidates: [['requests'], ['request', requestId]],
      successMessage: () => 'Reopened as your change request.',
      onDone: ({ id }) => void navigate({ to: '/requests/$requestId', params: { requestId: id } }),
    },
  );
  return (
    <p>
      <ChangeButton variant="default" loading={reopen.isPending} onClick={() => reopen.mutate(undefined)}>
        Reopen as mine
      </ChangeButton>{' '}
      <span className="hint">This withdraws it and opens a copy in your name, without its approvals.</span>
    </p>
  );
}

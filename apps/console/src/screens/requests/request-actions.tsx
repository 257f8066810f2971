import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useEffect, useState } from 'react';
import { hasCode } from '../../api/problem';
import { changeset, permissions, queries } from '../../api/queries';
import type { Decision, WholeRequest } from '../../api/requests';
import { decideRequest, request as requestQuery, spreadRequest } from '../../api/requests';
import { useChange } from '../../api/use-change';
import { Audience } from '../../shell/audience';
import { PublishButton } from '../../shell/publish-button';
import { ChangeButton } from '../../ui/change-button';
import { ConfirmButton } from '../../ui/confirm-button';
import { Trouble } from '../../ui/trouble';
import { UndoChangeset } from '../changes/undo-changeset';
import { RejectRequest } from './reject-request';

const done: Readonly<Record<Decision, string>> = {
  approve: 'Change request approved.',
  reject: 'Change request rejected. Its author can edit it.',
  withdraw: 'Change request withdrawn.',
  update: 'Change request updated. It needs to be approved again.',
  publish: 'Change request published.',
  seen: 'Emergency change acknowledged.',
};

interface RequestActionsProps {
  readonly request: WholeRequest;
  /** Hash of the content that the user has reviewed. */
  readonly hash: string;
  /** Called with the new hash once the user has seen newer content. */
  readonly onRead: (hash: string) => void;
}

/** The actions that the node currently allows the user to take on a change request. */
export function RequestActions({ request, hash, onRead }: RequestActionsProps) {
  const { id, title, actions, projectIds } = request;
  const [projectId = ''] = projectIds;
  const navigate = useNavigate();
  const [isRejecting, rejecting] = useDisclosure();
  const [isDecided, setIsDecided] = useState(false);
  const edit = (): void => void navigate({ to: '.', search: { edit: true } });
  const decide = useChange(
    ({ decision, note = '' }: { readonly decision: Decision; readonly note?: string }, header) =>
      decideRequest(id, { decision, hash, note }, header),
    {
      changes: [],
      isQuiet: true,
      done: (_result, { decision }) => done[decision],
      onDone: (result) => {
        onRead(result.hash);
        spreadRequest(result);
        setIsDecided(true);
      },
    },
  );
  const { error, isPending } = decide;
  const send = (decision: Decision, note?: string): void =>
    decide.mutate(
      { decision, ...(note && { note }) },
      {
        onError: (refused) => {
          // The change request or a config has changed. Refetch it, so that the user can decide again.
          void queries.refetchQueries(requestQuery(id));
          if (decision === 'update' && hasCode(refused, 'version-conflict')) edit();
        },
      },
    );
  const go = (decision: Decision) => () => send(decision);
  // A decision often removes its own button. Move the focus to the content, so that keyboard users do not restart at
  // the top of the page.
  useEffect(() => {
    if (!isDecided) return;
    setIsDecided(false);
    if (document.activeElement === document.body) document.getElementById('content')?.focus({ preventScroll: true });
  }, [isDecided]);
  const may = (action: WholeRequest['actions'][number]): boolean => actions.includes(action);
  const usual = { loading: isPending };
  if (hash !== request.hash)
    return (
      <div className="below">
        <div className="edit-bar" role="alert">
          <span className="grow">
            This change request was edited while you were reviewing it. The latest version is shown above.
          </span>
          <Button onClick={() => onRead(request.hash)}>I have reviewed it</Button>
        </div>
      </div>
    );
  return (
    <div className="below">
      {error && !hasCode(error, 'request-changed') && <Trouble error={error} />}
      {(actions.length > 0 || request.state === 'published') && (
        <div className="edit-bar">
          {may('publish') && <Audience projectId={projectId} />}
          {may('withdraw') && (
            <ConfirmButton
              label="Withdraw"
              size="sm"
              question="It can no longer be approved or published once withdrawn."
              onConfirm={go('withdraw')}
            />
          )}
          {may('edit') && (
            <Button variant="default" onClick={edit}>
              Edit
            </Button>
          )}
          <span className="rest" />
          {may('reject') && (
            <ChangeButton {...usual} variant="default" onClick={rejecting.open}>
              Reject
            </ChangeButton>
          )}
          {may('approve') && (
            <ChangeButton {...usual} onClick={go('approve')}>
              Approve
            </ChangeButton>
          )}
          {may('update') && (
            <ChangeButton {...usual} onClick={go('update')}>
              Update to latest
            </ChangeButton>
          )}
          {may('publish') && (
            <PublishButton {...usual} projectId={projectId} onClick={go('publish')}>
              Publish
            </PublishButton>
          )}
          {may('seen') && (
            <ChangeButton {...usual} onClick={go('seen')}>
              Acknowledge
            </ChangeButton>
          )}
          {request.state === 'published' && request.emergency === null && (
            <Undo projectId={projectId} changesetId={id} />
          )}
        </div>
      )}
      {isRejecting && (
        <RejectRequest title={title} onReject={(reason) => send('reject', reason)} onClose={rejecting.close} />
      )}
    </div>
  );
}

/** A published change request becomes a changeset with the same ID. */
function Undo({ projectId, changesetId }: { projectId: string; changesetId: string }) {
  const { data: made } = useQuery(changeset(changesetId));
  const { data: may } = useQuery(permissions(projectId));
  const [isOpen, dialog] = useDisclosure();
  if (made?.revertedBy) return <span className="tag">undone</span>;
  if (!made || !may?.permissions.includes('config.update')) return null;
  return (
    <>
      <Button variant="default" onClick={dialog.open}>
        Undo
      </Button>
      {isOpen && <UndoChangeset projectId={projectId} changeset={made} onClose={dialog.close} />}
    </>
  );
}

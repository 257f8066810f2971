import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useEffect, useState } from 'react';
import { hasCode } from '../../api/problem';
import { rewordForConsole } from '../../editing/publishing/stages/rollout-text';
import { changesetQuery } from '../../api/queries';
import {
  cacheRequest,
  type ChangeRequestDetail,
  configsOf,
  decideRequest,
  type Decision,
  isPublicationOverdue,
} from '../../api/change-requests';
import { useChange } from '../../ui/use-change';
import { targetIdsOf } from '../../editing/publishing/effective-changes';
import { toRollout } from '../../editing/publishing/stages/rollout-link';
import { WriteErrorAlert } from '../../editing/publishing/stages/safeguard-notices';
import { StartButton } from '../../editing/publishing/stages/start-rollout';
import { PublishTarget } from '../../editing/publishing/connected-instances';
import { PublishButton } from '../../editing/publishing/publish-button';
import { ChangeButton } from '../../ui/change-button';
import { ConfirmButton } from '../../ui/confirm-button';
import { reportPublished } from '../../editing/publishing/pending-restarts';
import { notifySuccess, notifyWarning } from '../../ui/notices';
import { UndoDialog } from '../drafts/undo-dialog';
import { RejectRequest } from './reject-request';
import { blockingReasonOf, isAwaitingPublication } from './request-problem';
import { TemporaryChangeActions } from './temporary-change-actions';
import { ChangedElsewhere } from '../../ui/changed-elsewhere';
import type { PinnedRecord } from '../../ui/use-pinned';
import { usePermission } from '../../api/use-permission';
import { OpenButton } from '../../ui/dialog-buttons';

const successMessages: Readonly<Record<Decision, string>> = {
  approve: 'Change request approved.',
  reject: 'Change request rejected. Its author can edit it.',
  withdraw: 'Change request withdrawn.',
  update: 'Change request updated.',
  publish: 'Change request published.',
  seen: 'Emergency change acknowledged.',
};

/** Says whether an approval also made the change live. */
function reportDecision(decision: Decision, request: ChangeRequestDetail): void {
  if (decision === 'reject' && request.rotation) return notifySuccess('Rotation rejected. Its value was deleted.');
  if (decision === 'seen' && !request.isSeen)
    return notifySuccess('Acknowledged for your projects. It stays flagged until its other projects acknowledge it.');
  if (decision === 'publish') return reportPublished(successMessages.publish, configsOf(request));
  if (decision === 'update' && request.state === 'open')
    return notifySuccess(`${successMessages.update} It needs to be approved again.`);
  if (decision !== 'approve') return notifySuccess(successMessages[decision]);
  if (request.state === 'published')
    return reportPublished('Change request approved and published.', configsOf(request));
  if (request.rollout?.state === 'running') return notifySuccess('Change request approved. Its rollout has started.');
  if (request.rollout?.state === 'halted')
    return notifyWarning(`Approved, but its rollout was halted. ${rewordForConsole(request.rollout.reason ?? '')}`);
  if (request.state === 'failed')
    return notifyWarning(`Approved, but not live yet. ${blockingReasonOf(request) ?? ''}`);
  if (isPublicationOverdue(request)) return notifyWarning('Approved, but the change could not go live yet.');
  notifySuccess(isAwaitingPublication(request) ? 'Approved, not live yet.' : successMessages.approve);
}

// An approval starts a rollout only once, so it does not restart a halted one.
const approvalPublishes = (request: ChangeRequestDetail): boolean =>
  !request.rollout &&
  request.publishOnApproval &&
  request.publishAt === null &&
  (request.approvalProgress?.needsOnlyYou ?? request.approvalsNeeded - request.approvals.length <= 1);

interface RequestActionsProps {
  readonly request: ChangeRequestDetail;
  /** The content that the user has reviewed. The server rejects a decision if it has changed since. */
  readonly reviewed: PinnedRecord<ChangeRequestDetail>;
}

/** The buttons for the actions that the server currently allows the user to take on a change request. */
export function RequestActions({ request, reviewed }: RequestActionsProps) {
  const { id, title, actions, projectIds } = request;
  const [projectId = ''] = projectIds;
  const target = {
    projectId,
    targetIds: request.rotation ? projectIds : targetIdsOf(request.items),
    configs: configsOf(request),
  };
  const { submitDecision, edit, error, isPending } = useDecision(reviewed);
  const handlerFor = (decision: Decision) => () => submitDecision(decision);
  const [isRejecting, rejectDialog] = useDisclosure();
  // The server accepts an approval in case the author returns, but reopening the change request would discard it.
  const can = (action: ChangeRequestDetail['actions'][number]): boolean =>
    actions.includes(action) && !(action === 'approve' && request.needsAuthor);
  const buttonProps = { loading: isPending };
  // The server would apply an outdated patch as it is, replacing the other user's value. The editor merges instead.
  const hasPatchConflict = request.items.some((item) => item.patch && item.expectedVersion !== item.currentVersion);
  const editedNotice = (
    <ChangedElsewhere pin={reviewed} continueLabel="I have reviewed it">
      This change request was edited while you were reviewing it. This page shows the latest version.
    </ChangedElsewhere>
  );
  return (
    <div className="below">
      {error && !hasCode(error, 'request-changed') && <WriteErrorAlert error={error} />}
      {!isRejecting && editedNotice}
      {!reviewed.isOutdated && (actions.length > 0 || request.state === 'published') && (
        <div className="edit-bar">
          {(can('publish') || can('start') || can('approve')) && <PublishTarget {...target} />}
          {can('withdraw') && (
            <ConfirmButton
              label="Withdraw"
              size="sm"
              message="It can no longer be approved or published once withdrawn."
              onConfirm={handlerFor('withdraw')}
            />
          )}
          {can('edit') && (
            <Button variant="default" onClick={edit}>
              Edit
            </Button>
          )}
          <span className="rest" />
          {/* An author edits or withdraws instead. */}
          {can('reject') && !can('edit') && (
            <ChangeButton {...buttonProps} variant="default" onClick={rejectDialog.open}>
              Reject
            </ChangeButton>
          )}
          {can('approve') && approvalPublishes(request) && (
            <PublishButton {...buttonProps} {...target} onClick={handlerFor('approve')}>
              {request.stages ? 'Approve and start rollout' : 'Approve and publish'}
            </PublishButton>
          )}
          {can('approve') && !approvalPublishes(request) && (
            <ChangeButton
              {...buttonProps}
              onClick={handlerFor('approve')}
              variant={request.state === 'open' ? 'filled' : 'default'}
            >
              Approve
            </ChangeButton>
          )}
          {can('update') && (
            <ChangeButton {...buttonProps} onClick={hasPatchConflict ? edit : handlerFor('update')}>
              Update to latest
            </ChangeButton>
          )}
          {can('publish') && (
            <PublishButton {...buttonProps} {...target} onClick={handlerFor('publish')}>
              Publish
            </PublishButton>
          )}
          {can('start') && <StartButton request={request} />}
          {can('seen') && (
            <ChangeButton {...buttonProps} onClick={handlerFor('seen')}>
              Acknowledge
            </ChangeButton>
          )}
          <TemporaryChangeActions request={request} />
          {request.state === 'published' && request.emergency === null && !request.rotation && (
            <UndoButton projectId={projectId} changesetId={id} />
          )}
        </div>
      )}
      {isRejecting && (
        <RejectRequest
          title={title}
          onReject={(reason) => submitDecision('reject', reason)}
          isOutdated={reviewed.isOutdated}
          onClose={rejectDialog.close}
        >
          {editedNotice}
        </RejectRequest>
      )}
    </div>
  );
}

function useDecision({ record: { id, projectIds, hash }, pin }: RequestActionsProps['reviewed']) {
  const [projectId = ''] = projectIds;
  const navigate = useNavigate();
  const [isDecided, setIsDecided] = useState(false);
  const edit = (): void => void navigate({ to: '.', search: { edit: true } });
  const decide = useChange(
    ({ decision, note = '' }: { readonly decision: Decision; readonly note?: string }, header, query) =>
      decideRequest(id, { decision, hash, note }, header, query),
    {
      showsErrorsInline: true,
      onDone: (result, { decision }) => {
        reportDecision(decision, result);
        pin(result);
        cacheRequest(result);
        setIsDecided(true);
        if (result.rollout?.state === 'running') void navigate(toRollout({ projectId, requestId: id }));
      },
    },
  );
  const { error, isPending } = decide;
  const submitDecision = (decision: Decision, note?: string): void =>
    decide.mutate(
      { decision, ...(note && { note }) },
      {
        onError: (failure) => {
          if (decision === 'update' && hasCode(failure, 'version-conflict')) edit();
        },
      },
    );
  // A decision often removes its own button. Move the focus to the content, so that keyboard users do not restart at
  // the top of the page.
  useEffect(() => {
    if (!isDecided) return;
    setIsDecided(false);
    if (document.activeElement === document.body) document.getElementById('content')?.focus({ preventScroll: true });
  }, [isDecided]);
  return { submitDecision, edit, error, isPending };
}

/**
 * The Undo button of a published change request. Publishing creates a changeset with the same ID as the change
 * request.
 */
function UndoButton({ projectId, changesetId }: { projectId: string; changesetId: string }) {
  const { data: publishedChangeset } = useQuery(changesetQuery(changesetId));
  const canUndo = usePermission(projectId, 'config.update');
  if (publishedChangeset?.isUndone) return <span className="tag">undone</span>;
  const tag = publishedChangeset?.isPartlyUndone && <span className="tag">partly undone</span>;
  if (!publishedChangeset || !canUndo) return tag;
  return (
    <>
      {tag}
      <OpenButton label="Undo">{(onClose) => <UndoDialog change={publishedChangeset} onClose={onClose} />}</OpenButton>
    </>
  );
}

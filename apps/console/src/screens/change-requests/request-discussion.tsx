import { Textarea, Title } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import type { ChangeRequestDetail } from '../../api/change-requests';
import { api, dataOf } from '../../api/client';
import { hasCode } from '../../api/problem';
import { allPagesQuery } from '../../api/queries';
import { useChange } from '../../ui/use-change';
import { ChangeButton } from '../../ui/change-button';
import { ConfirmButton } from '../../ui/confirm-button';
import { ErrorAlert } from '../../ui/error-alert';
import { useRolloutOf } from './request-rollout';
import { requestEntries, rolloutEntries, Timeline, type TimelineEntry } from './timeline';
import { QueryError } from '../../ui/query-view';

const maxCommentLength = 2_000;

/** The events of a change request and its rollouts, mixed with its comments. */
export function RequestDiscussion({ request }: { readonly request: ChangeRequestDetail }) {
  const { id: requestId } = request;
  const rollout = useRolloutOf(request);
  const comments = useQuery(
    allPagesQuery(['request', requestId, 'comments'], (cursor, signal) => {
      const params = { path: { requestId }, query: { limit: 200, cursor } };
      return dataOf(api.GET('/v1/requests/{requestId}/comments', { params, signal }));
    }),
  );
  const deletion = useChange((commentId: string, header) =>
    dataOf(
      api.DELETE('/v1/requests/{requestId}/comments/{commentId}', {
        params: { path: { requestId, commentId }, header },
      }),
    ),
  );
  const commentEntries = (comments.data ?? []).map(
    ({ id, text, createdAt, createdBy, createdByName, canDelete }): TimelineEntry => ({
      index: id,
      look: [text === null ? 'Deleted comment' : 'Comment', 'comment', 'gray'],
      at: createdAt,
      actorId: createdBy,
      actorName: createdByName,
      text,
      action: canDelete && (
        <ConfirmButton
          label="Delete"
          target="comment"
          variant="subtle"
          color="gray"
          size="compact-xs"
          message="Its text is removed permanently. If it contains a password, change that password too."
          onConfirm={() => deletion.mutate(String(id))}
        />
      ),
    }),
  );
  return (
    <>
      <Title order={2}>Timeline</Title>
      <Timeline
        entries={[...(rollout.data ? rolloutEntries(rollout.data) : []), ...requestEntries(request), ...commentEntries]}
      />
      {rollout.error && !hasCode(rollout.error, 'rollout-not-found') && (
        <QueryError title="Could not load the rollout" query={rollout} />
      )}
      <QueryError title="Could not load the comments" query={comments} />
      <CommentForm requestId={requestId} />
    </>
  );
}

function CommentForm({ requestId }: { readonly requestId: string }) {
  const [text, setText] = useInputState('');
  const addition = useChange(
    (body: { text: string }, header) =>
      dataOf(api.POST('/v1/requests/{requestId}/comments', { params: { path: { requestId }, header }, body })),
    { showsErrorsInline: true, onDone: () => setText('') },
  );
  // `maxLength` would cut off a pasted text without notice.
  const isTooLong = text.length > maxCommentLength;
  const canSubmit = text.trim() !== '' && !isTooLong;
  const submit = (): void => {
    if (canSubmit && !addition.isPending) addition.mutate({ text: text.trim() });
  };
  return (
    <div className="comment-form">
      <Textarea
        aria-label="Comment"
        placeholder="Add a comment"
        dir="auto"
        autosize
        minRows={2}
        maxRows={12}
        value={text}
        readOnly={addition.isPending}
        error={isTooLong && `Shorten the comment to ${maxCommentLength} characters. It has ${text.length}.`}
        onChange={setText}
        onKeyDown={({ key, ctrlKey, metaKey }) => key === 'Enter' && (ctrlKey || metaKey) && submit()}
      />
      {addition.error && <ErrorAlert error={addition.error} />}
      <div className="comment-submit">
        <span className="hint">Visible to everyone who can see this change request.</span>
        <ChangeButton
          variant="default"
          size="xs"
          title="Ctrl+Enter"
          disabled={!canSubmit}
          loading={addition.isPending}
          onClick={submit}
        >
          Comment
        </ChangeButton>
      </div>
    </div>
  );
}

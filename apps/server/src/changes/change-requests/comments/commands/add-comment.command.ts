import { defineCommand } from '../../../../storage/consensus/command';
import { anyUser } from '../../../../access/users/users.permissions';
import { type CommentScope, commentSubject, requireCommenter } from '../comment.rules';
import { comments } from '../comments.table';
import { joinIds } from '../../../../content/write-gate/change-request.rules';

export interface AddComment extends CommentScope {
  readonly text: string;
}

/**
 * Only appends to the history, so a comment cannot affect approvals or conflict with another command. The text stays out
 * of the result and the audit record, because both are hashed and could never be cleared.
 */
export const addComment = defineCommand<AddComment, { readonly at: string }>({
  type: 'comment.add',
  version: 1,
  since: 4,
  requires: anyUser,
  allowsApiTokens: true,
  apply(state, { requestId, projectIds, text }, context) {
    const { index, at } = context;
    const actorId = requireCommenter(state, context, projectIds);
    state.append(comments, { index, requestId, projectIds: joinIds(projectIds), text, at, actorId });
    return { at };
  },
  audit: (payload) => ({ subject: commentSubject(payload), summary: 'comment on a change request' }),
});

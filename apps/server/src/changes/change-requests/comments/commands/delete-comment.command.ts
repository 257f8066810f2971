import { reject } from '../../../../common/problems/rejected';
import { defineCommand } from '../../../../storage/consensus/command';
import { anyUser, requireActor } from '../../../../access/users/users.permissions';
import { commentDeleted } from '../comment.events';
import { type CommentScope, commentSubject, mayDeleteComment, requireCommenter } from '../comment.rules';
import { commentRemovals } from '../comments.table';

export interface DeleteComment extends CommentScope {
  readonly commentIndex: number;
  readonly authorId: string;
  /** Also purges the text from the Raft log. Nodes recover from that log, so only system administrators may do this. */
  readonly erase: boolean;
}

/** Clears the text of a comment. Its author and time remain. */
export const deleteComment = defineCommand<DeleteComment, null>({
  type: 'comment.delete',
  version: 1,
  since: 4,
  requires: anyUser,
  allowsApiTokens: true,
  apply(state, { projectIds, commentIndex, authorId, erase }, context) {
    requireCommenter(state, context, projectIds);
    if (!mayDeleteComment(state, context, authorId, projectIds))
      reject('forbidden', 'Only its author or an admin of all affected projects can delete a comment.');
    if (erase && (context.token || !requireActor(state, context).isAdmin))
      reject('forbidden', 'Only a system administrator can erase a comment, and not with an API token.');
    state.append(commentRemovals, { index: context.index, commentIndex, reason: erase ? 'erased' : 'deleted' });
    state.emit(commentDeleted({ commentIndex, erase }));
    return null;
  },
  audit: (payload) => ({
    subject: commentSubject(payload),
    summary: `${payload.erase ? 'erase' : 'delete'} comment ${payload.commentIndex} on a change request`,
  }),
});

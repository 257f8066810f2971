import type { Command } from 'commander';
import type { Api } from '../../api/api';
import type { ApiSchemas } from '../../api/api-schemas';
import { requireConfirmation } from '../../terminal/prompt';
import { defineCommand, parsePositiveInteger, withContext } from '../shared/command';
import { hangingIndent } from '../../terminal/terminal-text';
import { loadUserNames } from '../shared/user-names';
import { shortId } from './change-request';
import { findRequest } from './find-request';

export type Comment = ApiSchemas['CommentDto'];

export const commentsPath = ({ id }: { readonly id: string }): string => `/v1/requests/${id}/comments`;

/** Every line of a comment is quoted, so that it cannot pass for part of the diff or for another comment. */
export async function describeComments(api: Api, comments: readonly Comment[]): Promise<readonly string[]> {
  const authorOf = await loadUserNames(api, comments, ({ createdBy, createdByName }) => [createdBy, createdByName]);
  return comments.flatMap((comment) =>
    hangingIndent([
      `Comment ${comment.id} by ${authorOf(comment)}, ${comment.createdAt}`,
      ...(comment.text?.split(/\r?\n/).map((line) => `> ${line}`) ?? ['This comment was deleted.']),
    ]),
  );
}

export const commentCommand = (): Command =>
  defineCommand('comment', 'Comment on a change request. Its approvals are not affected', [
    'cg requests comment 3f2a9c1e "Has the payment team agreed?"',
  ])
    .argument('<id>', 'Change request ID or a unique prefix')
    .argument('<text>', 'Up to 2,000 characters of plain text')
    .action(
      withContext(async ({ api, out }, id: string, text: string) => {
        const request = await findRequest(api, id);
        const comment = await api.change<Comment>('POST', commentsPath(request), { text });
        out.object(comment, `Added comment ${comment.id} to ${shortId(request)}.`);
      }),
    );

interface DeleteOptions {
  readonly erase?: true;
  readonly yes?: true;
}

export const deleteCommentCommand = (): Command =>
  defineCommand('delete-comment', 'Permanently delete the text of a comment', [
    'cg requests delete-comment 3f2a9c1e 43',
    '# The comment contains a password',
    'cg requests delete-comment 3f2a9c1e 43 --erase --yes',
  ])
    .argument('<id>', 'Change request ID or a unique prefix')
    .argument('<comment>', 'Comment number, as shown by cg requests show', parsePositiveInteger)
    .option('--erase', 'Also purge it from the Raft log. Requires a system administrator')
    .option('--yes', 'Confirm the deletion')
    .action(
      withContext(async ({ api, out }, id: string, commentId: number, { erase, yes }: DeleteOptions) => {
        const request = await findRequest(api, id);
        const name = `comment ${commentId} of ${shortId(request)}`;
        if (!yes) await requireConfirmation('Delete permanently?', [`This would permanently delete ${name}.`]);
        await api.change('DELETE', `${commentsPath(request)}/${commentId}`, undefined, { erase: erase && 'true' });
        out.message(`${erase ? 'Erased' : 'Deleted'} ${name}.`);
      }),
    );

import { addComment } from '../../apps/server/src/changes/change-requests/comments/commands/add-comment.command';
import { deleteComment } from '../../apps/server/src/changes/change-requests/comments/commands/delete-comment.command';
import { type GoldenStep, step } from './golden-step';

const scope = { requestId: 'east-and-west', projectIds: ['east'] };
const deletion = { ...scope, commentIndex: 1, authorId: 'root', erase: false };

export const commentSteps: readonly GoldenStep[] = [
  step('comment', addComment, { ...scope, text: 'Why both?' }, 'root'),
  step('comment-unseen', addComment, { ...scope, text: 'Why not?' }, 'fay'),
  step('comment-delete-unseen', deleteComment, deletion, 'fay'),
  step('comment-delete', deleteComment, deletion, 'root'),
  step('comment-erase', deleteComment, { ...deletion, erase: true }, 'root'),
];

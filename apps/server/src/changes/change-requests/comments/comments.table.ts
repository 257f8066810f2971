import { defineHistory } from '../../../storage/consensus/state/table-definition';
import { CommentEntity, CommentRemovalEntity } from './comment.entity';

export const comments = defineHistory<CommentEntity>({
  name: 'request_comments',
  entity: CommentEntity,
  key: ['index'],
});

export const commentRemovals = defineHistory<CommentRemovalEntity>({
  name: 'comment_removals',
  entity: CommentRemovalEntity,
  key: ['index'],
  redactionOf: ({ commentIndex }) => ({
    text: 'UPDATE request_comments SET text = NULL WHERE index = $1::bigint',
    values: [String(commentIndex)],
  }),
});

import { defineEvent } from '../../../storage/consensus/domain-event';

export const commentDeleted = defineEvent('comment.deleted')<{
  readonly commentIndex: number;
  readonly erase: boolean;
}>();

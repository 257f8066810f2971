import { defineTable } from '../state/table-definition';
import { DeletionEntity } from './deletion.entity';

/** Soft deletions. While a row is listed here, the state hides it and everything that would cascade from it. */
export const deletions = defineTable<DeletionEntity>()({
  name: 'deletions',
  entity: DeletionEntity,
  originalColumns: ['id', 'kind', 'name', 'withId', 'deletedAt', 'deletedBy', 'restorableUntil', 'modIndex'],
  key: ['id'],
});

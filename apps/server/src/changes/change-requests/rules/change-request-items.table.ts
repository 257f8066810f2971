import { defineHistory } from '../../../storage/consensus/state/table-definition';
import { RequestItemEntity } from '../../../content/pending-changes/request-item.entity';

export const changeRequestItems = defineHistory<RequestItemEntity>({
  name: 'request_items',
  entity: RequestItemEntity,
  key: ['index', 'place'],
});

import { defineHistory } from '../../../storage/consensus/state/table-definition';
import { RequestItemEntity } from '../../../content/write-gate/tables/request-item.entity';

export const changeRequestItems = defineHistory<RequestItemEntity>({
  name: 'request_items',
  entity: RequestItemEntity,
  key: ['index', 'place'],
});

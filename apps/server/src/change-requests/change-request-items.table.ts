import { defineHistory } from '../consensus/state/table-definition';
import { RequestItemEntity } from './core/request-item.entity';

export const changeRequestItems = defineHistory<RequestItemEntity>({
  name: 'request_items',
  entity: RequestItemEntity,
  key: ['index', 'place'],
});

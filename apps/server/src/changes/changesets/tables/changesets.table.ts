import { defineHistory } from '../../../storage/consensus/state/table-definition';
import { ChangesetItemEntity } from './changeset-item.entity';
import { ChangesetEntity } from './changeset.entity';
import { RejectedChangesetEntity } from './rejected-changeset.entity';

export const changesets = defineHistory<ChangesetEntity>({
  name: 'changesets',
  entity: ChangesetEntity,
  key: ['index'],
});

export const changesetItems = defineHistory<ChangesetItemEntity>({
  name: 'changeset_items',
  entity: ChangesetItemEntity,
  key: ['index', 'place'],
});

export const rejectedChangesets = defineHistory<RejectedChangesetEntity>({
  name: 'refused_changesets',
  entity: RejectedChangesetEntity,
  key: ['index', 'projectId'],
});

import {
  defineHistory,
  defineTable,
  deletedWith,
  type ReferenceDefinition,
  stamps,
} from '../../../storage/consensus/state/table-definition';
import { deletedWithProject, projects } from '../../../access/projects/projects.table';
import type { SchemaEntity } from '../../schemas/schema.entity';
import { schemas } from '../../schemas/schemas.table';
import { ConfigBaseEntity } from './config-base.entity';
import { ConfigRevisionEntity } from './config-revision.entity';
import { ConfigShareEntity, ShareRecordEntity } from './config-share.entity';
import { ConfigTombstoneEntity } from './config-tombstone.entity';
import { ConfigEntity } from './config.entity';
import { RemovedVersionsEntity } from './removed-versions.entity';

export const configs = defineTable<ConfigEntity>()({
  name: 'configs',
  entity: ConfigEntity,
  originalColumns: ['projectId', 'key', 'schemaId', 'schemaVersion', 'version', 'content', ...stamps],
  key: ['projectId', 'key'],
  indexes: { byProject: ['projectId'], bySchema: ['schemaId'] },
  budgeted: { contentColumn: 'content' },
});

export const configTombstones = defineTable<ConfigTombstoneEntity>()({
  name: 'config_tombstones',
  entity: ConfigTombstoneEntity,
  originalColumns: ['projectId', 'key', 'lastVersion', 'modIndex'],
  key: ['projectId', 'key'],
  indexes: { byProject: ['projectId'] },
});

export const configBases = defineTable<ConfigBaseEntity>()({
  name: 'config_bases',
  entity: ConfigBaseEntity,
  originalColumns: ['projectId', 'key', 'baseVersion', 'modIndex'],
  key: ['projectId', 'key'],
  indexes: { byProject: ['projectId'] },
});

export const removedVersions = defineTable<RemovedVersionsEntity>()({
  name: 'removed_versions',
  entity: RemovedVersionsEntity,
  originalColumns: ['projectId', 'key', 'ranges', 'modIndex'],
  key: ['projectId', 'key'],
  indexes: { byProject: ['projectId'] },
});

export const configRevisions = defineHistory<ConfigRevisionEntity>({
  name: 'config_revisions',
  entity: ConfigRevisionEntity,
  key: ['projectId', 'key', 'version'],
});

export const configShares = defineTable<ConfigShareEntity>()({
  name: 'config_shares',
  entity: ConfigShareEntity,
  originalColumns: ['projectId', 'key', 'consumerId', 'createdAt', 'createdBy', 'modIndex'],
  key: ['projectId', 'key', 'consumerId'],
  indexes: { byProject: ['projectId'], byConfig: ['projectId', 'key'], byConsumer: ['consumerId'] },
});

export const shareRecords = defineHistory<ShareRecordEntity>({
  name: 'share_records',
  entity: ShareRecordEntity,
  key: ['projectId', 'index'],
});

export const configProjectRef = deletedWithProject(configs);

export const configSchemaRef: ReferenceDefinition<ConfigEntity, SchemaEntity> = {
  from: configs,
  index: 'bySchema',
  to: schemas,
  onDelete: 'restrict',
};

export const tombstoneProjectRef = deletedWithProject(configTombstones);

export const configBaseProjectRef = deletedWithProject(configBases);

export const removedVersionsProjectRef = deletedWithProject(removedVersions);

export const shareOwnerRef = deletedWithProject(configShares);

export const shareConsumerRef = deletedWith(projects, 'byConsumer')(configShares);

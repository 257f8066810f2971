import {
  defineTable,
  deletedWith,
  type ReferenceDefinition,
  stamps,
} from '../../storage/consensus/state/table-definition';
import { groupRoles, roles } from '../roles/roles.table';
import { teamRoles } from '../roles/teams.table';
import { ApiKeyTrackingEntity } from './api-key-tracking.entity';
import { ApiKeyUseEntity } from './api-key-use.entity';
import { ApiKeyEntity } from './api-key.entity';
import { DelegationEntity } from './delegation.entity';
import { EnvironmentEntity } from './environment.entity';
import { NamedApiKeyEntity } from './named-api-key.entity';
import { ProjectEntity } from './project.entity';
import { ProtectionEntity } from './protection.entity';

export const projects = defineTable<ProjectEntity>()({
  name: 'projects',
  entity: ProjectEntity,
  originalColumns: ['id', 'name', 'description', 'apiKeyHint', ...stamps],
  key: ['id'],
  unique: { name: ['name'] },
  isRestorable: true,
});

export const deletedWithProject = deletedWith(projects, 'byProject');

export const apiKeys = defineTable<ApiKeyEntity>()({
  name: 'api_keys',
  entity: ApiKeyEntity,
  originalColumns: ['hash', 'projectId', 'hint', 'expiresAt', 'createdAt', 'modIndex'],
  key: ['hash'],
  indexes: { byProject: ['projectId'] },
});

export const namedApiKeys = defineTable<NamedApiKeyEntity>()({
  name: 'named_api_keys',
  entity: NamedApiKeyEntity,
  originalColumns: ['hash', 'projectId', 'name', 'configs', 'hint', 'modIndex'],
  key: ['hash'],
  unique: { name: ['projectId', 'name'] },
  indexes: { byProject: ['projectId'] },
});

export const apiKeyUses = defineTable<ApiKeyUseEntity>()({
  name: 'api_key_uses',
  entity: ApiKeyUseEntity,
  originalColumns: ['hash', 'projectId', 'lastUsedOn', 'modIndex'],
  key: ['hash'],
  indexes: { byProject: ['projectId'] },
});

export const apiKeyTracking = defineTable<ApiKeyTrackingEntity>()({
  name: 'api_key_tracking',
  entity: ApiKeyTrackingEntity,
  originalColumns: ['startedOn', 'modIndex'],
  key: ['startedOn'],
});

export const environments = defineTable<EnvironmentEntity>()({
  name: 'environments',
  entity: EnvironmentEntity,
  originalColumns: ['projectId', 'parentId', 'name', 'modIndex'],
  key: ['projectId'],
  unique: { name: ['parentId', 'name'] },
  indexes: { byProject: ['projectId'], byParent: ['parentId'] },
});

export const protections = defineTable<ProtectionEntity>()({
  name: 'protections',
  entity: ProtectionEntity,
  originalColumns: ['projectId', 'approvals', 'undoHours', 'emergency', ...stamps],
  key: ['projectId'],
  indexes: { byProject: ['projectId'] },
});

export const delegations = defineTable<DelegationEntity>()({
  name: 'delegations',
  entity: DelegationEntity,
  originalColumns: ['projectId', 'adminsCopyProject', 'editorsCreateConfigs', 'modIndex'],
  key: ['projectId'],
  indexes: { byProject: ['projectId'] },
});

export const delegationProjectRef = deletedWithProject(delegations);

export const apiKeyProjectRef = deletedWithProject(apiKeys);

export const namedApiKeyProjectRef = deletedWithProject(namedApiKeys);

export const apiKeyUseProjectRef = deletedWithProject(apiKeyUses);

export const protectionProjectRef = deletedWithProject(protections);

export const environmentProjectRef = deletedWithProject(environments);

export const environmentParentRef: ReferenceDefinition<EnvironmentEntity, ProjectEntity> = {
  from: environments,
  index: 'byParent',
  to: projects,
  onDelete: 'restrict',
};

export const groupRoleProjectRef = deletedWithProject(groupRoles);

export const teamRoleProjectRef = deletedWithProject(teamRoles);

/** Declared here because `roles/` must not depend on `projects/`. */
export const roleProjectRef = deletedWithProject(roles);

import type { Feature } from '../../storage/consensus/command.registry';
import { createApiKey } from './commands/create-api-key.command';
import { createProject } from './commands/create-project.command';
import { deleteProject } from './commands/delete-project.command';
import { hardDeleteProject } from './commands/hard-delete-project.command';
import { expireApiKeys } from './commands/expire-api-keys.command';
import { regenerateApiKey } from './commands/regenerate-api-key.command';
import { purgeProjectRows } from './commands/purge-project-rows.command';
import { recordApiKeyUse } from './commands/record-api-key-use.command';
import { removeProject } from './commands/remove-project.command';
import { restoreProject } from './commands/restore-project.command';
import { revokeApiKey } from './commands/revoke-api-key.command';
import { revokeGroupRole } from './commands/revoke-group-role.command';
import { revokeRoleEverywhere } from './commands/revoke-role-everywhere.command';
import { updateProject, updateProjectV2 } from './commands/update-project.command';
import { listKnownProjects } from './deleted-project.rules';
import { environmentsOf } from './environment.rules';
import { findProjectLabel } from './project.rules';
import { projectPermissions } from './projects.permissions';
import {
  apiKeyProjectRef,
  apiKeys,
  apiKeyTracking,
  apiKeyUseProjectRef,
  apiKeyUses,
  delegationProjectRef,
  delegations,
  environmentProjectRef,
  environments,
  groupRoleProjectRef,
  environmentParentRef,
  namedApiKeyProjectRef,
  namedApiKeys,
  projects,
  protectionProjectRef,
  protections,
  roleProjectRef,
  teamRoleProjectRef,
} from './projects.table';

export const projectsFeature: Feature = {
  tables: [projects, apiKeys, environments, protections, namedApiKeys, delegations, apiKeyUses, apiKeyTracking],
  commands: [
    createProject,
    updateProject,
    updateProjectV2,
    hardDeleteProject,
    deleteProject,
    restoreProject,
    purgeProjectRows,
    removeProject,
    regenerateApiKey,
    expireApiKeys,
    createApiKey,
    revokeApiKey,
    recordApiKeyUse,
    revokeRoleEverywhere,
    revokeGroupRole,
  ],
  references: [
    apiKeyProjectRef,
    roleProjectRef,
    environmentProjectRef,
    environmentParentRef,
    protectionProjectRef,
    groupRoleProjectRef,
    teamRoleProjectRef,
    namedApiKeyProjectRef,
    delegationProjectRef,
    apiKeyUseProjectRef,
  ],
  permissions: projectPermissions,
  subjects: {
    'api-key': (_state, name) => name,
    project: (state, projectId) => {
      const label = findProjectLabel(state, projectId);
      return label && (label.environment ?? label.projectName);
    },
  },
  listProjects: listKnownProjects,
  scopeOfProject: findProjectLabel,
  environmentIdsOf: (state, projectId) =>
    Array.from(environmentsOf(state, projectId), (environment) => environment.projectId),
  tags: { Projects: 'A project is a set of configs with its own API keys and roles.' },
  module: async () => (await import('./projects.module.js')).ProjectsModule,
};

import type { Feature } from '../consensus/command.registry';
import { createProject } from './commands/create-project.command';
import { deleteProject } from './commands/delete-project.command';
import { deleteProjectAtOnce } from './commands/delete-project-at-once.command';
import { expireApiKeys } from './commands/expire-api-keys.command';
import { regenerateApiKey } from './commands/regenerate-api-key.command';
import { removePartOfProject } from './commands/remove-part-of-project.command';
import { removeProject } from './commands/remove-project.command';
import { restoreProject } from './commands/restore-project.command';
import { revokeGroupRole } from './commands/revoke-group-role.command';
import { revokeRoleEverywhere } from './commands/revoke-role-everywhere.command';
import { updateProject } from './commands/update-project.command';
import { environmentsOf } from './environment.rules';
import { placeOfProject } from './project.rules';
import { projectPermissions } from './projects.permissions';
import {
  apiKeyOfProject,
  apiKeys,
  environmentOfProject,
  environments,
  groupRoleOfProject,
  parentOfEnvironment,
  projects,
  protectionOfProject,
  protections,
  roleOfProject,
} from './projects.table';

export const projectsFeature: Feature = {
  tables: [projects, apiKeys, environments, protections],
  commands: [
    ...[createProject, updateProject, deleteProjectAtOnce, deleteProject, restoreProject],
    ...[removePartOfProject, removeProject, regenerateApiKey, expireApiKeys, revokeRoleEverywhere, revokeGroupRole],
  ],
  references: [
    apiKeyOfProject,
    roleOfProject,
    environmentOfProject,
    parentOfEnvironment,
    protectionOfProject,
    groupRoleOfProject,
  ],
  permissions: projectPermissions,
  subjects: {
    project: (state, projectId) => {
      const place = placeOfProject(state, projectId);
      return place && (place.environment ?? place.projectName);
    },
  },
  placeOfProject,
  environmentIdsOf: (state, projectId) => Array.from(environmentsOf(state, projectId), (each) => each.projectId),
  tags: { Projects: 'A project is a set of configs with its own API key and roles.' },
  module: async () => (await import('./projects.module.js')).ProjectsModule,
};

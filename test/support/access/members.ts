import { authFeature } from '../../../apps/server/src/access/auth/auth.feature';
import type { Feature } from '../../../apps/server/src/storage/consensus/command.registry';
import { createProject } from '../../../apps/server/src/access/projects/commands/create-project.command';
import { projectsFeature } from '../../../apps/server/src/access/projects/projects.feature';
import { grantRole } from '../../../apps/server/src/access/roles/commands/grant-role.command';
import { rolesFeature } from '../../../apps/server/src/access/roles/roles.feature';
import { createFirstAdmin } from '../../../apps/server/src/access/users/commands/create-first-admin.command';
import { createUser } from '../../../apps/server/src/access/users/commands/create-user.command';
import { usersFeature } from '../../../apps/server/src/access/users/users.feature';
import { aMachine, type MachineWithLog } from '../storage/state-machine';

export const asRoot = { actor: 'root' };

/**
 * A state machine with the system administrator `root` and the users `adam`, `edith`, `vic` and `stan`, whose passwords
 * hash to `<id>-hash`.
 */
export function aMachineWithUsers(...extraFeatures: readonly Feature[]): MachineWithLog {
  const machine = aMachine(usersFeature, authFeature, rolesFeature, projectsFeature, ...extraFeatures);
  machine.run(createFirstAdmin, { userId: 'root', email: 'root@example.com', passwordHash: 'root-hash' });
  for (const userId of ['adam', 'edith', 'vic', 'stan']) {
    const user = { userId, email: `${userId}@example.com`, name: null, passwordHash: `${userId}-hash`, isAdmin: false };
    machine.run(createUser, user, asRoot);
  }
  return machine;
}

/**
 * Like `aMachineWithUsers`, plus the project `shop`, in which adam is admin, edith is editor, vic is viewer and stan
 * has no role.
 */
export function aMachineWithMembers(...extraFeatures: readonly Feature[]): MachineWithLog {
  const machine = aMachineWithUsers(...extraFeatures);
  aProject(machine, 'shop');
  machine.run(grantRole, { projectId: 'shop', userId: 'adam', role: 'admin' }, asRoot);
  machine.run(grantRole, { projectId: 'shop', userId: 'edith', role: 'editor' }, asRoot);
  machine.run(grantRole, { projectId: 'shop', userId: 'vic', role: 'viewer' }, asRoot);
  return machine;
}

export function aProject(machine: MachineWithLog, projectId: string, apiKeyHash = `${projectId}-key`): void {
  const project = { projectId, name: `project ${projectId}`, description: null, apiKeyHash, apiKeyHint: 'hint' };
  machine.run(createProject, project, asRoot);
}

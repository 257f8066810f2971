import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { addTeamMember } from '../../apps/server/src/access/teams/commands/add-team-member.command';
import { createTeam } from '../../apps/server/src/access/teams/commands/create-team.command';
import { deleteTeam } from '../../apps/server/src/access/teams/commands/delete-team.command';
import { removeTeamMember } from '../../apps/server/src/access/teams/commands/remove-team-member.command';
import { revokeTeamRole } from '../../apps/server/src/access/teams/commands/revoke-team-role.command';
import { setTeamRole } from '../../apps/server/src/access/teams/commands/set-team-role.command';
import { createErasableUser } from '../../apps/server/src/access/users/commands/create-user.command';
import { setProtectionV2 } from '../../apps/server/src/changes/change-requests/commands/set-protection.command';
import { createEnvironmentLike } from '../../apps/server/src/changes/environments/commands/create-environment-like.command';
import { createEnvironment } from '../../apps/server/src/changes/environments/commands/create-environment.command';
import { createProjectLike } from '../../apps/server/src/changes/environments/commands/create-project-like.command';
import { setDelegation } from '../../apps/server/src/content/delegation/commands/set-delegation.command';
import { setSafeguardsV2 } from '../../apps/server/src/safety/rollouts/commands/set-safeguards.command';
import { type GoldenStep, step } from './golden-step';

const projectId = 'blueprint';
const productionId = 'blueprint-production';
const teamId = 'payments-team';
const membership = { teamId, userId: 'tina' };
const tina = { userId: 'tina', email: 'tina@example.com', name: null, passwordHash: '-', isAdmin: false };
const keyOf = (id: string) => ({ apiKeyHash: `key of ${id}`, apiKeyHint: 'hint' });
const environment = (name: string) => {
  const environmentId = `${projectId}-${name}`;
  return { projectId, environmentId, name, description: null, ...keyOf(environmentId) };
};
const protection = { projectId: productionId, approvals: 1, undoHours: 0, emergency: 'admin' } as const;
const safeguards = {
  projectId: productionId,
  stages: JSON.stringify([{ percent: 100, seconds: 600 }]),
  checks: JSON.stringify([{ name: 'errors', query: 'errors', max: 1, min: null }]),
  sizeGuard: true,
  requireWork: true,
};
const copy = {
  projectId,
  name: 'invoices',
  description: null,
  copy: { id: 'invoices', ...keyOf('invoices') },
  environments: [{ sourceId: productionId, id: 'invoices-production', ...keyOf('invoices-production') }],
};
const role = { projectId, teamId, role: 'admin' } as const;

export const teamAndCopySteps: readonly GoldenStep[] = [
  step('team-user', createErasableUser, tina, 'root'),
  step('team-project', createProject, { projectId, name: projectId, description: null, ...keyOf(projectId) }, 'root'),
  step('team-create', createTeam, { teamId, name: 'payments' }, 'root'),
  step('team-name-taken', createTeam, { teamId: 'twin-team', name: 'payments' }, 'root'),
  step('team-add', addTeamMember, membership, 'root'),
  step('team-add-again', addTeamMember, membership, 'root'),
  step('team-add-nobody', addTeamMember, { teamId, userId: 'nobody' }, 'root'),
  step('team-role-grant', setTeamRole, { ...role, mode: 'grant' }, 'root'),
  step('team-role-exists', setTeamRole, { ...role, mode: 'grant' }, 'tina'),
  step('team-role-copied', createEnvironment, environment('production'), 'tina'),
  step('team-role-change', setTeamRole, { ...role, projectId: productionId, role: 'editor', mode: 'change' }, 'tina'),
  step('team-role-everywhere-forbidden', setTeamRole, { ...role, mode: 'everywhere' }, 'tina'),
  step('team-approver', setProtectionV2, { ...protection, approvers: [`team:${teamId}`] }, 'root'),
  step('like-safeguards', setSafeguardsV2, safeguards, 'root'),
  step('like-not-delegated', createProjectLike, copy, 'tina'),
  step('like-delegate', setDelegation, { projectId, adminsCopyProject: true, editorsCreateConfigs: true }, 'root'),
  step('like-missing-environment', createProjectLike, { ...copy, environments: [] }, 'tina'),
  step('like-project', createProjectLike, copy, 'tina'),
  step('like-base-project', createEnvironmentLike, { ...environment('eu'), sourceId: projectId }, 'tina'),
  step('like-environment', createEnvironmentLike, { ...environment('eu'), sourceId: productionId }, 'tina'),
  step('team-role-everywhere', setTeamRole, { ...role, mode: 'everywhere' }, 'root'),
  step('team-role-revoke', revokeTeamRole, { projectId, teamId }, 'tina'),
  step('team-role-revoke-again', revokeTeamRole, { projectId, teamId }, 'root'),
  step('team-remove-forbidden', removeTeamMember, membership, 'tina'),
  step('team-in-use', deleteTeam, { teamId }, 'root'),
  step('team-create-unused', createTeam, { teamId: 'unused-team', name: 'unused' }, 'root'),
  step('team-add-unused', addTeamMember, { ...membership, teamId: 'unused-team' }, 'root'),
  step('team-remove', removeTeamMember, { ...membership, teamId: 'unused-team' }, 'root'),
  step('team-delete', deleteTeam, { teamId: 'unused-team' }, 'root'),
];

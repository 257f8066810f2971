import 'reflect-metadata';
import { randomUUID } from 'node:crypto';
import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { grantRole } from '../../apps/server/src/access/roles/commands/grant-role.command';
import { projectRole } from '../../apps/server/src/access/roles/roles.permissions';
import { addTeamMember } from '../../apps/server/src/access/teams/commands/add-team-member.command';
import { createTeam } from '../../apps/server/src/access/teams/commands/create-team.command';
import { setTeamRole } from '../../apps/server/src/access/teams/commands/set-team-role.command';
import { teamsFeature } from '../../apps/server/src/access/teams/teams.feature';
import { createUser } from '../../apps/server/src/access/users/commands/create-user.command';
import { aMachineWithUsers, asRoot } from '../support/access/members';

export type RoleKind = 'direct' | 'team';

export interface CompanySize {
  readonly projectCount: number;
  readonly teamCount: number;
  /** Teams and projects are dealt out in turn: team n has user `n % userCount`, and project n has team `n % teamCount`. */
  readonly userCount: number;
}

const newIds = (length: number): readonly string[] => Array.from({ length }, () => randomUUID());

/**
 * Builds a state machine, and returns a function that checks the first user's role in each of their projects, as the
 * guard and `apply` do. The function returns the time per check in milliseconds.
 */
export function prepareRoleChecks(kind: RoleKind, { projectCount, teamCount, userCount }: CompanySize): () => number {
  const machine = aMachineWithUsers(teamsFeature);
  const [userIds, teamIds] = [newIds(userCount), newIds(teamCount)];
  for (const userId of userIds) {
    const user = { userId, email: `${userId}@example.com`, name: null, passwordHash: '-', isAdmin: false };
    machine.run(createUser, user, asRoot);
  }
  for (const [n, teamId] of kind === 'team' ? teamIds.entries() : []) {
    machine.run(createTeam, { teamId, name: teamId }, asRoot);
    machine.run(addTeamMember, { teamId, userId: userIds[n % userCount]! }, asRoot);
  }
  const ownProjectIds: string[] = [];
  for (const [n, projectId] of newIds(projectCount).entries()) {
    const project = { projectId, name: projectId, description: null, apiKeyHash: projectId, apiKeyHint: 'hint' };
    machine.run(createProject, project, asRoot);
    // A lookup in an empty table is free, so a company with teams has some direct roles too.
    machine.run(grantRole, { projectId, userId: 'adam', role: 'admin' }, asRoot);
    const team = n % teamCount;
    const role = { projectId, role: 'editor' } as const;
    if (kind === 'team') machine.run(setTeamRole, { ...role, teamId: teamIds[team]!, mode: 'grant' }, asRoot);
    else machine.run(grantRole, { ...role, userId: userIds[team % userCount]! }, asRoot);
    if (team % userCount === 0) ownProjectIds.push(projectId);
  }

  const { registry, state } = machine.machine;
  const [permission, caller] = [projectRole('editor'), { actorId: userIds[0]! }];
  return () => {
    const start = performance.now();
    for (const projectId of ownProjectIds) registry.checkPermission(state, permission, caller, { projectId });
    return (performance.now() - start) / ownProjectIds.length;
  };
}

import type { Caller } from '../../common/caller';
import { reject } from '../../common/problems/rejected';
import type { StateView } from '../../storage/consensus/state/state';
import { roleOf, visibleProjectIds } from '../roles/roles.permissions';
import type { TeamEntity } from '../roles/team.entity';
import { isTeamMember, requireTeam, teamIdsOf } from '../roles/team.rules';
import { teamRoles, teams } from '../roles/teams.table';
import { isAdministratorId } from '../users/administrator.rules';
import { requireActor } from '../users/users.permissions';

/** Returns the caller's teams, or all teams for a system administrator, in ID order. */
export function listedTeams(state: StateView, caller: Caller): readonly TeamEntity[] {
  const actor = requireActor(state, caller);
  if (actor.isAdmin) return [...state.of(teams).all()];
  return teamIdsOf(state, actor.id).map((teamId) => requireTeam(state, teamId));
}

/** Finds a visible team by its exact name. The admin of any project finds every team, in order to give it a role. */
export function findTeamByName(state: StateView, caller: Caller, name: string): TeamEntity | undefined {
  const { id: actorId } = requireActor(state, caller);
  const team = state.of(teams).find('name', name);
  if (!team || isVisibleTeam(state, caller, team.id) || isAdministratorId(state, actorId)) return team;
  for (const projectId of visibleProjectIds(state, caller) ?? [])
    if (roleOf(state, caller, projectId) === 'admin') return team;
  return undefined;
}

/** A team's members are visible to each other, and to the members of the projects in which the team has a role. */
function isVisibleTeam(state: StateView, caller: Caller, teamId: string): boolean {
  const actor = requireActor(state, caller);
  if (actor.isAdmin || isTeamMember(state, teamId, actor.id)) return true;
  for (const { projectId } of state.of(teamRoles).list('byTeam', [teamId]))
    if (roleOf(state, caller, projectId) !== null) return true;
  return false;
}

export const requireVisibleTeam = (state: StateView, caller: Caller, teamId: string): TeamEntity =>
  isVisibleTeam(state, caller, teamId) ? requireTeam(state, teamId) : reject('team-not-found');

import { reject } from '../../common/problems/rejected';
import type { StateView } from '../../storage/consensus/state/state';
import type { TeamEntity } from './team.entity';
import { teamMembers, teamRoles, teams } from './teams.table';

export type NamedTeam = Pick<TeamEntity, 'id' | 'name'>;

export const requireTeam = (state: StateView, teamId: string): TeamEntity =>
  state.of(teams).get(teamId) ?? reject('team-not-found');

export const isTeamMember = (state: StateView, teamId: string, userId: string): boolean =>
  state.of(teamMembers).get(teamId, userId) !== undefined;

export const teamIdsOf = (state: StateView, userId: string): readonly string[] =>
  Array.from(state.of(teamMembers).list('byUser', [userId]), ({ teamId }) => teamId);

/** Returns the teams sorted by name, and omits the IDs that no team has. */
export function nameTeams(state: StateView, teamIds: readonly string[]): readonly NamedTeam[] {
  const found = teamIds.flatMap((teamId) => state.of(teams).get(teamId) ?? []);
  return found.map(({ id, name }) => ({ id, name })).sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Returns the user's teams that have a role in the project, sorted by name. */
export function teamsWithRoleIn(state: StateView, projectId: string, userId: string): readonly NamedTeam[] {
  const teamIds = teamIdsOf(state, userId).filter((teamId) => state.of(teamRoles).get(projectId, teamId));
  return nameTeams(state, teamIds);
}

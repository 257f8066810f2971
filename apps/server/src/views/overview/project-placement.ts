import type { Caller } from '../../common/caller';
import type { StateView } from '../../storage/consensus/state/state';
import { roleNames } from '../../access/roles/role.rules';
import { roleOf } from '../../access/roles/roles.permissions';
import type { TeamRoleEntity } from '../../access/roles/team.entity';
import { type NamedTeam, nameTeams, teamIdsOf } from '../../access/roles/team.rules';
import { teamRoles } from '../../access/roles/teams.table';

/** The sections of the grouped overview, in order. */
export const sections = ['failing', 'team', 'own', 'other'] as const;
export type Section = (typeof sections)[number];

export interface Placement {
  readonly section: Section;
  readonly team?: NamedTeam;
}

/** Returns a function that says where a project belongs in the caller's grouped overview. */
export function placeProjectsFor(
  state: StateView,
  caller: Caller,
  isFailing: (projectId: string) => boolean,
): (projectId: string) => Placement {
  const seesTeams = !caller.token;
  const ownTeamIds = seesTeams && caller.actorId !== null ? teamIdsOf(state, caller.actorId) : [];
  const table = state.of(teamRoles);
  const placeByRole = (projectId: string): Placement => {
    const ownTeamRoles = ownTeamIds.flatMap((teamId) => table.get(projectId, teamId) ?? []);
    if (ownTeamRoles.length > 0) return { section: 'team', team: findLeadingTeam(state, ownTeamRoles) };
    const team = seesTeams ? findLeadingTeam(state, [...table.list('byProject', [projectId])]) : undefined;
    return { section: roleOf(state, caller, projectId) === null ? 'other' : 'own', team };
  };
  return (projectId) => {
    const placement = placeByRole(projectId);
    return isFailing(projectId) ? { ...placement, section: 'failing' } : placement;
  };
}

/** Returns the team with the highest role, and the first by name among equals. */
function findLeadingTeam(state: StateView, grants: readonly TeamRoleEntity[]): NamedTeam | undefined {
  const highestRole = roleNames.find((role) => grants.some((grant) => grant.role === role));
  const teamIds = grants.filter(({ role }) => role === highestRole).map(({ teamId }) => teamId);
  return nameTeams(state, teamIds)[0];
}

/** The sort key is part of a page's cursor, whose length is limited. */
const maxSortedTeamLength = 40;

/** Sorts by section, and then by team. Projects without a team come last. A tab sorts before every character of a name. */
export const toSortPrefix = ({ section, team }: Placement): string =>
  [sections.indexOf(section), team ? 0 : 1, team?.name.slice(0, maxSortedTeamLength) ?? '', ''].join('\t');

import { Inject, Injectable } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import { namedPage } from '../../common/http/pagination/named-page';
import type { Page } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { environmentOf } from '../projects/environment.rules';
import { projectNamesOf, qualifiedNameOf } from '../projects/project.rules';
import { roleOf } from '../roles/roles.permissions';
import type { TeamEntity } from '../roles/team.entity';
import { nameTeams, requireTeam, teamIdsOf } from '../roles/team.rules';
import { teamMembers, teamRoles } from '../roles/teams.table';
import { requireUser } from '../users/user.rules';
import { requireActor } from '../users/users.permissions';
import { createTeam } from './commands/create-team.command';
import { findTeamByName, listedTeams, requireVisibleTeam } from './team-visibility.rules';
import type { CreateTeamDto, ListTeamsQuery, TeamDetailDto, TeamDto, TeamWithRolesDto } from './teams.dto';

@Injectable()
export class TeamsService {
  constructor(
    private readonly consensus: ConsensusService,
    @Inject(SETTINGS) private readonly settings: Settings,
  ) {}

  list(query: ListTeamsQuery, context: RequestContext): Page<TeamDto> {
    const teams = this.#findTeams(query.name, context);
    return namedPage<TeamEntity, TeamDto>(query, this.settings.maxResponseBytes, {
      rowsAfter: (after = '') => teams.filter(({ id }) => id > after),
      nameOf: ({ name }) => name,
      searchableTexts: ({ name }) => [name],
      present: (team) => this.#toDto(team),
    });
  }

  get(teamId: string, context: RequestContext): TeamDetailDto {
    const { state } = this.consensus;
    const team = requireVisibleTeam(state, context, teamId);
    const members = Array.from(state.of(teamMembers).list('byTeam', [teamId]), ({ userId }) => ({
      userId,
      email: requireUser(state, userId).email,
    }));
    return { ...this.#withRoles(team, context), members: members.sort((a, b) => (a.email < b.email ? -1 : 1)) };
  }

  listOfUser(userId: string, context: RequestContext): Page<TeamWithRolesDto> {
    const { state } = this.consensus;
    requireUser(state, userId);
    const teams = nameTeams(state, teamIdsOf(state, userId));
    return { items: teams.map(({ id }) => this.#withRoles(requireTeam(state, id), context)), nextCursor: null };
  }

  async create({ name }: CreateTeamDto, context: RequestContext): Promise<TeamDto> {
    const { result } = await this.consensus.execute(createTeam, { teamId: randomUUID(), name: name.trim() }, context);
    return { ...result, memberCount: 0 };
  }

  #findTeams(name: string | undefined, context: RequestContext): readonly TeamEntity[] {
    const { state } = this.consensus;
    if (name === undefined) return listedTeams(state, context);
    const team = findTeamByName(state, context, name.trim());
    return team ? [team] : [];
  }

  #toDto(team: TeamEntity): TeamDto {
    return { ...team, memberCount: [...this.consensus.state.of(teamMembers).list('byTeam', [team.id])].length };
  }

  #withRoles(team: TeamEntity, context: RequestContext): TeamWithRolesDto {
    const { state } = this.consensus;
    const { isAdmin } = requireActor(state, context);
    const roles = [...state.of(teamRoles).list('byTeam', [team.id])]
      .filter(({ projectId }) => isAdmin || roleOf(state, context, projectId) !== null)
      .sort((a, b) => (qualifiedNameOf(state, a.projectId) < qualifiedNameOf(state, b.projectId) ? -1 : 1))
      .map(({ projectId, role }) => ({
        ...projectNamesOf(state, projectId),
        parentId: environmentOf(state, projectId)?.parentId,
        role,
      }));
    return { ...this.#toDto(team), roles };
  }
}

import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { stampCreation } from '../../../storage/consensus/stamp';
import type { TeamEntity } from '../../roles/team.entity';
import { teamSupport } from '../../roles/team.rules';
import { teams } from '../../roles/teams.table';
import { systemAdmin } from '../../users/users.permissions';

export interface CreateTeam {
  readonly teamId: string;
  readonly name: string;
}

export const createTeam = defineCommand<CreateTeam, TeamEntity>({
  type: 'team.create',
  version: 1,
  ...teamSupport,
  requires: systemAdmin,
  apply(state, { teamId, name }, context) {
    if (state.of(teams).find('name', name)) reject('name-taken', 'Another team has this name.');
    return state.of(teams).put({ id: teamId, name, ...stampCreation(context) });
  },
  audit: ({ teamId, name }) => ({ subject: { type: 'team', id: teamId }, summary: `create team ${name}` }),
});

import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { stampCreation } from '../../../storage/consensus/stamp';
import type { TeamEntity } from '../../roles/team.entity';
import { teams } from '../../roles/teams.table';
import { systemAdmin } from '../../users/users.permissions';

export interface CreateTeam {
  readonly teamId: string;
  readonly name: string;
}

const foldCase = (name: string): string => name.normalize().toUpperCase().toLowerCase();

export const createTeam = defineCommand<CreateTeam, TeamEntity>({
  type: 'team.create',
  version: 1,
  since: 8,
  requires: systemAdmin,
  admit(state, { name }) {
    // `apply` rejects an equal name, and so records the attempt in the audit log.
    if (state.of(teams).find('name', name)) return;
    for (const team of state.of(teams).all())
      if (foldCase(team.name) === foldCase(name))
        reject('name-taken', `The team ${team.name} has this name in another case. Use that team, or another name.`);
  },
  apply(state, { teamId, name }, context) {
    if (state.of(teams).find('name', name)) reject('name-taken', 'Another team has this name.');
    return state.of(teams).put({ id: teamId, name, ...stampCreation(context) });
  },
  audit: ({ teamId, name }) => ({ subject: { type: 'team', id: teamId }, summary: `create team ${name}` }),
});

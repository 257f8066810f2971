import { unique } from '../../support/node/remote-world';
import type { MatrixFixture } from './actors';
import { type Call, type Row, row } from './row';
import * as may from './rules';

async function aTeam({ world }: MatrixFixture): Promise<string> {
  const { body } = await world
    .asAdmin('post', '/v1/teams')
    .send({ name: unique('team') })
    .expect(201);
  return body.id;
}

/** The team has no members, so that it changes no caller's role. */
async function aTeamWithRole(fixture: MatrixFixture): Promise<string> {
  const { world, project } = fixture;
  const teamId = await aTeam(fixture);
  await world.asAdmin('post', `/v1/projects/${project.id}/team-roles`).send({ teamId, role: 'viewer' }).expect(201);
  return teamId;
}

const onNewTeam = async (fixture: MatrixFixture): Promise<Call> => ({ parameters: { teamId: await aTeam(fixture) } });

export const teamRows: Readonly<Record<string, Row>> = {
  listTeams: row(may.allowManageTokens(may.anyUser)),
  createTeam: row(may.systemAdmin, () => ({ body: { name: unique('team') } })),
  getTeam: row(may.membersOfTeamProject, async (fixture) => ({ parameters: { teamId: await aTeamWithRole(fixture) } })),
  deleteTeam: row(may.systemAdmin, onNewTeam),
  addTeamMember: row(may.systemAdmin, onNewTeam),
  removeTeamMember: row(may.systemAdmin, onNewTeam),
  listTeamsOfUser: row(may.targetUserOrAdmin),
  listTeamRoles: row(may.allowManageTokens(may.members)),
  grantTeamRole: row(may.projectManagers, async (fixture) => ({
    body: { teamId: await aTeam(fixture), role: 'viewer' },
  })),
  changeTeamRole: row(may.projectManagers, async (fixture) => ({
    query: `?teamId=${await aTeamWithRole(fixture)}`,
    body: { role: 'editor' },
  })),
  revokeTeamRole: row(may.projectManagers, async (fixture) => ({ query: `?teamId=${await aTeamWithRole(fixture)}` })),
};

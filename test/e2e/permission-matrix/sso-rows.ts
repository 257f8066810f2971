import { randomBytes } from 'node:crypto';
import { unique } from '../../support/node/remote-world';
import type { MatrixFixture } from './actors';
import { type Row, row } from './row';
import * as may from './rules';

/** Creates a group that has a role in the project. */
async function aGroup({ world, project }: MatrixFixture): Promise<string> {
  const group = unique('group');
  await world.asAdmin('post', `/v1/projects/${project.id}/group-roles`).send({ group, role: 'viewer' }).expect(201);
  return group;
}

export const ssoRows: Readonly<Record<string, Row>> = {
  listGroupRoles: row(may.allowManageTokens(may.members)),
  grantGroupRole: row(may.projectManagers, () => ({ body: { group: unique('group'), role: 'viewer' } })),
  changeGroupRole: row(may.projectManagers, async (fixture) => ({
    query: `?group=${await aGroup(fixture)}`,
    body: { role: 'editor' },
  })),
  revokeGroupRole: row(may.projectManagers, async (fixture) => ({ query: `?group=${await aGroup(fixture)}` }), 204),
  getPeople: row(may.anyUser, ({ viewer }) => ({ query: `?ids=${viewer.userId}` })),
  // Forbidden for API tokens, because the resulting session would have more permissions than the token.
  grantLogin: row(may.anyUser, () => ({ body: { code: aCode(), machine: 'laptop' } })),
  takeLogin: row(may.anybody, () => ({ body: {} }), 400),
};

const aCode = (): string => randomBytes(8).toString('hex').slice(0, 15);

import type { TestProject } from '../../support/node/remote-world';
import type { MatrixFixture } from './actors';
import { type Call, row, type Row } from './row';
import * as may from './rules';

/** Shares a new config between the fixture's project and another one, in which only the system admin has a role. */
async function aShare(
  { world, project, schema }: MatrixFixture,
  side: 'owner' | 'consumer',
): Promise<{ readonly key: string; readonly other: TestProject }> {
  const other = await world.aProject();
  // Another row gives the fixture's project a size guard, and an owner needs the safeguards of its consumers.
  if (side === 'consumer')
    await world.asAdmin('put', `/v1/projects/${other.id}/safeguards`).send({ sizeGuard: true }).expect(200);
  const [owner, consumer] = side === 'owner' ? [project, other] : [other, project];
  const { key } = await world.aConfig(owner, schema);
  await world.asAdmin('put', `/v1/projects/${owner.id}/shares/${key}/${consumer.id}`).expect(200);
  return { key, other };
}

async function anOwnShare(fixture: MatrixFixture): Promise<Call> {
  const { key, other } = await aShare(fixture, 'owner');
  return { parameters: { key, consumerId: other.id } };
}

async function aLink(fixture: MatrixFixture): Promise<Call> {
  const { key, other } = await aShare(fixture, 'consumer');
  const path = `/v1/projects/${fixture.project.id}/links/${key}`;
  await fixture.world.asAdmin('put', path).send({ sourceProjectId: other.id }).expect(200);
  return { parameters: { key }, query: '?confirm=true' };
}

export const shareRows: Readonly<Record<string, Row>> = {
  listShares: row(may.allowApiTokens(may.members)),
  listLinks: row(may.allowApiTokens(may.members)),
  shareConfig: row(may.projectAdmins, anOwnShare),
  unshareConfig: row(may.projectAdmins, anOwnShare, 204),
  linkConfig: row(may.projectAdmins, async (fixture) => {
    const { key, other } = await aShare(fixture, 'consumer');
    return { parameters: { key }, body: { sourceProjectId: other.id } };
  }),
  unlinkConfig: row(may.projectAdmins, aLink, 204),
  'unlinkConfig and keep': row(
    may.projectAdmins,
    async (fixture) => ({ ...(await aLink(fixture)), query: '?keep=true' }),
    204,
  ),
};

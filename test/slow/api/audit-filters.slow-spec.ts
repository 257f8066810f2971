import { Changesets, update } from '../../support/changes/changesets';
import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import { type Session, type TestSchema, unique, type World } from '../../support/node/world';

interface AuditRecord {
  readonly index: number;
  readonly at: string;
  readonly command: string;
  readonly outcome: string;
}

let world: World;
let schema: TestSchema;
let changesets: Changesets;
beforeAll(async () => {
  world = await sharedWorld();
  schema = await world.aSchema();
  changesets = new Changesets(world, schema);
});

/** Reads all matching records, two per page. */
async function recordsOf(session: Pick<Session, 'accessToken'>, filter: string): Promise<readonly AuditRecord[]> {
  const records: AuditRecord[] = [];
  for (let cursor = ''; ;) {
    const { body } = await world.as(session, 'get', `/v1/audit?limit=2&${filter}${cursor}`).expect(200);
    records.push(...body.items);
    if (body.nextCursor === null) return records;
    cursor = `&cursor=${body.nextCursor}`;
  }
}

const outcomesOf = (records: readonly AuditRecord[]): readonly string[] =>
  records.map(({ command, outcome }) => `${command.split('@', 1)[0]} ${outcome}`);

describe('the audit log filtered by user', () => {
  it('includes their sign-ins and sign-outs, also within a category', async () => {
    const project = await world.aProject();
    const lead = await world.aMember(project, 'admin');
    await world.as(lead, 'put', `/v1/projects/${project.id}/protection`).send({ approvals: 1 }).expect(200);
    await world.as(lead, 'post', '/v1/auth/logout').send({ refreshToken: lead.refreshToken }).expect(204);
    const outcomesIn = async (filter: string) =>
      outcomesOf(await recordsOf(world.admin, `actorId=${lead.email}${filter}`));

    expect(await outcomesIn('')).toEqual(['session.end applied', 'protection.set applied', 'session.begin applied']);
    expect(await outcomesIn('&category=session')).toEqual(['session.end applied', 'session.begin applied']);
    expect(await outcomesIn('&category=protection')).toEqual(['protection.set applied']);
  });
});

describe('the audit log filtered by config', () => {
  it('includes direct, changeset and rejected changes, but not those of similarly named configs', async () => {
    const [shop, other] = [await world.aProject(), await world.aProject()];
    const lead = await world.aMember(shop, 'admin');
    const key = unique('checkout');
    const path = `/v1/projects/${shop.id}/configs/${key}`;
    const put = (expectedVersion: number) =>
      world.as(lead, 'put', path).send({ content: { port: 1 }, expectedVersion });
    await world.aConfig(shop, schema, key);
    await world.aConfig(other, schema, key);
    await world.aConfig(shop, schema, `${key}.more`);
    await put(1).expect(200);
    expectProblem(await put(1), 409, 'version-conflict');
    await changesets.post([update(shop, `${key}.more`, 2), update(shop, key, 2, 2)]).expect(201);
    await world.asAdmin('delete', path).expect(204);
    await world.aConfig(shop, schema, key);

    const configFilter = `projectId=${shop.id}&configKey=${key}`;
    const all = await recordsOf(lead, configFilter);
    expect(outcomesOf(all)).toEqual([
      'config.create applied',
      'config.delete applied',
      'changeset.apply applied',
      'config.update rejected',
      'config.update applied',
      'config.create applied',
    ]);
    expect(outcomesOf(await recordsOf(lead, `${configFilter}&actorId=${lead.email}`))).toEqual([
      'config.update rejected',
      'config.update applied',
    ]);
    expect(outcomesOf(await recordsOf(lead, `${configFilter}&command=changeset`))).toEqual(['changeset.apply applied']);
    const [, deletion, changeset] = all;
    const during = await recordsOf(lead, `${configFilter}&since=${changeset?.at}&until=${deletion?.at}`);
    expect(during).toEqual(all.filter(({ at }) => at >= (changeset?.at ?? '') && at <= (deletion?.at ?? '')));
    expect(during).toEqual(expect.arrayContaining([deletion, changeset]));

    await world.asAdmin('delete', `/v1/projects/${shop.id}`).expect(204);
    const afterDeletion = await recordsOf(world.admin, configFilter);
    expect(afterDeletion.map(({ index }) => index)).toEqual(all.map(({ index }) => index));
  });
});

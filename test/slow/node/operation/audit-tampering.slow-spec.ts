import { ConsensusService } from '../../../../apps/server/src/storage/consensus/consensus.service';
import { Changesets } from '../../../support/changes/changesets';
import { CommandLine, like } from '../../../support/cli/command-line';
import { queryOnce } from '../../../support/postgres/postgres-directory';
import { aWorld, unique, type World } from '../../../support/node/world';

let world: World;
beforeAll(async () => {
  world = await aWorld();
  for (let project = 0; project < 5; project++) await world.aProject();
  await world
    .asAdmin('post', '/v1/users')
    .send({ email: `${unique('secret')}@example.com`, password: 'never in the audit' });
  await verify();
});
afterAll(() => world.close());

const verify = async () => (await world.asAdmin('get', '/v1/audit/verify').expect(200)).body;
const sql = (text: string) => queryOnce(world.databaseUrl, text);

/** Runs SQL that tampers with the records, verifies the chain, and restores them. */
async function verifyTampered(text: string, check = verify): Promise<Awaited<ReturnType<typeof verify>>> {
  await sql('CREATE TABLE kept AS SELECT * FROM audit_records');
  try {
    await sql(text);
    return await check();
  } finally {
    await sql('DELETE FROM audit_records; INSERT INTO audit_records SELECT * FROM kept; DROP TABLE kept');
  }
}

/** Picks a record of a user's action, so that it has an actor to change. */
const userActionIndex = async (): Promise<number> => {
  const [record] = await sql(
    'SELECT index FROM audit_records WHERE actor_id IS NOT NULL ORDER BY index OFFSET 2 LIMIT 1',
  );
  return Number(record?.['index']);
};
const lastIndex = (): number => world.app.get(ConsensusService).auditHead.index;

describe('audit log verification', () => {
  it.each([
    ['its summary', "summary = 'nothing happened'"],
    ['its actor', 'actor_id = NULL'],
    ['its outcome', "outcome = 'rejected', code = 'forbidden'"],
    ['its time', "at = '2020-01-01T00:00:00Z'"],
  ])('detects a change to a record: %s', async (_what, change) => {
    const index = await userActionIndex();
    const result = await verifyTampered(`UPDATE audit_records SET ${change} WHERE index = ${index}`);
    expect(result).toMatchObject({ valid: false, firstBroken: { index, reason: expect.stringContaining('modified') } });
  });

  it('makes cg audit verify name the broken record and exit with 1', async () => {
    const shell = CommandLine.in(world);
    const index = await userActionIndex();
    const check = () => shell.cg('audit', 'verify');
    expect(await check()).toMatchObject({ code: 0, out: like(/is intact/) });
    const result = await verifyTampered(`UPDATE audit_records SET summary = '' WHERE index = ${index}`, check);
    shell.remove();
    expect(result).toMatchObject({ code: 1, out: like(new RegExp(`broken at index ${index}: .*modified`)) });
  });

  it('detects changed, removed and inserted changeset rows', async () => {
    const changesets = new Changesets(world, await world.aSchema());
    const project = await world.aProject();
    const items = ['a', 'b'].map((key) => changesets.create(project, key));
    const { index } = (await changesets.post(items).expect(201)).body;
    expect(await verify()).toMatchObject({ valid: true });
    const other = await userActionIndex();
    await changesets.proposeConflicting(project);
    const rejectedIndex = lastIndex();
    const firstItem = `index = ${index} AND place = 0`;
    for (const [text, undo, broken] of [
      [
        `UPDATE changeset_items SET project_id = 'x' WHERE ${firstItem}`,
        `UPDATE changeset_items SET project_id = '${project.id}' WHERE ${firstItem}`,
        index,
      ],
      [
        `UPDATE changesets SET title = 'x' WHERE index = ${index}`,
        `UPDATE changesets SET title = 'Move the port' WHERE index = ${index}`,
        index,
      ],
      [
        `INSERT INTO changeset_items VALUES (${other}, 0, '${project.id}', 'k', 'delete', 1, 1)`,
        `DELETE FROM changeset_items WHERE index = ${other}`,
        other,
      ],
      [
        `DELETE FROM refused_changesets WHERE index = ${rejectedIndex}`,
        `INSERT INTO refused_changesets VALUES (${rejectedIndex}, '${project.id}')`,
        rejectedIndex,
      ],
      [
        `INSERT INTO refused_changesets VALUES (${index}, '${project.id}')`,
        `DELETE FROM refused_changesets WHERE index = ${index}`,
        index,
      ],
    ] as const) {
      await sql(text);
      expect(await verify()).toMatchObject({ valid: false, firstBroken: { index: broken } });
      await sql(undo);
    }
  });

  it('passes again afterwards, and the log contains no secrets', async () => {
    expect(await verify()).toMatchObject({ valid: true });
    const rows = JSON.stringify(await sql('SELECT * FROM audit_records'));
    expect(rows).not.toMatch(/never in the audit|\$2[aby]\$|cfg_/);
  });
});

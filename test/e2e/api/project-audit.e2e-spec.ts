import { sharedWorld } from '../../support/runner/shared-node';
import type { Session, TestProject, TestSchema, World } from '../../support/node/world';

interface Location {
  readonly projectId: string;
  readonly projectName: string | null;
  readonly environment: string | null;
}
interface AuditRecord {
  readonly command: string;
  readonly subject: { readonly places: readonly Location[] };
}

describe('the audit log of a project', () => {
  let world: World;
  let anySchema: TestSchema;
  let project: TestProject;
  let staging: TestProject;
  let live: TestProject;

  beforeAll(async () => {
    world = await sharedWorld();
    anySchema = await world.aSchema({});
  });
  beforeEach(async () => {
    project = await world.aProject();
    const createEnvironment = async (name: string): Promise<TestProject> =>
      (await world.asAdmin('post', `/v1/projects/${project.id}/environments`).send({ name }).expect(201)).body;
    [staging, live] = [await createEnvironment('staging'), await createEnvironment('live')];
  });

  const auditLog = async (
    query = '',
    session: Pick<Session, 'accessToken'> = world.admin,
  ): Promise<readonly AuditRecord[]> =>
    (await world.as(session, 'get', `/v1/audit?projectId=${project.id}${query}`).expect(200)).body.items;
  const environmentsIn = (records: readonly AuditRecord[]): readonly string[] =>
    [
      ...new Set(records.flatMap(({ subject }) => subject.places.map(({ environment }) => environment ?? 'base'))),
    ].sort();

  it('includes environments on request and names the target and the configs of each promotion', async () => {
    await world.aConfig(project, anySchema, 'app', 1);
    await world.asAdmin('post', `/v1/projects/${live.id}/promotions`).send({}).expect(200);
    await world.aConfig(staging, anySchema, 'only', 1);
    expect(environmentsIn(await auditLog())).toEqual(['base']);
    const all = await auditLog('&include=environments');
    expect(environmentsIn(all)).toEqual(['base', 'live', 'staging']);
    const promotion = all.find(({ command }) => command.startsWith('changeset.apply'));
    expect(promotion?.subject.places).toEqual([
      { projectId: live.id, projectName: project.name, environment: 'live', configs: ['app'] },
    ]);
    expect(environmentsIn(await auditLog('&include=environments&configKey=only'))).toEqual(['staging']);
  });

  it('omits environments whose audit log the caller cannot read', async () => {
    // Granted after the environments were created, so it does not apply to them.
    const member = await world.aMember(project, 'admin');
    await world.aConfig(live, anySchema, 'only', 1);
    expect(environmentsIn(await auditLog('&include=environments', member))).toEqual(['base']);
  });

  it('accepts an unknown project ID as a filter, which released clients may send', async () => {
    for (const records of ['audit', 'changesets']) {
      const { body } = await world.asAdmin('get', `/v1/${records}?projectId=shop`).expect(200);
      expect(body.items).toEqual([]);
    }
  });
});

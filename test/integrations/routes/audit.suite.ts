import { sharedWorld } from '../../support/one-node';
import type { Session, TestProject, TestSchema, World } from '../../support/world';

interface Place {
  readonly projectId: string;
  readonly projectName: string | null;
  readonly environment: string | null;
}
interface Trail {
  readonly command: string;
  readonly subject: { readonly places: readonly Place[] };
}

describe('the audit log of a project', () => {
  let world: World;
  let anything: TestSchema;
  let project: TestProject;
  let staging: TestProject;
  let live: TestProject;

  beforeAll(async () => {
    world = await sharedWorld();
    anything = await world.aSchema({});
  });
  beforeEach(async () => {
    project = await world.aProject();
    const environment = async (name: string): Promise<TestProject> =>
      (await world.asAdmin('post', `/v1/projects/${project.id}/environments`).send({ name }).expect(201)).body;
    [staging, live] = [await environment('staging'), await environment('live')];
  });

  const trailOf = async (more = '', session: Pick<Session, 'accessToken'> = world.admin): Promise<readonly Trail[]> =>
    (await world.as(session, 'get', `/v1/audit?projectId=${project.id}${more}`).expect(200)).body.items;
  const environmentsIn = (trail: readonly Trail[]): readonly string[] =>
    [...new Set(trail.flatMap(({ subject }) => subject.places.map(({ environment }) => environment ?? 'base')))].sort();

  it('includes environments on request and names the target of each promotion', async () => {
    await world.aConfig(project, anything, 'app', 1);
    await world.asAdmin('post', `/v1/projects/${live.id}/promotions`).send({}).expect(200);
    await world.aConfig(staging, anything, 'only', 1);
    expect(environmentsIn(await trailOf())).toEqual(['base']);
    const all = await trailOf('&include=environments');
    expect(environmentsIn(all)).toEqual(['base', 'live', 'staging']);
    const promotion = all.find(({ command }) => command.startsWith('changeset.apply'));
    expect(promotion?.subject.places).toEqual([{ projectId: live.id, projectName: project.name, environment: 'live' }]);
    expect(environmentsIn(await trailOf('&include=environments&configKey=only'))).toEqual(['staging']);
  });

  it('omits environments whose audit log the caller cannot read', async () => {
    // Granted after the environments were created, so it does not apply to them.
    const member = await world.aMember(project, 'admin');
    await world.aConfig(live, anything, 'only', 1);
    expect(environmentsIn(await trailOf('&include=environments', member))).toEqual(['base']);
  });

  it('accepts an unknown project ID as a filter, which released clients may send', async () => {
    for (const trail of ['audit', 'changesets']) {
      const { body } = await world.asAdmin('get', `/v1/${trail}?projectId=shop`).expect(200);
      expect(body.items).toEqual([]);
    }
  });
});

import { sharedWorld } from '../../support/runner/shared-node';
import { type Session, type TestProject, unique, type World } from '../../support/node/world';

let world: World;
beforeAll(async () => void (world = await sharedWorld()));

describe('searching across projects', () => {
  it('pages through matches only in projects where the caller has a role', async () => {
    const word = unique('needle');
    const schema = await world.aSchema(true);
    const projects: TestProject[] = [];
    for (let count = 0; count < 3; count++) {
      const project = await world.aProject();
      await world.aConfig(project, schema, 'by-content', { host: word });
      await world.aConfig(project, schema, word, {});
      await world.aConfig(project, schema, 'other', {});
      projects.push(project);
    }
    const user = await world.aUser();
    const mine = projects.slice(0, 2).sort((a, b) => (a.id < b.id ? -1 : 1));
    for (const { id } of mine)
      await world.asAdmin('post', `/v1/projects/${id}/roles`).send({ userId: user.userId, role: 'viewer' }).expect(201);
    const expected = mine.flatMap(({ id }) => [`${id} by-content`, `${id} ${word}`]);
    expect(await find(user, word, 200)).toEqual(expected);
    expect(await find(user, word, 1)).toEqual(expected);
    expect(await find(world.admin, word.toUpperCase(), 2)).toHaveLength(6);
    expect(await find(user, `${word}&in=key`, 1)).toEqual(mine.map(({ id }) => `${id} ${word}`));
  });

  it('matches all words across keys, values and names, lists production first, and returns the matching values', async () => {
    const word = unique('host');
    const [schema, shop] = [await world.aSchema(true), await world.aProject()];
    const environments: TestProject[] = [];
    for (const name of ['a-test', 'live', 'production'])
      environments.push(
        (await world.asAdmin('post', `/v1/projects/${shop.id}/environments`).send({ name }).expect(201)).body,
      );
    for (const project of [shop, ...environments]) await world.aConfig(project, schema, 'app', { db: { host: word } });
    const items: { readonly projectId: string; readonly matches: unknown }[] = [];
    for (let cursor = ''; ;) {
      const path = `/v1/configs?q=app%20${word}%20${shop.name}&match=words&limit=1${cursor}`;
      const { body } = await world.asAdmin('get', path).expect(200);
      items.push(...body.items);
      if (body.nextCursor === null) break;
      cursor = `&cursor=${body.nextCursor}`;
    }
    const [test, live, production] = environments.map(({ id }) => id);
    expect(items.slice(0, 2).map(({ projectId }) => projectId)).toEqual([live, production].sort());
    expect(items.slice(2).map(({ projectId }) => projectId)).toEqual([shop.id, test].sort());
    for (const { matches } of items) expect(matches).toEqual([{ pointer: '/db/host', text: word }]);
    const { body } = await world.asAdmin('get', `/v1/configs?q=${word}%20live&match=words`).expect(200);
    expect(body.items).toMatchObject([{ projectId: live }]);
  });

  it('requires a query', async () => {
    const { body } = await world.asAdmin('get', '/v1/configs').expect(400);
    expect(body.errors).toMatchObject([{ parameter: 'q' }]);
  });
});

async function find(session: Session, word: string, limit: number): Promise<readonly string[]> {
  const found: string[] = [];
  for (let cursor = ''; ;) {
    const { body } = await world.as(session, 'get', `/v1/configs?q=${word}&limit=${limit}${cursor}`).expect(200);
    found.push(...body.items.map(({ projectId, key }: Record<string, string>) => `${projectId} ${key}`));
    if (body.nextCursor === null) return found;
    cursor = `&cursor=${body.nextCursor}`;
  }
}

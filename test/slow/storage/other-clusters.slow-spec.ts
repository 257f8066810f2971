import type { Response } from 'supertest';
import { takeBackup } from '../../support/node/backup-fixture';
import { EventStream } from '../../support/delivery/event-stream';
import { expectProblem } from '../../support/http/problem';
import type { RemoteWorld, Session } from '../../support/node/remote-world';
import { adminEmail, adminPassword, aWorld, type World } from '../../support/node/world';

/** One cluster's `app` config, with the credentials of its administrator and its clients. */
interface Target {
  readonly world: RemoteWorld;
  readonly admin: Pick<Session, 'accessToken'>;
  readonly projectId: string;
  readonly apiKey: string;
}

/** A client's record of the latest change that it read. */
interface ClientState {
  readonly index: string;
  readonly etags: readonly string[];
}

const configOf = ({ projectId }: Target): string => `/v1/projects/${projectId}/configs/app`;
const read = ({ world, apiKey }: Target, query = ''): ReturnType<RemoteWorld['http']> =>
  world.http('get', `/v1/read/${apiKey}/app${query}`);

async function change({ world, admin, ...target }: Target, content: unknown): Promise<Response> {
  const put = world.as(admin, 'put', configOf({ world, admin, ...target })).set('If-Match', '*');
  return put.send({ content }).expect(200);
}

/** Makes a fixed number of changes, so that two clusters with the same starting index would end at the same index. */
async function makeChanges(target: Target, name: string): Promise<ClientState> {
  for (let n = 1; n <= 5; n++) await change(target, { [name]: n });
  const [one, all] = [await read(target).expect(200), await target.world.http('get', `/v1/read/${target.apiKey}`)];
  return { index: one.headers['x-config-index'] ?? '', etags: [one, all].map(({ headers }) => headers['etag'] ?? '') };
}

interface Pair {
  readonly targets: readonly [Target, Target];
  close(): Promise<void>;
}

/** A read with another cluster's index waits until the request times out. */
const variables = { REQUEST_TIMEOUT: '10s' };

/** Two clusters restored from the same backup. */
async function restoredTwice(): Promise<Pair> {
  const worlds: World[] = [];
  const createWorld = async (): Promise<World> => {
    const world = await aWorld(variables);
    worlds.push(world);
    return world;
  };
  const source = await createWorld();
  const { id: projectId, apiKey, name } = await source.aProject();
  await source.aConfig({ id: projectId, apiKey, name }, await source.aSchema(true), 'app', 'at the backup');
  const backup = await takeBackup(source);
  const restored = async (): Promise<Target> => {
    const world = await createWorld();
    const restoreRequest = world.asAdmin('post', '/v1/cluster/restore').set('Content-Type', 'application/gzip');
    await restoreRequest.send(backup.bytes).expect(200);
    return { world, admin: await world.logIn(adminEmail, adminPassword), projectId, apiKey };
  };
  return {
    targets: [await restored(), await restored()],
    close: async () => {
      for (const world of worlds) await world.close();
    },
  };
}

describe('two clusters restored from the same backup', () => {
  let pair: Pair;
  /**
   * Each client's state from one cluster, paired with the other cluster. This covers an index that is ahead and one
   * that is behind.
   */
  let clients: readonly { readonly state: ClientState; readonly target: Target }[];

  beforeAll(async () => {
    pair = await restoredTwice();
    const [one, other] = pair.targets;
    const [first, second] = [await makeChanges(one, 'one'), await makeChanges(other, 'other')];
    clients = [
      { state: first, target: other },
      { state: second, target: one },
    ];
  });
  afterAll(() => pair.close());

  it("reject each other's ETags for both reads and writes", async () => {
    for (const { state, target } of clients) {
      const [first = '', projectEtag = ''] = state.etags;
      await read(target).set('If-None-Match', first).expect(200);
      await target.world.http('get', `/v1/read/${target.apiKey}`).set('If-None-Match', projectEtag).expect(200);
      const put = target.world.as(target.admin, 'put', configOf(target)).set('If-Match', first);
      expectProblem(await put.send({ content: 'overwritten' }), 412, 'version-conflict');
    }
  });

  it.each(['linearizable', 'local'])(
    "return the current value to a %s long poll with the other's index",
    async (level) => {
      for (const { state, target } of clients) {
        const { body, headers } = await read(target, `?waitIndex=${state.index}&wait=5s&consistency=${level}`).expect(
          200,
        );
        expect(body).toEqual((await read(target)).body);
        await read(target, `?waitIndex=${headers['x-config-index']}&wait=10ms`).expect(304);
      }
    },
  );

  it("reject each other's minIndex", async () => {
    const reads = clients.flatMap(({ state: { index }, target }) => [
      read(target, `?minIndex=${index}`),
      read(target, `?minIndex=${index}&consistency=local`),
    ]);
    for (const response of await Promise.all(reads)) expectProblem(response, 503, 'index-not-reached');
  });

  it.each(['', '?consistency=local'])(
    "resync a stream that resumes from the other cluster's index %s",
    async (query) => {
      for (const { state, target } of clients) {
        const url = `${target.world.url}/v1/watch/${target.apiKey}${query}`;
        const stream = await EventStream.open(url, { lastEventId: state.index });
        try {
          expect(await stream.first(1)).toMatchObject([{ event: 'resync', data: { items: [{ key: 'app' }] } }]);
          await change(target, { seen: query });
          expect((await stream.first(2))[1]).toMatchObject({ event: 'change', data: { content: { seen: query } } });
        } finally {
          stream.close();
        }
      }
    },
  );

  it('still accept their own ETags and indexes', async () => {
    for (const target of pair.targets) {
      const { index, etags } = await makeChanges(target, 'own');
      await read(target)
        .set('If-None-Match', etags[0] ?? '')
        .expect(304);
      await read(target, `?minIndex=${index}`).expect(200);
      await read(target, `?waitIndex=${index}&wait=100ms`).expect(304);
      const stream = await EventStream.open(`${target.world.url}/v1/watch/${target.apiKey}`, { lastEventId: index });
      await change(target, 'next');
      expect(await stream.first(1)).toMatchObject([{ event: 'change', data: { content: 'next' } }]);
      stream.close();
    }
  });
});

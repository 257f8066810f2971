import type { Response } from 'supertest';
import { EventStream } from '../support/event-stream';
import { NodeWithWorkers } from '../support/node-with-workers';
import { problemIn } from '../support/problem';
import type { RemoteWorld, Session } from '../support/remote-world';
import type { World } from '../support/world';
import { adminEmail, adminPassword, aWorld } from '../support/world';

/** One cluster's `app` config, with the credentials of its administrator and its clients. */
interface Place {
  readonly world: RemoteWorld;
  readonly admin: Pick<Session, 'accessToken'>;
  readonly projectId: string;
  readonly apiKey: string;
}

/** What a client remembers about the latest change that it read. */
interface Kept {
  readonly index: string;
  readonly etags: readonly string[];
}

const configOf = ({ projectId }: Place): string => `/v1/projects/${projectId}/configs/app`;
const read = ({ world, apiKey }: Place, query = ''): ReturnType<RemoteWorld['http']> =>
  world.http('get', `/v1/read/${apiKey}/app${query}`);

async function change({ world, admin, ...place }: Place, content: unknown): Promise<Response> {
  const put = world.as(admin, 'put', configOf({ world, admin, ...place })).set('If-Match', '*');
  return put.send({ content }).expect(200);
}

/** Makes a fixed number of changes, so that two clusters with the same starting index would end at the same index. */
async function changed(place: Place, name: string): Promise<Kept> {
  for (let n = 1; n <= 5; n++) await change(place, { [name]: n });
  const [one, all] = [await read(place).expect(200), await place.world.http('get', `/v1/read/${place.apiKey}`)];
  return { index: one.headers['x-config-index'] ?? '', etags: [one, all].map(({ headers }) => headers['etag'] ?? '') };
}

interface Pair {
  readonly places: readonly [Place, Place];
  close(): Promise<void>;
}

/** A read with another cluster's index waits until the request times out. */
const variables = { REQUEST_TIMEOUT: '10s' };

/** Two clusters restored from the same backup. */
async function restoredTwice(): Promise<Pair> {
  const worlds: World[] = [];
  const another = async (): Promise<World> => {
    const world = await aWorld(variables);
    worlds.push(world);
    return world;
  };
  const source = await another();
  const { id: projectId, apiKey, name } = await source.aProject();
  await source.aConfig({ id: projectId, apiKey, name }, await source.aSchema(true), 'app', 'at the backup');
  const { body: backup } = await source
    .asAdmin('get', '/v1/cluster/backup')
    .buffer(true)
    .parse((response, done) => {
      const chunks: Buffer[] = [];
      const stream = response as unknown as NodeJS.ReadableStream;
      stream.on('data', (chunk: Buffer) => chunks.push(chunk)).on('end', () => done(null, Buffer.concat(chunks)));
    })
    .expect(200);
  const restored = async (): Promise<Place> => {
    const world = await another();
    const asked = world.asAdmin('post', '/v1/cluster/restore').set('Content-Type', 'application/gzip');
    await asked.send(backup as Buffer).expect(200);
    return { world, admin: await world.logIn(adminEmail, adminPassword), projectId, apiKey };
  };
  return {
    places: [await restored(), await restored()],
    close: async () => {
      for (const world of worlds) await world.close();
    },
  };
}

/** Two independently created clusters, with read workers. */
async function begunAnew(): Promise<Pair> {
  const nodes = [await NodeWithWorkers.start(variables), await NodeWithWorkers.start(variables)] as const;
  const placeOf = (node: NodeWithWorkers): Place => {
    const { id: projectId, apiKey } = node.project();
    return { world: node.world(), admin: node.world().admin, projectId, apiKey };
  };
  return {
    places: [placeOf(nodes[0]), placeOf(nodes[1])],
    close: async () => {
      for (const node of nodes) await node.close();
    },
  };
}

describe.each([
  ['restored from the same backup', restoredTwice],
  ['created independently', begunAnew],
])('two clusters %s', (_which, begin) => {
  let pair: Pair;
  /** Test both directions: one cluster's index is ahead of the other's, and the other's is behind. */
  let clients: readonly { readonly kept: Kept; readonly at: Place }[];

  beforeAll(async () => {
    pair = await begin();
    const [one, other] = pair.places;
    const [ofOne, ofOther] = [await changed(one, 'one'), await changed(other, 'other')];
    clients = [
      { kept: ofOne, at: other },
      { kept: ofOther, at: one },
    ];
  });
  afterAll(() => pair.close());

  it("reject each other's ETags for both reads and writes", async () => {
    for (const { kept, at } of clients) {
      const [ofOne = '', ofAll = ''] = kept.etags;
      await read(at).set('If-None-Match', ofOne).expect(200);
      await at.world.http('get', `/v1/read/${at.apiKey}`).set('If-None-Match', ofAll).expect(200);
      const put = at.world.as(at.admin, 'put', configOf(at)).set('If-Match', ofOne);
      problemIn(await put.send({ content: 'overwritten' }), 412, 'version-conflict');
    }
  });

  it.each(['', '&consistency=local'])("reject each other's minIndex and waitIndex %s", async (consistency) => {
    for (const { kept, at } of clients) {
      const [min, wait] = [`?minIndex=${kept.index}${consistency}`, `?waitIndex=${kept.index}&wait=5s${consistency}`];
      problemIn(await read(at, wait), 503, 'index-not-reached');
      problemIn(await read(at, min), 503, 'index-not-reached');
    }
  });

  it.each(['', '?consistency=local'])(
    "resync a stream that resumes from the other cluster's index %s",
    async (query) => {
      for (const { kept, at } of clients) {
        const url = `${at.world.url}/v1/watch/${at.apiKey}${query}`;
        const stream = await EventStream.open(url, { lastEventId: kept.index });
        try {
          expect(await stream.first(1)).toMatchObject([{ event: 'resync', data: { items: [{ key: 'app' }] } }]);
          await change(at, { seen: query });
          expect((await stream.first(2))[1]).toMatchObject({ event: 'change', data: { content: { seen: query } } });
        } finally {
          stream.close();
        }
      }
    },
  );

  it('still accept their own ETags and indexes', async () => {
    for (const at of pair.places) {
      const { index, etags } = await changed(at, 'own');
      await read(at)
        .set('If-None-Match', etags[0] ?? '')
        .expect(304);
      await read(at, `?minIndex=${index}`).expect(200);
      await read(at, `?waitIndex=${index}&wait=100ms`).expect(304);
      const stream = await EventStream.open(`${at.world.url}/v1/watch/${at.apiKey}`, { lastEventId: index });
      await change(at, 'next');
      expect(await stream.first(1)).toMatchObject([{ event: 'change', data: { content: 'next' } }]);
      stream.close();
    }
  });
});

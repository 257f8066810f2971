import { randomUUID } from 'node:crypto';
import type { Socket } from 'node:net';
import { sendRaw } from '../../http/raw-http';
import type { RawClient, RawRequest } from '../raw-client';
import { SmallHeapNode } from '../small-heap-node';
import { type LimitCases, long, quick, testedIn } from './limit-case';
import {
  fieldsOf,
  get,
  type LimitScene,
  post,
  type Project,
  put,
  risky,
  text,
  times,
  tomorrow,
  tooManyItems,
} from './limit-scene';
import { headOf, openStream } from './watch-stream';

/** Writes this many bytes to one config, in many versions. Returns the log index of the first. */
async function writeVersions(scene: LimitScene, bytes: number): Promise<number> {
  const versionBytes = 1_000_000;
  const { modIndex } = await scene.accepts<{ readonly modIndex: number }>(scene.createConfig('large', 'first'));
  for (let version = 1; version <= bytes / versionBytes + 1; version++) {
    const update = { content: `${version}`.padEnd(versionBytes, 'x'), expectedVersion: version };
    await scene.accepts(put(risky(`${scene.project.path}/configs/large`), update));
  }
  return modIndex;
}

/** The scene's node has a project, and a REQUEST_TIMEOUT that is long enough for the other cases. */
async function withEmptyNode(
  variables: Record<string, string>,
  run: (client: RawClient) => Promise<void>,
): Promise<void> {
  const node = new SmallHeapNode(variables);
  try {
    await node.ensureReady();
    await run(node.client);
  } finally {
    await node.close();
  }
}

/** Sends the head of a POST request but no body, and expects 408 no sooner than the limit. Returns the seconds. */
async function expectUploadTimeout(
  { url, token }: RawClient,
  path: string,
  type: string,
  seconds: number,
): Promise<number> {
  const headers = ['Host: localhost', `Authorization: Bearer ${token}`, `Content-Type: ${type}`, 'Content-Length: 9'];
  const startedAt = performance.now();
  const response = await sendRaw(url, [`POST ${path} HTTP/1.1`, ...headers, '', ''].join('\r\n'));
  expect(response).toMatchObject({ status: 408 });
  const elapsedSeconds = (performance.now() - startedAt) / 1_000;
  expect(elapsedSeconds).toBeGreaterThanOrEqual(seconds);
  return elapsedSeconds;
}

const uuids = (count: number): string[] => times(count, () => randomUUID());

export const requestCases: LimitCases = {
  'Request body (`MAX_REQUEST_BYTES`)': quick(async (scene, limit, loginLimit) => {
    await scene.refuses(post('/v1/projects', { name: text(limit) }), 413, `${limit}`);
    await scene.refuses(post('/v1/auth/login', { email: text(loginLimit) }), 413, `${loginLimit}`);
  }),
  'Request headers': quick((scene, limit) =>
    scene.refuses({ ...get('/v1/projects'), headers: { 'x-long': text(limit) } }, 431, 'headers-too-large'),
  ),
  'Duration of a request (`REQUEST_TIMEOUT`)': long((_scene, seconds) =>
    // An empty variable selects the default.
    withEmptyNode({ REQUEST_TIMEOUT: '' }, async (client) => {
      const elapsedSeconds = await expectUploadTimeout(client, '/v1/projects', 'application/json', seconds);
      // After 30 s, the limit on the time to send a request would give the same response.
      expect(elapsedSeconds).toBeLessThan(30);
    }),
  ),
  'Time to send a request': long(({ node }, seconds) =>
    expectUploadTimeout(node.client, '/v1/auth/login', 'application/json', seconds),
  ),
  'Time to upload an import file or a backup': long(({ node, project }, seconds) =>
    withEmptyNode({}, async (client) => {
      await Promise.all([
        expectUploadTimeout(node.client, `${project.path}/import`, 'application/json', seconds),
        expectUploadTimeout(client, '/v1/cluster/restore', 'application/gzip', seconds),
      ]);
    }),
  ),
  'Report of an instance': quick((scene, limit) => {
    const report = post('/v1/watch/applied', { problem: text(limit) });
    return scene.refuses({ ...report, headers: { 'x-api-key': scene.project.apiKey } }, 413, `${limit}`);
  }),
  'Pipelined requests per connection': quick(async (scene, limit) => {
    // The long poll waits, so all other responses queue behind it, and only the limit can close the connection.
    await scene.accepts(scene.createConfig('app', 1));
    const longPoll = headOf(`/v1/read/${scene.project.apiKey}/app?waitIndex=999999999&wait=4m`);
    const closed = sendRaw(scene.node.client.url, longPoll + headOf('/health').repeat(limit + 1));
    expect(await closed.then(({ head }) => head).catch(() => '')).toBe('');
  }),
  'Watchers per node': long(async (scene, perNode, perProject) => {
    const sockets: Socket[] = [];
    const fill = async (project: Project, total: number): Promise<void> => {
      while (sockets.length < total) sockets.push(...(await Promise.all(times(100, () => openStream(scene, project)))));
      await scene.refuses(get(`/v1/watch/${project.apiKey}`), 503, `limit of ${total} watchers`);
    };
    try {
      await fill(scene.project, perProject);
      for (const other of await scene.createProjects(1)) await fill(other, perNode);
    } finally {
      for (const socket of sockets) socket.destroy();
    }
  }),
  'Long poll': quick((scene, _defaultSeconds, minutes) =>
    scene.refuses(
      get(`/v1/read/${scene.project.apiKey}/app?waitIndex=1&wait=${minutes * 60 + 1}s`),
      400,
      `at most ${minutes}m`,
    ),
  ),
  'Unread data on a stream': long(async (scene, limit) => {
    const socket = await openStream(scene, scene.project);
    // The operating system buffers some megabytes too.
    await writeVersions(scene, 4 * limit);
    await new Promise((resolve) => socket.on('error', resolve).on('close', resolve).resume());
  }),
  'Changes that a stream can resume from': long(async (scene, _changes, bytes) => {
    const index = await writeVersions(scene, bytes);
    const resume = { ...get(`/v1/watch/${scene.project.apiKey}`), headers: { 'last-event-id': `${index}` } };
    expect((await scene.sendCapped(resume)).text.slice(0, 500)).toContain('event: resync');
  }),
  'Logged client addresses per node and clock hour': testedIn('apps/server/src/delivery/read/api-key-log.spec.ts'),
  'Replaced clusters that a cluster remembers': testedIn(
    'apps/server/src/storage/consensus/succession/replacement-files.spec.ts',
  ),
  'Backup restored through the API': testedIn('apps/server/src/node/backup/backup-restore.spec.ts'),

  'Name or title': quick(async (scene, limit) => {
    const items = [scene.createItem('app')];
    await scene.allowsSize(limit, (length) => post('/v1/projects', { name: text(length) }), 400, '/name');
    await scene.allowsSize(limit, (length) => post('/v1/changesets', { title: text(length), items }), 400, '/title');
  }),
  'Change note': quick((scene, limit) => {
    const changeset = { title: 'Noted', items: [scene.createItem('app')] };
    return scene.allowsSize(
      limit,
      (length) => post('/v1/changesets', { ...changeset, note: text(length) }),
      400,
      '/note',
    );
  }),
  'Description or comment': quick(async (scene, limit) => {
    const describe = (length: number): RawRequest =>
      post('/v1/projects', { name: randomUUID(), description: text(length) });
    await scene.allowsSize(limit, describe, 400, '/description');
    const changeRequest = { title: 'Later', items: [scene.createItem('app')], publishAt: tomorrow() };
    const { id } = await scene.accepts(post('/v1/requests', changeRequest));
    await scene.allowsSize(
      limit,
      (length) => post(`/v1/requests/${id}/comments`, { text: text(length) }),
      400,
      '/text',
    );
  }),
  Password: quick((scene, limit) => {
    const create = (length: number): RawRequest =>
      post('/v1/users', { email: `${randomUUID()}@example.com`, password: uuids(10).join('').slice(0, length) });
    return scene.allowsSize(limit, create, 400, '/password');
  }),
  'Array outside config content': quick((scene, limit) =>
    scene.refuses(post('/v1/changesets', { items: times(limit + 1, () => ({})) }), 413, `the limit is ${limit}`),
  ),
  'Keys named in a restore to a point in time': quick((scene, limit) =>
    scene.refuses(
      post(`${scene.project.path}/restorations`, { index: 1, keys: uuids(limit + 1) }),
      400,
      tooManyItems(limit),
    ),
  ),
  'Projects named in a find and replace': quick((scene, limit) =>
    scene.refuses(
      post('/v1/replacements', { find: 'a', replace: 'b', projectIds: uuids(limit + 1) }),
      400,
      tooManyItems(limit),
    ),
  ),
  'Versions per erasure': quick(async (scene, limit) => {
    await scene.accepts(scene.createConfig('app', 1));
    const versions = times(limit + 1, (n) => n + 1);
    await scene.refuses(post(`${scene.project.path}/configs/app/erasures`, { versions }), 400, tooManyItems(limit));
  }),
  'Errors per response': quick(async (scene, limit, pathLength) => {
    const { id } = await scene.accepts(scene.createSchema({ additionalProperties: { items: false } }));
    const content = fieldsOf(2 * limit, () => [1]);
    const request = post(`/v1/schemas/${id}/validate`, { content: { [text(2 * pathLength)]: [1], ...content } });
    const { errors } = JSON.parse((await scene.sendCapped(request)).text) as { errors: { pointer: string }[] };
    expect(errors).toHaveLength(limit);
    expect(errors[0]?.pointer).toHaveLength(pathLength);
  }),
  'Page of a list (`MAX_RESPONSE_BYTES`)': long(async (scene, limit) => {
    await scene.acceptsAll(times(16, (n) => scene.createConfig(`c${n}`, text(limit / 10))));
    const { bytes, text: body } = await scene.sendCapped(get(`${scene.project.path}/configs?include=content`));
    expect(bytes).toBeLessThanOrEqual(limit);
    expect(JSON.parse(body)).toHaveProperty('nextCursor', expect.any(String));
  }),
  'Spring response': long(async (scene, properties, characters) => {
    const read = (name: string): RawRequest => ({
      ...get(`/spring/${name}/default`),
      headers: { authorization: `Basic ${btoa(`app:${scene.project.apiKey}`)}` },
    });
    await scene.accepts(
      scene.createConfig(
        'many',
        fieldsOf(properties + 1, () => 1),
      ),
    );
    await scene.refuses(read('many'), 422, 'properties');
    // Each property repeats the long name.
    await scene.accepts(scene.createConfig('long', { [text(1_000)]: times(characters / 1_000, () => 1) }));
    await scene.refuses(read('long'), 422, 'characters');
  }),
};

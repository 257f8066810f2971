import { LogError, RealFileSystem } from '@config-guardian/raft-node';
import { StallableFileSystem } from '@config-guardian/raft-node/testing';
import { PinoLogger } from 'nestjs-pino';
import type { Response } from 'supertest';
import { createProject } from '../../../../apps/server/src/access/projects/commands/create-project.command';
import { ConsensusNode } from '../../../../apps/server/src/storage/consensus/consensus-node';
import { ConsensusService } from '../../../../apps/server/src/storage/consensus/consensus.service';
import { purgeExpiredSessions } from '../../../../apps/server/src/access/auth/commands/purge-expired-sessions.command';
import { SchemasService } from '../../../../apps/server/src/content/schemas/schemas.service';
import { eventually } from '../../../support/common/eventually';
import { expectProblem } from '../../../support/http/problem';
import { sendRaw } from '../../../support/http/raw-http';
import { TcpProxy } from '../../../support/http/tcp-proxy';
import { aWorld, type TestProject, unique, type World } from '../../../support/node/world';

const disk = new StallableFileSystem(new RealFileSystem());
const maxPending = 4;
let database: TcpProxy;
let world: World;
let project: TestProject;
let config: string;

beforeAll(async () => {
  world = await aWorld(
    { REQUEST_TIMEOUT: '4s' },
    {
      log: { fileSystem: disk, limits: { maxPending } },
      mapDatabaseUrl: async (url) => (database = await TcpProxy.inFrontOf(url)).url,
    },
  );
  project = await world.aProject();
  // Retry: the request timeout is short here, and the schema worker starts slowly when run from source.
  const schema = await eventually('a schema is created', () => world.aSchema().catch(() => undefined));
  const { key } = await world.aConfig(project, schema);
  config = `/v1/projects/${project.id}/configs/${key}`;
  await world.asAdmin('get', `${config}/revisions`).expect(200);
});
afterEach(() => jest.restoreAllMocks());
afterAll(async () => {
  await world.close();
  await database.close();
});

const setDescription = (description: string, key = unique('once')) =>
  world.asAdmin('patch', `/v1/projects/${project.id}`).set('Idempotency-Key', key).send({ description });
const readiness = async (): Promise<Response> => world.http('get', '/ready');

describe('an unexpected exception', () => {
  it('returns internal-error without leaking details', async () => {
    jest.spyOn(world.app.get(SchemasService), 'list').mockImplementation(() => {
      throw new Error('select * from secrets');
    });
    const logError = jest.spyOn(PinoLogger.prototype, 'error').mockReturnValue(undefined);
    const trace = '0af7651916cd43dd8448eb211c80319c';
    const headers = { 'X-Request-Id': unique('request'), traceparent: `00-${trace}-b7ad6b7169203331-00` };
    const response = await world.asAdmin('get', '/v1/schemas').set(headers);
    expectProblem(response, 500, 'internal-error');
    expect(response.text).not.toMatch(/secrets|\.ts\b|\.js\b/);
    const { id: actorId } = (await world.asAdmin('get', '/v1/auth/me')).body;
    const logFields = { reqId: headers['X-Request-Id'], trace_id: trace, actorId };
    expect(logError).toHaveBeenCalledWith(
      { err: new Error('select * from secrets'), ...logFields },
      'unexpected exception',
    );
  });

  it('in apply is caught before the command reaches the log', async () => {
    const node = world.app.get(ConsensusNode);
    const before = node.log.status().lastIndex;
    jest.spyOn(createProject, 'apply').mockImplementation(() => {
      throw new Error('a mistake in an applier');
    });
    expectProblem(await world.asAdmin('post', '/v1/projects').send({ name: unique('project') }), 500, 'internal-error');
    expect(node.log.status().lastIndex).toBe(before);
    expect(world.fatal).toEqual([]);
  });
});

describe("the node's background read-index calls", () => {
  it('log unexpected errors, but not the lack of a leader', async () => {
    const { log } = world.app.get(ConsensusNode);
    const logError = jest.spyOn(PinoLogger.prototype, 'error').mockReturnValue(undefined);
    const readIndex = jest.spyOn(log, 'readIndex').mockRejectedValue(new LogError('no-leader', 'No leader is known.'));
    await eventually('readIndex was called', () => Promise.resolve(readIndex.mock.calls.length > 2 || undefined));
    expect(logError).not.toHaveBeenCalled();
    const bug = new Error('a mistake in the log');
    readIndex.mockRejectedValue(bug);
    await eventually('the error is logged', () => Promise.resolve(logError.mock.calls.length > 0 || undefined));
    expect(logError).toHaveBeenCalledWith({ err: bug }, 'failed to confirm the state');
  });
});

describe('a body that stalls halfway', () => {
  it('gets 408, and the connection is closed', async () => {
    const head = ['POST /v1/auth/login HTTP/1.1', 'Host: x', 'Content-Type: application/json', 'Content-Length: 100'];
    const response = await sendRaw(world.url, [...head, '', '{"email":'].join('\r\n'));
    expect(response.status).toBe(408);
    expect(response.head).toMatch(/Connection: close/i);
    expect(JSON.parse(response.body)).toMatchObject({ code: 'request-timeout', status: 408 });
  });
});

describe('a read that this node cannot serve', () => {
  it('returns too-stale beyond maxStaleness', async () => {
    await world.asAdmin('get', `${config}?consistency=local&maxStaleness=10s`).expect(200);
    expectProblem(await world.asAdmin('get', `${config}?consistency=local&maxStaleness=0ms`), 503, 'too-stale');
  });

  it('waits for minIndex, and returns index-not-reached on timeout', async () => {
    const { headers } = await world.asAdmin('get', config).expect(200);
    const next = Number(headers['x-config-index']) + 1;
    const waiting = world.asAdmin('get', `${config}?consistency=local&minIndex=${next}`).then((response) => response);
    await setDescription('the next change').expect(200);
    expect((await waiting).status).toBe(200);
    const reads = [
      world.asAdmin('get', `${config}?minIndex=${next + 1000}`),
      world.http('get', `/v1/read?minIndex=${next + 1000}`).set('X-API-Key', project.apiKey),
    ];
    for (const response of await Promise.all(reads)) expectProblem(response, 503, 'index-not-reached');
  });

  it('returns no-leader when there is no leader', async () => {
    const { log } = world.app.get(ConsensusNode);
    jest.spyOn(log, 'readIndex').mockRejectedValue(new LogError('no-leader', 'No leader is known.'));
    expectProblem(await world.asAdmin('get', config), 503, 'no-leader');
    jest.restoreAllMocks();
    jest.spyOn(log, 'propose').mockRejectedValue(new LogError('no-leader', 'No leader is known.'));
    expectProblem(await setDescription('nobody leads'), 503, 'no-leader');
  });
});

describe('a stalled disk', () => {
  it('returns 504 for proposed writes and 503 once the queue is full, and still serves reads', async () => {
    const keys = Array.from({ length: maxPending }, (_, n) => unique(`stalled-${n}`));
    disk.beginStall();
    try {
      const proposed = keys.map((key) => setDescription(key, key).then((response) => response));
      await eventually(
        'the queue is full',
        () => world.app.get(ConsensusNode).log.status().pendingProposals === maxPending,
      );
      expectProblem(await setDescription('one too many'), 503, 'overloaded');
      await world.http('get', '/health').expect(200);
      for (const response of await Promise.all(proposed)) expectProblem(response, 504, 'outcome-unknown');
      await world.asAdmin('get', `${config}?consistency=local`).expect(200);
    } finally {
      disk.endStall();
    }
    // A retry with the same key returns the outcome, and each write is applied once.
    const responses = await Promise.all(keys.map((key) => setDescription(key, key).expect(200)));
    expect(responses.map(({ body }) => body.description)).toEqual(keys);
    const { body } = await world.asAdmin('get', `/v1/audit?command=project.update&limit=200`).expect(200);
    expect(new Set(body.items.map(({ index }: { index: number }) => index)).size).toBe(body.items.length);
    expect(body.items.filter(({ outcome }: { outcome: string }) => outcome === 'applied')).toHaveLength(
      keys.length + 1,
    );
  });
});

describe('slow commands that commit together', () => {
  it('are applied in separate event loop turns', async () => {
    const node = world.app.get(ConsensusNode);
    const apply = node.machine.apply.bind(node.machine);
    const steps: string[] = [];
    jest.spyOn(node.machine, 'apply').mockImplementation((entry) => {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 25);
      steps.push('apply');
      setImmediate(() => steps.push('turn'));
      return apply(entry);
    });
    const lastIndex = node.log.status().lastIndex + 3;
    const committed = eventually('all are committed', () => node.log.status().commitIndex >= lastIndex);
    jest.spyOn(node, 'ready').mockImplementation(async () => void (await committed));
    const consensus = world.app.get(ConsensusService);
    await Promise.all([1, 2, 3].map(() => consensus.executeAsSystem(purgeExpiredSessions, { familyIds: [] })));
    expect(steps.slice(0, 5)).toEqual(['apply', 'turn', 'apply', 'turn', 'apply']);
  });
});

describe('an unavailable database', () => {
  it('still allows current reads and writes, returns 503 for history but 504 after a write, and loses nothing', async () => {
    const { schemaId, content } = (await world.asAdmin('get', config)).body;
    const items = [{ projectId: project.id, key: 'requested', operation: 'create', schemaId, content }];
    const openRequest = () =>
      world
        .asAdmin('post', '/v1/requests')
        .set('Idempotency-Key', 'open')
        .send({ title: 'Add', items, publishOnApproval: true });
    await database.close();
    try {
      await setDescription('written while the database was away').expect(200);
      expect((await world.asAdmin('get', `/v1/projects/${project.id}`).expect(200)).body.description).toMatch(/away/);
      await world.http('get', '/v1/read').set('X-API-Key', project.apiKey).expect(200);
      const paths = [`${config}/revisions`, `${config}/revisions/1`, '/v1/audit', '/v1/audit/verify'];
      const rollback = world.asAdmin('post', `${config}/rollback`).send({ targetVersion: 1, expectedVersion: 1 });
      const reads = paths.map((path) => world.asAdmin('get', path));
      const [opened, ...unwritten] = await Promise.all([openRequest(), rollback, ...reads]);
      for (const response of unwritten) expectProblem(response, 503, 'not-ready');
      expectProblem(opened, 504, 'outcome-unknown');
      expect((await readiness()).body).toMatchObject({
        status: 'unavailable',
        checks: { database: { status: 'unavailable' } },
      });
      await world.http('get', '/health').expect(200);
    } finally {
      await database.open();
    }
    await world.waitUntilReady();
    const { body } = await eventually('the history is available', async () => {
      const response = await world.asAdmin('get', '/v1/audit?command=project.update&limit=1');
      return response.status === 200 ? response : undefined;
    });
    expect(body.items).toMatchObject([{ command: 'project.update@2', outcome: 'applied' }]);
    expect((await openRequest().expect(201)).body).toMatchObject({ state: 'published' });
    expect((await world.asAdmin('get', '/v1/audit/verify').expect(200)).body).toMatchObject({ valid: true });
  });

  it('causes a timeout if it hangs', async () => {
    await world.asAdmin('get', `${config}/revisions`).expect(200);
    database.pause();
    try {
      expectProblem(await world.asAdmin('get', `${config}/revisions`), 503, 'timeout');
    } finally {
      database.resume();
    }
    await world.waitUntilReady();
  });
});

it('hit no fatal error in any of these tests', () => expect(world.fatal).toEqual([]));

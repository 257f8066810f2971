import { type IncomingMessage, request } from 'node:http';
import type { Response } from 'supertest';
import { History } from '../../../apps/server/src/storage/consensus/history';
import { SchemaValidator } from '../../../apps/server/src/content/schemas/validation/schema-validator';
import { PasswordHasher } from '../../../apps/server/src/access/users/password-hasher';
import { eventually } from '../../support/common/eventually';
import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import {
  portSchema,
  type Session,
  type TestProject,
  type TestSchema,
  unique,
  type World,
} from '../../support/node/world';

let world: World;
let project: TestProject;
let schema: TestSchema;
let user: Session;

beforeAll(async () => {
  // Queued requests must wait until the test releases them, not time out.
  world = await sharedWorld();
  project = await world.aProject();
  schema = await world.aSchema();
  await world.aConfig(project, schema, 'app');
  user = await world.aUser();
});
afterEach(() => jest.restoreAllMocks());

/** Blocks callers until it is opened. */
class Gate {
  #open: () => void = () => undefined;
  readonly #opened = new Promise<void>((resolve) => (this.#open = resolve));
  callerCount = 0;

  async untilOpen(): Promise<void> {
    this.callerCount++;
    await this.#opened;
  }

  open(): void {
    this.#open();
  }
}

const sendMany = (count: number, send: () => PromiseLike<Response>) => {
  const responses: Response[] = [];
  const all = Array.from({ length: count }, async () => responses.push(await send()));
  return { responses, all: Promise.all(all) };
};

/** Asserts that service and user reads succeed. Expensive requests must never delay them. */
async function expectReadsToSucceed(): Promise<void> {
  for (let round = 0; round < 5; round++) {
    const reads = [
      ...['/v1/read', '/v1/read/app', '/v1/read/app?raw=true&minIndex=1'].map((path) =>
        world.http('get', path).set('X-API-Key', project.apiKey),
      ),
      ...['/v1/auth/me', '/v1/projects', `/v1/projects/${project.id}/configs/app`, '/v1/cluster'].map((path) =>
        world.asAdmin('get', path),
      ),
      world.http('get', '/health'),
    ];
    for (const { status } of await Promise.all(reads)) expect(status).toBe(200);
  }
}

interface ExpensiveRequest {
  readonly send: () => PromiseLike<Response>;
  /** Installs a mock that blocks the running requests at the gate. */
  readonly block: (gate: Gate) => void;
  /** The bulkhead's limits on running and queued requests. */
  readonly running: number;
  readonly waiting: number;
  readonly success: number;
}

const login = () => world.http('post', '/v1/auth/login').send({ email: user.email, password: user.password });
const kinds: Readonly<Record<string, ExpensiveRequest>> = {
  logins: {
    send: login,
    block: (gate) => {
      const matches = jest.spyOn(PasswordHasher.prototype, 'matches');
      matches.mockImplementation(async () => (await gate.untilOpen(), true));
    },
    running: 2,
    waiting: 64,
    success: 200,
  },
  'schema impact checks': {
    send: () => world.asAdmin('post', `/v1/schemas/${schema.id}/impact`).send({ content: portSchema }),
    block: (gate) => {
      const validateMany = jest.spyOn(SchemaValidator.prototype, 'validateMany');
      validateMany.mockImplementation(async (_bundle, contents) => {
        await gate.untilOpen();
        return contents.map(() => ({ valid: true, errors: [] }));
      });
    },
    running: 2,
    waiting: 16,
    success: 200,
  },
  'audit log verifications': {
    send: () => world.asAdmin('get', '/v1/audit/verify'),
    block: (gate) => {
      const history = world.app.get(History, { strict: false });
      const at = history.at.bind(history);
      jest
        .spyOn(history, 'at')
        .mockImplementation(async (...parameters) => (await gate.untilOpen(), at(...parameters)));
    },
    running: 1,
    waiting: 8,
    success: 200,
  },
};

describe.each(Object.entries(kinds))('%s', (_name, { send, block, running, waiting, success }) => {
  it('are queued up to a limit and then rejected with 503, while reads are still served', async () => {
    const [gate, excess] = [new Gate(), 7];
    block(gate);
    const { responses, all } = sendMany(running + waiting + excess, send);
    try {
      await eventually('the running requests are blocked', () =>
        Promise.resolve(gate.callerCount === running || undefined),
      );
      await eventually('the excess requests are rejected', () =>
        Promise.resolve(responses.length >= excess || undefined),
      );
      for (const response of responses) expectProblem(response, 503, 'overloaded');
      await expectReadsToSucceed();
      expect([gate.callerCount, responses.length]).toEqual([running, excess]);
    } finally {
      gate.open();
    }
    await all;
    expect(responses.slice(excess).map(({ status }) => status)).toEqual(Array(running + waiting).fill(success));
  });
});

describe('backups', () => {
  it('run one at a time, and a stalled download does not block reads', async () => {
    const { key } = await world.aConfig(project, await world.aSchema({}), unique('large'), { text: randomText() });
    const path = `/v1/projects/${project.id}/configs/${key}`;
    // Produce more data than the socket buffers can hold.
    for (let version = 1; version < 12; version++)
      await world
        .asAdmin('put', path)
        .send({ content: { text: randomText() }, expectedVersion: version })
        .expect(200);
    const unread = await new Promise<IncomingMessage>((resolve, reject) => {
      const headers = { Authorization: `Bearer ${world.admin.accessToken}` };
      request(`${world.url}/v1/cluster/backup`, { headers, agent: false }, resolve).on('error', reject).end();
    });
    unread.on('error', () => undefined);
    expectProblem(await world.asAdmin('get', '/v1/cluster/backup'), 503, 'overloaded');
    await expectReadsToSucceed();
    expectProblem(await world.asAdmin('get', '/v1/cluster/backup'), 503, 'overloaded');
    unread.destroy();
    await eventually(
      'the next backup succeeds',
      async () => (await world.asAdmin('get', '/v1/cluster/backup')).status === 200,
    );
  });
});

/** Returns incompressible text. */
function randomText(): string {
  return Array.from({ length: 30_000 }, () => Math.random().toString(36).slice(2))
    .join('')
    .slice(0, 300_000);
}

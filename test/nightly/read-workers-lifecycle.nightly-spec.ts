import { readdirSync } from 'node:fs';
import { Agent, request } from 'node:http';
import { createServer } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import { eventually } from '../support/common/eventually';
import { NodeWithWorkers } from '../support/delivery/node-with-workers';
import { isRunning, findWorkerPids } from '../support/delivery/read-worker-processes';

let fixture: NodeWithWorkers;
beforeAll(async () => {
  fixture = await NodeWithWorkers.start({ LOG_LEVEL: 'info' });
});
/** Some tests stop the node. */
beforeEach(async () => {
  if (!fixture.node.isRunning) await fixture.node.start();
  // Nothing listens on the port while all workers are down.
  const runningWorkers = () => metric('workers').catch(() => 0);
  await eventually('all workers are running', async () => (await runningWorkers()) === fixture.count);
});
afterAll(() => fixture.close());

async function metric(name: 'workers' | 'worker_restarts_total'): Promise<number> {
  const { text } = await fixture.world().http('get', '/metrics');
  return Number(new RegExp(`^config_guardian_read_${name} (\\d+)$`, 'm').exec(text)?.[1]);
}

/** Clients that read continuously, each over a keep-alive connection until it breaks. */
class Readers {
  complete = 0;
  /** Responses that were cut off. */
  truncated = 0;
  broken = 0;
  #isStopped = false;
  readonly #loops: readonly Promise<void>[];

  constructor(url: string, count: number) {
    this.#loops = Array.from({ length: count }, () => this.#read(url, new Agent({ keepAlive: true, maxSockets: 1 })));
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.#loops);
  }

  async #read(url: string, agent: Agent): Promise<void> {
    while (!this.#isStopped) {
      const outcome = await readOnce(url, agent);
      this[outcome] += 1;
      if (outcome === 'broken') await wait(5);
    }
    agent.destroy();
  }
}

function readOnce(url: string, agent: Agent): Promise<'complete' | 'truncated' | 'broken'> {
  return new Promise((resolve) => {
    request(url, { agent }, (response) => {
      response.resume().once('close', () => resolve(response.complete ? 'complete' : 'truncated'));
      response.on('error', () => undefined);
    })
      .once('error', () => resolve('broken'))
      .end();
  });
}

async function isFree(url: string): Promise<boolean> {
  const probe = createServer();
  return new Promise((resolve) => {
    probe.once('error', () => resolve(false));
    probe.listen(Number(new URL(url).port), '127.0.0.1', () => probe.close(() => resolve(true)));
  });
}

describe('a read worker that is killed', () => {
  it('is replaced while the others keep serving', async () => {
    const readers = new Readers(fixture.url, 8);
    await wait(500);
    const [victim = 0, ...others] = findWorkerPids(fixture.node);
    process.kill(victim, 'SIGKILL');
    const before = readers.complete;
    const replaced = await eventually('the worker has been replaced', () => {
      const now = findWorkerPids(fixture.node);
      return now.length === fixture.count && !now.includes(victim) ? now : undefined;
    });
    expect(replaced).toEqual(expect.arrayContaining([...others]));
    await eventually('the new worker is listening', async () => (await metric('workers')) === fixture.count);
    await readers.stop();
    expect(readers.complete).toBeGreaterThan(before);
    // The victim had half of the eight connections, so each loses one response plus any requests sent before the
    // balancer notices. That takes a few turns on a busy machine. Waiting for the replacement would lose hundreds.
    expect(readers.truncated + readers.broken).toBeLessThanOrEqual(40);
    expect(await metric('worker_restarts_total')).toBeGreaterThanOrEqual(1);
    expect(fixture.node.output).toContain('read worker exited, restarting it');
    const version = await fixture.update('after');
    for (let n = 0; n < 10; n++)
      expect(await (await fetch(fixture.url, { headers: { connection: 'close' } })).json()).toMatchObject({ version });
  });
});

/** Counts the node's open file descriptors. */
const openFiles = (pid: number): number => readdirSync(`/proc/${pid}/fd`).length;

describe('connections handed to a hung worker', () => {
  const readOnNewConnection = () => readOnce(fixture.url, new Agent({ keepAlive: false }));

  it('stall at most one client, and leak no file descriptors in the node', async () => {
    const { pid } = fixture.node;
    for (let n = 0; n < 4; n++) expect(await readOnNewConnection()).toBe('complete');
    await wait(500);
    const before = openFiles(pid);
    const [victim = 0] = findWorkerPids(fixture.node);
    process.kill(victim, 'SIGSTOP');
    let ended = 0;
    const all = Array.from({ length: 12 }, async () => {
      const outcome = await readOnNewConnection();
      ended += 1;
      return outcome;
    });
    await eventually('all but one have been served', () => ended >= 11);
    // The worker is killed for not responding.
    const outcomes = await Promise.all(all);
    expect(outcomes.filter((end) => end === 'complete').length).toBeGreaterThanOrEqual(11);
    await eventually('the worker has been replaced', () => {
      const now = findWorkerPids(fixture.node);
      return now.length === fixture.count && !now.includes(victim);
    });
    await eventually('the node has no more open files than before', () => openFiles(pid) <= before);
  });
});

describe('a node with read workers', () => {
  it('takes its workers down when it is killed, and frees its port', async () => {
    const readers = new Readers(fixture.url, 8);
    await wait(300);
    const workers = findWorkerPids(fixture.node);
    expect(workers).toHaveLength(fixture.count);
    await fixture.node.kill();
    await eventually('all workers have exited', () => !workers.some(isRunning));
    expect(await isFree(fixture.node.url)).toBe(true);
    await readers.stop();
  });

  it('shuts down gracefully under load, without truncating a response', async () => {
    const readers = new Readers(fixture.url, 16);
    await wait(500);
    const workers = findWorkerPids(fixture.node);
    const { code } = await fixture.node.stop();
    await readers.stop();
    // A node that does not stop in time exits with a nonzero code.
    expect({ code, output: fixture.node.output }).toEqual({ code: 0, output: fixture.node.output });
    expect({ truncated: readers.truncated, left: workers.filter(isRunning) }).toEqual({ truncated: 0, left: [] });
    expect(readers.complete).toBeGreaterThan(0);
    expect(fixture.node.output).toMatch(/shutdown completed in \d+ ms/);
    expect(await isFree(fixture.node.url)).toBe(true);
  });

  it('returns not-ready to slow requests behind a worker when it shuts down', async () => {
    const index = Number((await fetch(fixture.url)).headers.get('x-config-index'));
    const waiting = fetch(`${fixture.url}?waitIndex=${index}&wait=60s`);
    const started = fetch(`${fixture.node.url}/v1/projects`, {
      method: 'POST',
      headers: { authorization: `Bearer ${fixture.world().admin.accessToken}`, 'content-type': 'application/json' },
      body: new ReadableStream({ start: (controller) => controller.enqueue(Buffer.from('{')) }),
      duplex: 'half',
    } as RequestInit);
    await eventually('the long poll is waiting on the node', async () => {
      const { text } = await fixture.world().http('get', '/metrics');
      return text.includes('config_guardian_watchers{kind="poll"} 1');
    });
    // There is no signal for when the other request's headers have arrived.
    await wait(1_000);
    const { code } = await fixture.node.stop();
    expect(code).toBe(0);
    for (const response of [await started, await waiting]) {
      expect(response.status).toBe(503);
      expect(await response.json()).toMatchObject({ code: 'not-ready', detail: 'The node is shutting down.' });
    }
  });
});

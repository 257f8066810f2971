// The steps that the cases are written in. Each test gets new nodes and a new folder, and all share one driver.
import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import type { ServerOptions } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ScriptedNode } from '../../libs/client/test/scripted-node';
import { eventually } from '../support/common/eventually';
import { Driver } from './driver';
import type { ListenerCall, Options, Status, Variables } from './protocol';

type Find<T> = Parameters<typeof eventually<T>>[1];
export type Report = Readonly<Record<string, unknown>>;

const sdkName = process.env.TEST_SDK ?? 'node';
const timeoutMs = Number(process.env.TEST_WAIT_MS ?? 60_000);
/** In such steps, a request has seconds of real time before it times out, and a retry still happens eventually. */
const smallStepMs = 10;

let driver: Driver;
let nodes: ScriptedNode[] = [];
let folder: string;
let lastConnect: Promise<unknown> = Promise.resolve();
let advancedMs = 0;

export function setUpSdk(): void {
  beforeAll(startDriver);
  beforeEach(() => {
    nodes = [];
    folder = mkdtempSync(join(tmpdir(), 'conformance-'));
  });
  afterEach(async () => {
    try {
      await advanceUntilSettled(lastConnect, 60_000);
      await advanceUntilSettled(driver.send({ command: 'close' }));
    } catch (error) {
      // A driver that has crashed or hangs must not fail the remaining tests.
      await crashDriver();
      throw error;
    } finally {
      await Promise.all(nodes.map((node) => node.close()));
      rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
    }
  });
  afterAll(() => driver.stop());
}

async function startDriver(): Promise<void> {
  driver = new Driver(sdkName);
  advancedMs = 0;
  await advance(0);
}

export async function restartDriver(): Promise<void> {
  await driver.stop();
  await startDriver();
}

/** Ends the driver without any chance to clean up, and starts another one. */
export async function crashDriver(): Promise<void> {
  driver.kill();
  await startDriver();
}

export async function startNode(configs?: Options['defaults'], tls?: ServerOptions): Promise<ScriptedNode> {
  const node = await ScriptedNode.start(configs, tls);
  node.rollouts = '[]';
  nodes.push(node);
  return node;
}

export const pathOf = (name: string): string => join(folder, name);

/** Replaces a file atomically, because the SDK may be reading it. Returns its path. */
export function writeFile(name: string, content: string | Buffer): string {
  writeFileSync(pathOf('next'), content);
  renameSync(pathOf('next'), pathOf(name));
  return pathOf(name);
}

const parse = (text: string | undefined): unknown => (text ? JSON.parse(text) : undefined);

/** The client under test. */
export const sdk = {
  /** Connects to all nodes of the test. An option that is undefined is left out. */
  connect(options: Options = {}, env: Variables = {}): Promise<void> {
    const apiKey = env.CG_API_KEY_FILE ? undefined : 'cfg_test';
    const usual = { urls: nodes.map(({ url }) => url), apiKey, app: 'test', instance: 'one', waitMs: 600_000 };
    const connecting = driver.send({ command: 'connect', options: { ...usual, ...options }, env });
    lastConnect = connecting.catch(() => undefined);
    return connecting;
  },
  close: (stepMs = smallStepMs): Promise<void> => advanceUntilSettled(driver.send({ command: 'close' }), stepMs),
  text: (key: string): Promise<string> => driver.send({ command: 'get', key }),
  get: async (key: string): Promise<unknown> => parse(await sdk.text(key)),
  isEnabled: (key: string, user?: string): Promise<boolean> => driver.send({ command: 'flag', key, user }),
  status: (): Promise<Status> => driver.send({ command: 'status' }),
  bind: (key: string): Promise<void> => driver.send({ command: 'bind', key }),
  bound: async (key: string): Promise<unknown> => parse(await driver.send<string>({ command: 'bound', key })),
  listen: (key: string, alsoRead?: string): Promise<void> => driver.send({ command: 'listen', key, alsoRead }),
  record: (name: string, ok: boolean, count = 1): Promise<void> => driver.send({ command: 'record', name, ok, count }),
  warnings: (): Promise<readonly string[]> => driver.send({ command: 'warnings' }),
  /** Waits for this many calls of listeners, which may run on another thread, and returns all calls. */
  async calls(minCount: number): Promise<readonly ListenerCall<unknown>[]> {
    const calls = await until(async (seen) => {
      const received = seen(await driver.send<readonly ListenerCall[]>({ command: 'calls' }));
      return received.length >= minCount && received;
    });
    return calls.map(({ key, before, after, alsoRead }) => ({
      key,
      before: parse(before),
      after: parse(after),
      alsoRead: parse(alsoRead),
    }));
  },
};

/** The driver's wall time. */
export const now = (): number => 1_700_000_000_000 + advancedMs;

/** Advances the clock in one step, in which the nodes are silent. */
export function advance(ms: number): Promise<void> {
  advancedMs += ms;
  return driver.send({ command: 'advance', ms });
}

/** Waits while the clock stands still. */
export const until = <T>(find: Find<T>): Promise<Exclude<T, undefined | false>> =>
  eventually(String(find), find, timeoutMs);

/** Waits while the clock advances and the nodes send heartbeats. The steps slow down, so a slow SDK catches up. */
export function advanceUntil<T>(find: Find<T>, stepMs = 500): Promise<Exclude<T, undefined | false>> {
  const findOrAdvance: Find<T> = async (seen) => {
    const found = await find(seen);
    if (found !== undefined && found !== false) return found;
    await advance(stepMs);
    for (const node of nodes) node.sendHeartbeat();
    return found;
  };
  return eventually(String(find), findOrAdvance, timeoutMs);
}

export async function advanceUntilSettled<T>(promise: Promise<T>, stepMs?: number): Promise<T> {
  let isSettled = false;
  const markSettled = (): boolean => (isSettled = true);
  void promise.then(markSettled, markSettled);
  // This lets a promise that is already settled run its callback.
  await Promise.resolve();
  await advanceUntil(() => isSettled, stepMs);
  return promise;
}

/** Connects while the node responds only with errors, and lets `waitMs` pass. */
export async function connectDuringOutage(node: ScriptedNode, options: Options = {}): Promise<void> {
  node.mode = 'stopping';
  const earlierReads = node.requestsTo('/v1/read').length;
  const connecting = sdk.connect({ waitMs: 4_000, ...options });
  // The wait must not end while the SDK is still reading its cache file.
  await until(() => node.requestsTo('/v1/read').length > earlierReads);
  await advanceUntilSettled(connecting, 1_000);
}

/** Resolves once the client has handled everything that the node has sent. It increments the node's index. */
export async function caughtUp(node: ScriptedNode): Promise<void> {
  node.index += 1;
  node.sendHeartbeat();
  await until(async (seen) => seen(await sdk.status()).index === node.index);
}

/** Advances the clock by whole seconds while the stream stays open. */
export async function passSeconds(node: ScriptedNode, seconds: number): Promise<void> {
  for (let remaining = seconds; remaining > 0; remaining -= 5) {
    await advance(1_000 * Math.min(remaining, 5));
    await caughtUp(node);
  }
}

/** Ends the stream, and resolves once the client has handled the start of the next one. */
export async function reconnect(node: ScriptedNode): Promise<void> {
  node.endStreams();
  await advanceUntil(() => node.streams.size > 0);
  await caughtUp(node);
}

/** Returns the bodies that a node has received at `/v1/watch/ROUTE`. */
export const reportsTo = (node: ScriptedNode, route: string): readonly Report[] =>
  node.requestsTo(`/v1/watch/${route}`).map(({ body }) => JSON.parse(body) as Report);

/** Waits for a report that is due now, and returns the first one with these fields. */
export function reported(node: ScriptedNode, route: string, fields: Report, stepMs = smallStepMs): Promise<Report> {
  const hasFields = (report: Report): boolean => expect.objectContaining(fields).asymmetricMatch(report);
  return advanceUntil((seen) => seen({ fields, reports: reportsTo(node, route) }).reports.find(hasFields), stepMs);
}

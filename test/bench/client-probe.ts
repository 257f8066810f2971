import { createRequire } from 'node:module';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { clientConfigCount, contentOf, flagOf } from './client-flag-server';

// client.bench.ts forks this file once per client library. It measures that library and sends back the figures.
export type ClientName = 'ours' | 'unleash' | 'launchdarkly' | 'none';

export interface ClientFigures {
  readonly lookUpNs: number;
  /** From before its code is loaded until the values are available. */
  readonly startMs: number;
  readonly startCpuMs: number;
  /** The memory that the client added, after garbage collection. */
  readonly startedMb: number;
  /** The memory that the client added once every value has been read. */
  readonly readMb: number;
}

/** Returns the value of a key. */
type LookUp = (key: string) => unknown;

interface ConfigGuardianSdk {
  connect(options: object): Promise<{ get(key: string): unknown }>;
}

interface Unleash {
  once(event: 'synchronized', listener: () => void): void;
  getVariant(name: string, context: object): { readonly payload?: { readonly value: string } };
}

interface LaunchDarkly {
  waitForInitialization(options: object): Promise<unknown>;
  variation(key: string, context: object, fallback: unknown): Promise<unknown>;
}

const [name = '', url = '', folder = ''] = process.argv.slice(2);
/** Each library is loaded lazily, from the same folder. */
const load = createRequire(join(folder, 'package.json'));
const keys = Array.from({ length: clientConfigCount }, (_, n) => flagOf(n));

const clients: Readonly<Record<ClientName, () => Promise<LookUp>>> = {
  ours: async () => {
    const { connect } = load('@config-guardian/client') as ConfigGuardianSdk;
    const config = await connect({ urls: url, apiKey: 'cfg_bench', app: 'bench' });
    return (key) => config.get(key);
  },
  unleash: async () => {
    const { initialize, InMemStorageProvider } = load('unleash-client') as {
      initialize(options: object): Unleash;
      InMemStorageProvider: new () => object;
    };
    const client = initialize({
      url: `${url}/api`,
      appName: 'bench',
      customHeaders: { Authorization: 'bench' },
      disableMetrics: true,
      refreshInterval: 3_600_000,
      storageProvider: new InMemStorageProvider(),
    });
    await new Promise<void>((resolve) => client.once('synchronized', resolve));
    const context = { userId: 'bench' };
    return (key) => client.getVariant(key, context).payload?.value;
  },
  launchdarkly: async () => {
    const { init } = load('@launchdarkly/node-server-sdk') as { init(key: string, options: object): LaunchDarkly };
    const client = init('sdk-bench', {
      baseUri: url,
      streamUri: url,
      eventsUri: url,
      stream: false,
      sendEvents: false,
      diagnosticOptOut: true,
      logger: { debug: () => {}, info: () => {}, warn: () => {}, error: console.error },
    });
    await client.waitForInitialization({ timeout: 30 });
    const context = { kind: 'user', key: 'bench' };
    return (key) => client.variation(key, context, null);
  },
  /** The baseline: one copy of the values, without any library. */
  none: () => {
    const values = new Map<string, unknown>(keys.map((key, n) => [key, JSON.parse(contentOf(n))]));
    return Promise.resolve((key) => values.get(key));
  },
};

/** Connections that just closed hold on to their buffers for a few event loop turns. */
const settleMs = 300;

async function memoryMb(): Promise<number> {
  await wait(settleMs);
  for (let round = 0; round < 3; round += 1) globalThis.gc?.();
  const { heapUsed, external } = process.memoryUsage();
  return (heapUsed + external) / 1024 ** 2;
}

/** CPU time of this process only, so that other load on the machine does not count. */
function cpuMsSince(before?: NodeJS.CpuUsage): number {
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1_000;
}

/** The CPU time per lookup, over all keys. Called once to warm up the JIT and once to measure. */
async function nanosecondsOf(lookUp: LookUp, rounds: number): Promise<number> {
  const isAsynchronous = lookUp(keys[0] ?? '') instanceof Promise;
  const before = process.cpuUsage();
  for (let round = 0; round < rounds; round += 1)
    for (const key of keys)
      if (isAsynchronous) await lookUp(key);
      else lookUp(key);
  return (cpuMsSince(before) * 1e6) / rounds / keys.length;
}

async function main(): Promise<void> {
  // Some clients do not keep the process alive while they start.
  const alive = setInterval(() => undefined, 1_000);
  const before = await memoryMb();
  const [startedAt, cpu] = [performance.now(), process.cpuUsage()];
  const lookUp = await clients[name as ClientName]();
  const [startMs, startCpuMs] = [performance.now() - startedAt, cpuMsSince(cpu)];
  const startedMb = (await memoryMb()) - before;
  for (const key of keys) if ((await lookUp(key)) == null) throw new Error(`${name} has no ${key}`);
  const readMb = (await memoryMb()) - before;
  await nanosecondsOf(lookUp, 5);
  const lookUpNs = await nanosecondsOf(lookUp, 30);
  clearInterval(alive);
  process.send?.({ lookUpNs, startMs, startCpuMs, startedMb, readMb } satisfies ClientFigures);
}

void main();

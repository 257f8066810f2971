import { join } from 'node:path';
import { buildRelease, previousRelease as release } from '../cluster/builds/released-build';
import { NodeProcess } from '../support/node/node-process';
import { createBenchDirectory } from './bench-directory';
import { HealthProbe } from './health-probe';
import { HttpLoads, connections } from './http-loads';
import { json, password, prepareTarget, sampleConfig } from './http-target';
import type { Target } from './http-target';
import { median, quantilesOf } from './load-run';

/**
 * Measures what warnings cost: the rate of plain updates beside the previous release, and how much longer
 * a strict write of 1 MB delays reads than a plain one. `npm run bench -- warnings [rounds]`
 */
const rounds = Number(process.argv[2] ?? 40);
/** V8 keeps optimizing the update path long after the first requests. */
const warmUpRounds = 16;
const roundSeconds = 1;
const minRateRatio = 0.95;
const maxExtraDelayMs = 100;
const print = (line: string): void => void process.stdout.write(`${line}\n`);

function contentOfSize(bytes: number): object {
  const entryBytes = JSON.stringify(sampleConfig(1_000)).length;
  return { ...sampleConfig(0), services: Array.from({ length: bytes / entryBytes }, (_, n) => sampleConfig(n)) };
}

/** A secret makes even a plain write parse the contents. */
const contents = {
  medium: contentOfSize(250_000),
  mediumWithSecret: { ...contentOfSize(250_000), token: { $secret: 'token' } },
  large: { ...contentOfSize(1_000_000), token: { $secret: 'token' } },
};

/** Returns a function that changes one value of the config. */
function updaterOf({ url, configs, authorization }: Target, key: keyof typeof contents) {
  const otherFields = JSON.stringify(contents[key]).slice(1);
  let version = 0;
  return async (query = ''): Promise<void> => {
    version += 1;
    const body = `{"expectedVersion":${version},"content":{"revision":${version},${otherFields}}`;
    const headers = { ...json, authorization, 'accept-encoding': 'identity' };
    const response = await fetch(`${url}${configs}/${key}${query}`, { method: 'PUT', headers, body });
    const text = await response.text();
    if (!response.ok || text.includes('"warnings":')) throw new Error(`${response.status} ${text.slice(-500)}`);
  };
}

function smallUpdateRate(target: Target): () => Promise<number> {
  const padding = 'x'.repeat(400 - JSON.stringify({ ...sampleConfig(0), padding: '' }).length);
  return async () => {
    const stats = await new HttpLoads(target, roundSeconds, [target.url], [target.pid]).updates({ padding });
    // Each connection can conflict once with its last update of the previous round.
    if (stats.errors > 0 || stats.refused > connections)
      throw new Error(`Some updates failed: ${JSON.stringify(stats)}`);
    return stats.perSecond;
  };
}

function mediumUpdateRate(target: Target, key: keyof typeof contents = 'medium'): () => Promise<number> {
  const update = updaterOf(target, key);
  return async () => {
    const startedAt = performance.now();
    let count = 0;
    for (; performance.now() - startedAt < roundSeconds * 1_000; count++) await update();
    return (count * 1_000) / (performance.now() - startedAt);
  };
}

/** Swaps the order in every round, because a node still writes to its database after its turn. */
async function alternate(
  base: () => Promise<number>,
  tested: () => Promise<number>,
  { warmUp = warmUpRounds, measured = rounds } = {},
) {
  const results: Readonly<Record<'base' | 'tested', number>>[] = [];
  for (let round = 0; round < warmUp + measured; round++)
    results.push(
      round % 2 === 0 ? { base: await base(), tested: await tested() } : { tested: await tested(), base: await base() },
    );
  return results.slice(warmUp);
}

async function compareRates(released: Target, current: Target): Promise<void> {
  for (const [name, rateOf] of Object.entries({ '400 bytes': smallUpdateRate, '250 kB': mediumUpdateRate })) {
    const results = await alternate(rateOf(released), rateOf(current));
    const ratio = quantilesOf(results.map(({ base, tested }) => tested / base));
    const rate = median(results.map(({ tested }) => tested)).toFixed(0);
    const quartiles = `quartiles ${ratio(0.25).toFixed(2)} to ${ratio(0.75).toFixed(2)}`;
    print(
      `${name}: ${rate} updates/s, ${ratio(0.5).toFixed(2)} of ${release} (${quartiles}; target: at least ${minRateRatio})`,
    );
    if (ratio(0.5) < minRateRatio) process.exitCode = 1;
  }
}

async function printRateWithSecret(released: Target, current: Target): Promise<void> {
  const results = await alternate(
    mediumUpdateRate(released, 'mediumWithSecret'),
    mediumUpdateRate(current, 'mediumWithSecret'),
    { warmUp: 2, measured: 10 },
  );
  print(`250 kB with a secret: ${median(results.map(({ base, tested }) => tested / base)).toFixed(2)} of ${release}`);
}

async function compareReadDelays(target: Target): Promise<void> {
  const update = updaterOf(target, 'large');
  const probe = await HealthProbe.of(target, {
    read: { path: '/v1/read/config-0', headers: { 'X-API-Key': target.apiKey } },
  });
  const delayOf = (query: string) => () => probe.maxLatencyDuring(() => update(query));
  const results = await alternate(delayOf(''), delayOf('?strict=true'), { warmUp: 2, measured: 10 }).finally(() =>
    probe.close(),
  );
  const plainMs = median(results.map(({ base }) => base));
  const strictMs = median(results.map(({ tested }) => tested));
  print(
    `Slowest read during a write of 1 MB: ${plainMs.toFixed(0)} ms plain, ${strictMs.toFixed(0)} ms strict (target: under ${maxExtraDelayMs} ms more)`,
  );
  if (strictMs - plainMs >= maxExtraDelayMs) process.exitCode = 1;
}

async function main(): Promise<void> {
  const directory = createBenchDirectory();
  const nodes: NodeProcess[] = [];
  const start = async (name: string, script?: string): Promise<Target> => {
    const variables = { ADMIN_PASSWORD: password, SECRETS_KEYS: `bench:${'k'.repeat(32)}` };
    const node = await NodeProcess.on(join(directory, name), variables, script);
    nodes.push(node);
    await node.start();
    return prepareTarget(node, connections, contents, { token: 'a token' });
  };
  try {
    const released = await start('released', buildRelease(release, directory));
    const current = await start('current');
    await compareRates(released, current);
    await printRateWithSecret(released, current);
    await compareReadDelays(current);
  } finally {
    await Promise.all(nodes.map((node) => node.stop()));
  }
}

void main();

import { join } from 'node:path';
import { buildRelease, previousRelease as release } from '../cluster/builds/released-build';
import { NodeProcess } from '../support/node/node-process';
import { createBenchDirectory } from './bench-directory';
import { HttpLoads, connections } from './http-loads';
import { call, json, password, prepareTarget, sampleConfig, type Target } from './http-target';
import { median, quantilesOf } from './load-run';

/**
 * Compares the rates of updates and reads with those of the previous release, which shows what the checks for risks and
 * sessions cost. `npm run bench -- warnings [rounds]`
 */
const rounds = Number(process.argv[2] ?? 40);
/** V8 keeps optimizing the update path long after the first requests. */
const warmUpRounds = 16;
const roundSeconds = 1;
const minWriteRatio = 0.9;
const minReadRatio = 0.97;
const print = (line: string): void => void process.stdout.write(`${line}\n`);

function contentOfSize(bytes: number): object {
  const entryBytes = JSON.stringify(sampleConfig(1_000)).length;
  return { ...sampleConfig(0), services: Array.from({ length: bytes / entryBytes }, (_, n) => sampleConfig(n)) };
}

/** A secret or a plain password makes a write parse the contents. */
const contents = {
  medium: contentOfSize(250_000),
  mediumWithSecret: { ...contentOfSize(250_000), token: { $secret: 'token' } },
  mediumWithPassword: { ...contentOfSize(250_000), password: 'plain' },
};

/** Returns a function that changes one value of the config. */
function updaterOf({ url, configs, authorization }: Target, key: keyof typeof contents) {
  const otherFields = JSON.stringify(contents[key]).slice(1);
  let version = 0;
  return async (): Promise<void> => {
    version += 1;
    const body = `{"expectedVersion":${version},"content":{"revision":${version},${otherFields}}`;
    const headers = { ...json, authorization, 'accept-encoding': 'identity' };
    const response = await fetch(`${url}${configs}/${key}`, { method: 'PUT', headers, body });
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

function readRate(target: Target): () => Promise<number> {
  return async () => {
    const stats = await new HttpLoads(target, roundSeconds, [target.url], [target.pid]).reads();
    if (stats.errors + stats.refused > 0) throw new Error(`Some reads failed: ${JSON.stringify(stats)}`);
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

interface Comparison {
  readonly name: string;
  readonly rateOf: (node: BenchNode) => () => Promise<number>;
  /** A comparison without a target is only reported. */
  readonly minRatio?: number;
}

/** One node, as a caller with a session and one with an API token see it. */
type BenchNode = Readonly<Record<'session' | 'token', Target>>;

const comparisons: readonly Comparison[] = [
  { name: 'updates of 400 bytes, API token', rateOf: ({ token }) => smallUpdateRate(token), minRatio: minWriteRatio },
  { name: 'updates of 400 bytes, session', rateOf: ({ session }) => smallUpdateRate(session) },
  { name: 'reads', rateOf: ({ token }) => readRate(token), minRatio: minReadRatio },
  { name: 'updates of 250 kB, API token', rateOf: ({ token }) => mediumUpdateRate(token), minRatio: minWriteRatio },
  { name: 'the same with a secret', rateOf: ({ token }) => mediumUpdateRate(token, 'mediumWithSecret') },
  { name: 'the same with a plain password', rateOf: ({ token }) => mediumUpdateRate(token, 'mediumWithPassword') },
];

async function compare({ name, rateOf, minRatio }: Comparison, released: BenchNode, current: BenchNode): Promise<void> {
  const length = minRatio === undefined ? { warmUp: 2, measured: 10 } : {};
  const results = await alternate(rateOf(released), rateOf(current), length);
  const ratio = quantilesOf(results.map(({ base, tested }) => tested / base));
  const rate = median(results.map(({ tested }) => tested)).toFixed(0);
  const quartiles = `quartiles ${ratio(0.25).toFixed(2)} to ${ratio(0.75).toFixed(2)}`;
  const target = minRatio === undefined ? '' : `; target: at least ${minRatio}`;
  print(`${name}: ${rate}/s, ${ratio(0.5).toFixed(2)} of ${release} (${quartiles}${target})`);
  if (ratio(0.5) < (minRatio ?? 0)) process.exitCode = 1;
}

async function withApiToken(target: Target): Promise<Target> {
  const { url, authorization } = target;
  const { id } = await call<{ id: string }>(`${url}/v1/auth/me`, 'GET', undefined, authorization);
  const { token } = await call<{ token: string }>(
    `${url}/v1/users/${id}/tokens`,
    'POST',
    { name: 'bench' },
    authorization,
  );
  return { ...target, authorization: `Bearer ${token}` };
}

async function main(): Promise<void> {
  const directory = createBenchDirectory();
  const nodes: NodeProcess[] = [];
  const start = async (name: string, script?: string): Promise<BenchNode> => {
    const variables = { ADMIN_PASSWORD: password, SECRETS_KEYS: `bench:${'k'.repeat(32)}` };
    const node = await NodeProcess.on(join(directory, name), variables, script);
    nodes.push(node);
    await node.start();
    const session = await prepareTarget(node, connections, contents, { token: 'a token' });
    return { session, token: await withApiToken(session) };
  };
  try {
    const released = await start('released', buildRelease(release, directory));
    const current = await start('current');
    for (const comparison of comparisons) await compare(comparison, released, current);
  } finally {
    await Promise.all(nodes.map((node) => node.stop()));
  }
}

void main();

import { rmSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { Random } from '../../sim/random';
import { forcedGcOptions } from '../../support/common/forced-gc';
import { RedisServer, withoutRedis } from '../../support/storage/redis-server';
import { ClusterOfProcesses } from '../processes/cluster-of-processes';
import { storedRows } from '../processes/stored-rows';
import { ChaosClients } from './chaos-clients';
import { FaultInjector } from './fault-injector';
import { unexplainedErrors } from './log-errors';
import { collectedMegabytes, formatUsage, isFlat } from './process-memory';

/**
 * Runs three nodes, each with its own database, plus Redis and retrying clients, while one component after another is
 * killed, restarted or frozen. Prints client availability, each node's memory per minute, and unexplained log errors.
 * Fails if there are any such errors, or if too many operations were slow. Usage: `npm run chaos [-- minutes seed]`
 */
const [minutes = '15', seed = String(Date.now() % 1_000_000)] = process.argv.slice(2);
const minAvailability = 0.999;
const pollIntervalMs = 1_000;
const startedAt = performance.now();
const lengthMs = Number(minutes) * 60_000;
let isInterrupted = false;
process.once('SIGINT', () => (isInterrupted = true));

const shouldContinue = (): boolean => !isInterrupted && performance.now() - startedAt < lengthMs;

function print(line: string): void {
  process.stdout.write(`${((performance.now() - startedAt) / 1000).toFixed(0).padStart(4)} s  ${line}\n`);
}

/** Memory samples, one per minute, of the node whose process is never restarted. */
const memorySamples: number[] = [];

async function observe(cluster: ClusterOfProcesses, clients: ChaosClients): Promise<void> {
  for (let minute = 0; shouldContinue(); await wait(pollIntervalMs)) {
    clients.collect();
    if (performance.now() - startedAt < minute * 60_000) continue;
    minute = Math.floor((performance.now() - startedAt) / 60_000) + 1;
    for (const node of cluster.nodes) print(formatUsage(node));
    const megabytes = await collectedMegabytes(cluster.nodes.at(-1)!);
    if (megabytes !== undefined) memorySamples.push(megabytes);
  }
}

async function injectFaults(cluster: ClusterOfProcesses, redis: RedisServer | undefined): Promise<readonly string[]> {
  const clients = await ChaosClients.start(cluster);
  const injector = new FaultInjector(cluster, redis, new Random(Number(seed)), print);
  await Promise.all([observe(cluster, clients), injector.run(shouldContinue)]);
  const failures = [...(await clients.stop())];
  await cluster.waitForConvergence();
  const [first, ...others] = (await Promise.all(cluster.nodes.map((node) => storedRows(node)))).map((rows) =>
    JSON.stringify(rows),
  );
  if (others.some((rows) => rows !== first)) failures.push('the nodes have different rows');
  for (const availability of Object.values(clients.availabilities)) {
    print(availability.text);
    if (availability.share < minAvailability)
      failures.push(`${availability.label}: fewer than ${minAvailability * 100} % completed in time`);
  }
  print(clients.watcherSummary);
  const inMegabytes = memorySamples.map((megabytes) => megabytes.toFixed(0)).join(' ');
  const flat = { true: 'flat', false: 'growing', undefined: 'too few samples' }[`${isFlat(memorySamples)}`];
  print(`memory of the long-lived process per minute, in MB: ${inMegabytes}: ${flat}`);
  if (isFlat(memorySamples) === false) failures.push('the memory of the long-lived process keeps growing');
  print(`${injector.faultWindows.length} faults injected, seed ${seed}`);
  for (const node of cluster.nodes) {
    const errors = unexplainedErrors(node.log, injector.faultWindows);
    print(`${node.id}: ${errors.length} unexplained errors in its log`);
    failures.push(...errors.map((line) => `${node.id} logged: ${line}`));
  }
  return failures;
}

async function main(): Promise<void> {
  const redis = withoutRedis === undefined ? await RedisServer.start() : undefined;
  if (redis === undefined) print(`NOT CHECKED: Redis faults: ${withoutRedis}`);
  const variables = {
    NODE_OPTIONS: forcedGcOptions,
    RATE_LIMIT_ADMIN: '1000000',
    RATE_LIMIT_READ: '1000000',
    ...(redis && { REDIS_URL: redis.url, REDIS_MIRROR: 'true' }),
  };
  const cluster = await ClusterOfProcesses.create({ size: 3, databases: 'own', variables });
  let failures: readonly string[] = ['the run did not finish'];
  try {
    await cluster.start();
    failures = await injectFaults(cluster, redis);
  } catch (error) {
    failures = [error instanceof Error ? (error.stack ?? error.message) : String(error)];
  } finally {
    await cluster.close({ keepLogs: failures.length > 0 });
    await redis?.close();
  }
  if (failures.length === 0) return rmSync(cluster.directory, { recursive: true, force: true });
  process.exitCode = 1;
  for (const failure of failures.slice(0, 50)) print(`FAILED: ${failure}`);
  print(`${failures.length} failures; the logs are in ${cluster.directory}/logs`);
}

// Exit explicitly, so that open client connections do not delay it.
void main().finally(() => process.exit());

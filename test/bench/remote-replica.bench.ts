/**
 * Measures a read replica in another region: three voters, and a learner whose links to them are delayed.
 *
 * npm run bench -- remote-replica [ROUNDS=10] [ROUND_TRIP_MS=80]
 */
import { setTimeout as wait } from 'node:timers/promises';
import { indexOf, type NodeResponse, type Reply, replyText, send } from '../cluster/clients/request';
import { createProject } from '../cluster/clients/workload';
import type { ClusterNode } from '../cluster/processes/cluster-node';
import { type ClusterOfProcesses, withCluster } from '../cluster/processes/cluster-of-processes';
import { startRemoteReplica } from '../cluster/processes/remote-replica';
import { EventStream } from '../support/delivery/event-stream';
import { releaseTestServer, useTestServer as startTestServer } from '../support/postgres/postgres-server';
import { printTable, quantilesOf } from './load-run';

const [rounds = 10, roundTripMs = 80] = process.argv.slice(2).map(Number);
const samplesPerRound = 10;
const phaseMs = 1_500;
const keys = Array.from({ length: 8 }, (_, n) => `config-${n}`);
const [key = ''] = keys;
const timeoutMs = 30_000;

class Samples {
  readonly #values = new Map<string, number[]>();

  add(name: string, value: number): void {
    if (!this.#values.get(name)?.push(value)) this.#values.set(name, [value]);
  }

  async time(name: string, request: () => Promise<NodeResponse>): Promise<NodeResponse> {
    const startedAt = performance.now();
    const response = await request();
    this.add(name, performance.now() - startedAt);
    return response;
  }

  print(title: string, quantiles: readonly number[]): void {
    printTable(
      [title, 'Samples', ...quantiles.map((quantile) => `p${100 * quantile}`)],
      Array.from(this.#values, ([name, values]) => [
        name,
        String(values.length),
        ...quantiles.map(quantilesOf(values)).map((value) => value.toFixed(2)),
      ]),
    );
  }
}

async function requireSuccess(request: Promise<Reply>): Promise<NodeResponse> {
  const reply = await request;
  if (reply.type === 'response' && reply.status === 200) return reply;
  throw new Error(`a request failed: ${replyText(reply)}`);
}

interface Bench {
  readonly cluster: ClusterOfProcesses;
  readonly leader: ClusterNode;
  readonly replica: ClusterNode;
  readonly apiKey: string;
  update(node: ClusterNode, configKey: string): Promise<NodeResponse>;
}

async function prepare(cluster: ClusterOfProcesses): Promise<Bench> {
  const { admin } = cluster;
  const { projectId, schemaId, apiKey } = await createProject(admin, 'bench', keys);
  const configs = `/v1/projects/${projectId}/configs`;
  for (const name of keys) await admin.do('POST', configs, { key: name, schemaId, content: {} });
  const versions = new Map<string, number>();
  const update = (node: ClusterNode, configKey: string): Promise<NodeResponse> => {
    const expectedVersion = versions.get(configKey) ?? 1;
    versions.set(configKey, expectedVersion + 1);
    const body = { content: { n: expectedVersion, padding: 'x'.repeat(380) }, expectedVersion };
    return requireSuccess(admin.send(node.url, 'PUT', `${configs}/${configKey}`, { body, timeoutMs }));
  };
  const replica = await startRemoteReplica(cluster, roundTripMs);
  return { cluster, leader: await cluster.leader(), replica, apiKey, update };
}

/** Sends one request at a time, so that the figures show the network and not a queue. */
async function measureReplica({ leader, replica, apiKey, update }: Bench): Promise<void> {
  const samples = new Samples();
  const headers = { 'x-api-key': apiKey };
  const read = (query: string) => () =>
    requireSuccess(send(replica.url, { method: 'GET', path: `/v1/read/${key}?${query}`, headers, timeoutMs }));
  const stream = await EventStream.open(`${replica.url}/v1/watch?keys=${key}`, { headers });
  const hasEvent = (response: NodeResponse) => () => Number(stream.lastEventId) >= indexOf(response);
  for (let n = 0; n < rounds * samplesPerRound; n++) {
    // Without a random pause, requests would fall into step with the replica's periodic confirmations.
    await wait(Math.random() * 100);
    const local = await samples.time('read, local', read('consistency=local'));
    samples.add('X-Config-Age of a local read', Number(local.headers['x-config-age']));
    await samples.time('read, local, maxStaleness=5s', read('consistency=local&maxStaleness=5s'));
    await samples.time('read, linearizable', read('consistency=linearizable'));
    const written = await samples.time('write on the leader', () => update(leader, key));
    await Promise.all([
      samples.time('read, local, minIndex of that write', read(`consistency=local&minIndex=${indexOf(written)}`)),
      samples.time('watch event after that write', () =>
        stream.until('the event', hasEvent(written)).then(() => written),
      ),
    ]);
    await samples.time('write through the replica', () => update(replica, key));
  }
  stream.close();
  samples.print(`Replica at ${roundTripMs} ms (ms)`, [0.5, 0.95]);
}

/** Rotates the order of the conditions, because the machine's speed drifts. */
async function measureVoters({ cluster, leader, replica, update }: Bench): Promise<void> {
  const { links } = cluster;
  const conditions = Object.entries({
    nearby: (): void => undefined,
    remote: () => links.setRoundTrip(replica.id, roundTripMs),
    'cut off': () => links.partition([replica.id]),
  });
  const [latencies, ratios] = [new Samples(), new Samples()];
  // Round 0 warms the nodes up.
  for (let round = 0; round <= rounds; round++) {
    const counts = new Map<string, number>();
    const offset = round % conditions.length;
    for (const [name, apply] of [...conditions.slice(offset), ...conditions.slice(0, offset)]) {
      links.healAll();
      await cluster.waitForConvergence();
      apply();
      const endsAt = performance.now() + phaseMs;
      const write = async (configKey: string): Promise<void> => {
        while (performance.now() < endsAt) {
          await (round > 0 ? latencies : new Samples()).time(`replica ${name}`, () => update(leader, configKey));
          counts.set(name, (counts.get(name) ?? 0) + 1);
        }
      };
      await Promise.all(keys.map(write));
    }
    if (round > 0)
      for (const [name, count] of counts) ratios.add(`replica ${name}`, count / (counts.get('nearby') ?? NaN));
  }
  latencies.print(`${keys.length} writers on the leader (ms)`, [0.5, 0.95]);
  ratios.print('Writes per round, relative to a nearby replica', [0.25, 0.5, 0.75]);
}

async function main(): Promise<void> {
  await startTestServer();
  await withCluster({ size: 3 }, async (cluster) => {
    const bench = await prepare(cluster);
    await measureReplica(bench);
    await measureVoters(bench);
  }).finally(releaseTestServer);
}

void main();

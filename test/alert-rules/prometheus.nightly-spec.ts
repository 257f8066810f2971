import { spawn, spawnSync } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { stringify } from 'yaml';
import { aCertificateAuthority } from '../../libs/raft-node/test/test-certificates';
import { dashboards, queriesOf } from '../compose/dashboards';
import { eventually } from '../support/common/eventually';
import { describeUnless, withoutTools } from '../support/runner/skip-reasons';
import { freePort } from '../support/common/free-port';
import { NodeProcess } from '../support/node/node-process';
import { logIn, RemoteWorld } from '../support/node/remote-world';
import { alerts, rules, rulesDirectory } from './rules';
import { selectorTexts, withoutThresholds } from './selectors';

const adminEmail = 'admin@example.com';
const adminPassword = 'of a cluster that is scraped';
const missing = withoutTools('prometheus');
const skipReason = missing && `${missing} (apt-get install prometheus)`;

/** Starts real nodes that export every metric the rules use, with peer TLS and an unreachable Redis. */
async function threeNodes(directory: string): Promise<readonly NodeProcess[]> {
  const { cert, key, ca } = aCertificateAuthority('the cluster').issue('127.0.0.1');
  const ids = ['node-1', 'node-2', 'node-3'];
  const peers = await Promise.all(ids.map(async (id) => ({ id, address: `127.0.0.1:${await freePort()}` })));
  const shared = {
    ADMIN_EMAIL: adminEmail,
    ADMIN_PASSWORD: adminPassword,
    LOG_LEVEL: 'fatal',
    REDIS_URL: 'redis://127.0.0.1:1',
    CLUSTER_SECRET: 'a secret of more than sixteen characters',
    RATE_LIMIT_READ: '1000000',
    CLUSTER_PEERS: peers.map(({ id, address }) => `${id}=${address}`).join(),
    RAFT_TLS_CERT: cert,
    RAFT_TLS_KEY: key,
    RAFT_TLS_CA: ca,
  };
  const nodes = await Promise.all(
    peers.map(({ id, address }) =>
      // Only a node with an embedded database reports on the database's volume.
      NodeProcess.on(join(directory, id), {
        ...shared,
        NODE_ID: id,
        RAFT_LISTEN: address,
        RAFT_ADVERTISE: address,
      }),
    ),
  );
  await Promise.all(nodes.map((node) => node.start()));
  // A non-peer connection produces the rejected connections metric.
  await fetch(`http://${peers[0]?.address}`).catch(() => undefined);
  return nodes;
}

/** Starts Prometheus with the same rules as docker-compose.yml, but shorter intervals. */
async function aPrometheus(directory: string, nodes: readonly NodeProcess[]) {
  mkdirSync(directory);
  const target = {
    targets: nodes.map(({ url }) => new URL(url).host),
    labels: { namespace: 'compose', service: 'config-guardian' },
  };
  const configuration = {
    global: { scrape_interval: '1s', evaluation_interval: '1s' },
    rule_files: [join(rulesDirectory, '*.yaml')],
    scrape_configs: [{ job_name: 'config-guardian', static_configs: [target] }],
  };
  writeFileSync(join(directory, 'prometheus.yml'), stringify(configuration));
  const listen = `127.0.0.1:${await freePort()}`;
  const child = spawn(
    'prometheus',
    [
      `--config.file=${join(directory, 'prometheus.yml')}`,
      `--storage.tsdb.path=${join(directory, 'data')}`,
      `--web.listen-address=${listen}`,
    ],
    { stdio: 'ignore' },
  );
  const query = async (path: string): Promise<{ readonly status: string; readonly data: unknown }> => {
    const response = await fetch(`http://${listen}/api/v1/${path}`);
    return (await response.json()) as { status: string; data: unknown };
  };
  const hasResults = async (expr: string): Promise<boolean> => {
    const { status, data } = await query(`query?query=${encodeURIComponent(expr)}`);
    if (status !== 'success') throw new Error(`${expr}: ${JSON.stringify(data)}`);
    return (data as { result: readonly unknown[] }).result.length > 0;
  };
  return { child, query, hasResults };
}

describeUnless(skipReason, 'a Prometheus that scrapes three nodes', () => {
  const directory = mkdtempSync(join(tmpdir(), 'config-guardian-prometheus-'));
  let nodes: readonly NodeProcess[] = [];
  let prometheus: Awaited<ReturnType<typeof aPrometheus>>;
  let stopped = false;
  let traffic: Promise<void> = Promise.resolve();

  async function sendTraffic(): Promise<void> {
    const [node] = nodes as [NodeProcess];
    const world = new RemoteWorld(node.url, await logIn(node.url, adminEmail, adminPassword));
    const project = await world.aProject();
    const schema = await world.aSchema();
    const { key } = await world.aConfig(project, schema, 'app');
    const put = (body: object) => world.asAdmin('put', `/v1/projects/${project.id}/configs/${key}`).send(body);
    for (let version = 1; !stopped; version += 1) {
      for (const each of nodes) await fetch(`${each.url}/v1/read/${project.apiKey}/${key}`);
      await put({ expectedVersion: version, content: { port: version } }).expect(200);
      await put({ expectedVersion: version, content: { port: 1 } }).expect(409);
      await put({ expectedVersion: version + 1, content: { port: 'none' } }).expect(422);
      await wait(100);
    }
  }

  beforeAll(async () => {
    chmodSync(directory, 0o711);
    nodes = await threeNodes(directory);
    prometheus = await aPrometheus(join(directory, 'prometheus'), nodes);
    traffic = sendTraffic();
  });

  afterAll(async () => {
    stopped = true;
    await traffic;
    await Promise.all(nodes.map((node) => node.stop()));
    const child: ChildProcess = prometheus.child;
    child.kill();
    if (child.exitCode === null) await once(child, 'exit');
    rmSync(directory, { recursive: true, force: true });
  });

  it('returns data for every panel, rule, alert selector and threshold-free alert, with no failing rules', async () => {
    const completeQueries = [
      ...rules.filter(({ record }) => record),
      ...dashboards.flatMap(({ dashboard }) => queriesOf(dashboard)),
    ];
    const queries = [
      ...new Set([
        ...completeQueries.map(({ expr }) => expr),
        ...alerts.flatMap(({ expr }) => [withoutThresholds(expr), ...selectorTexts(expr)]),
      ]),
    ];
    expect(queries.length).toBeGreaterThan(90);
    for (const expr of queries) await eventually(expr, () => prometheus.hasResults(expr).catch(() => false));
    const { data } = await prometheus.query('rules');
    const { groups } = data as { groups: readonly { rules: readonly { name: string; health: string }[] }[] };
    const unhealthy = groups.flatMap((group) => group.rules).filter(({ health }) => health !== 'ok');
    expect([unhealthy, groups.flatMap((group) => group.rules).length]).toEqual([[], rules.length]);
  });

  it("scrapes metrics that pass promtool's naming, type and unit checks", async () => {
    const input = await (await fetch(`${nodes[0]?.url}/metrics`)).text();
    const { stdout, stderr } = spawnSync('promtool', ['check', 'metrics'], { input, encoding: 'utf8' });
    // prom-client's default metrics keep their names, which Node dashboards rely on.
    const problems = `${stdout}${stderr}`.split('\n').filter((line) => !/^$|^nodejs_active_\w+_total /.test(line));
    expect([input.includes('config_guardian_'), problems]).toEqual([true, []]);
  });
});

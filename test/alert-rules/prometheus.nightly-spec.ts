import { spawnSync } from 'node:child_process';
import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { getCACertificates, setDefaultCACertificates } from 'node:tls';
import { aCertificateAuthority } from '../../libs/raft-node/test/test-certificates';
import { dashboards, queriesOf } from '../compose/dashboards';
import { eventually } from '../support/common/eventually';
import { freePort } from '../support/common/free-port';
import { NodeProcess } from '../support/node/node-process';
import { adminEmail, adminPassword, logIn, RemoteWorld } from '../support/node/remote-world';
import { describeUnless, withoutTools } from '../support/runner/skip-reasons';
import { MonitoringStack } from './monitoring-stack';
import { alerts, rules } from './rules';
import { selectorTexts, withoutThresholds } from './selectors';

const skipReason = withoutTools('prometheus', 'prometheus-alertmanager');
const directory = mkdtempSync(join(tmpdir(), 'config-guardian-prometheus-'));
const { cert, key, ca } = aCertificateAuthority('the cluster').issue('127.0.0.1');
const panels = dashboards.flatMap(({ dashboard }) => queriesOf(dashboard));

const freeAddress = async (): Promise<string> => `127.0.0.1:${await freePort()}`;

/** A node that exports every metric that the rules use: it has TLS, an embedded database and an unreachable Redis. */
async function aNode(id: string, peerAddress: string, variables: Record<string, string> = {}): Promise<NodeProcess> {
  const port = await freePort();
  return new NodeProcess(`https://127.0.0.1:${port}`, {
    NODE_ID: id,
    DATA_DIR: join(directory, id),
    PORT: String(port),
    ADMIN_EMAIL: adminEmail,
    ADMIN_PASSWORD: adminPassword,
    LOG_LEVEL: 'fatal',
    REQUEST_TIMEOUT: '5m',
    REDIS_URL: 'redis://127.0.0.1:1',
    RATE_LIMIT_READ: '1000000',
    CLUSTER_SECRET: 'a secret of more than sixteen characters',
    WEBHOOK_ALLOWED_HOSTS: '127.0.0.1',
    TLS_CERT: cert,
    TLS_KEY: key,
    RAFT_TLS_CERT: cert,
    RAFT_TLS_KEY: key,
    RAFT_TLS_CA: ca,
    RAFT_LISTEN: peerAddress,
    RAFT_ADVERTISE: peerAddress,
    ...variables,
  });
}

async function startThreeNodes(): Promise<readonly NodeProcess[]> {
  const peers = await Promise.all([1, 2, 3].map(async (n) => ({ id: `node-${n}`, address: await freeAddress() })));
  const CLUSTER_PEERS = peers.map(({ id, address }) => `${id}=${address}`).join();
  const nodes = await Promise.all(peers.map(({ id, address }) => aNode(id, address, { CLUSTER_PEERS })));
  await Promise.all(nodes.map((node) => node.start()));
  // A non-peer connection produces the rejected connections metric.
  await fetch(`http://${peers[0]?.address}`).catch(() => undefined);
  return nodes;
}

const worldOf = async ({ url }: NodeProcess): Promise<RemoteWorld> =>
  new RemoteWorld(url, await logIn(url, adminEmail, adminPassword));

/** Repeats `step` until `work` has finished. */
async function withTraffic(step: () => Promise<unknown>, work: () => Promise<void>): Promise<void> {
  let isDone = false;
  const repeat = async (): Promise<void> => {
    while (!isDone) await step().then(() => wait(100));
  };
  await Promise.all([repeat(), work().finally(() => (isDone = true))]);
}

describeUnless(skipReason, 'the documented Prometheus configuration, with nodes that serve HTTPS', () => {
  const trustedCertificates = getCACertificates();
  let nodes: readonly NodeProcess[] = [];
  /** A node of the same cluster that cannot reach the others yet. */
  let joiningNode: NodeProcess;
  /** A cluster of one, restored from a backup of the three nodes. */
  let restoredNode: NodeProcess;
  let world: RemoteWorld;
  let stack: MonitoringStack;

  async function readPanel(title: string, service = 'config-guardian'): Promise<readonly number[]> {
    const panel = panels.find((candidate) => candidate.title === title);
    if (!panel) throw new Error(`no dashboard has the panel ${title}`);
    const samples = await stack.query(panel.expr.replaceAll('service="config-guardian"', `service="${service}"`));
    return samples.map(({ value }) => value);
  }

  async function restoreBackup(): Promise<void> {
    const backup = await fetch(`${world.url}/v1/cluster/backup`, {
      headers: { authorization: `Bearer ${world.admin.accessToken}` },
    });
    const emptyWorld = await worldOf(restoredNode);
    await emptyWorld
      .asAdmin('post', '/v1/cluster/restore')
      .type('application/gzip')
      .send(Buffer.from(await backup.arrayBuffer()))
      .expect(200);
  }

  let project: Awaited<ReturnType<RemoteWorld['aProject']>>;
  let schema: Awaited<ReturnType<RemoteWorld['aSchema']>>;
  let webhookPath: string;

  beforeAll(async () => {
    chmodSync(directory, 0o711);
    setDefaultCACertificates([ca]);
    nodes = await startThreeNodes();
    joiningNode = await aNode('joining', await freeAddress(), { CLUSTER_JOIN: await freeAddress() });
    restoredNode = await aNode('restored', await freeAddress());
    await restoredNode.start();

    world = await worldOf(nodes[0]!);
    project = await world.aProject();
    schema = await world.aSchema();
    await world.aConfig(project, schema, 'app');
    const webhook = { url: `http://${await freeAddress()}/`, events: ['rollout.halted'] };
    const { body } = await world.asAdmin('post', `/v1/projects/${project.id}/webhooks`).send(webhook).expect(201);
    webhookPath = `/v1/projects/${project.id}/webhooks/${body.id}`;
    await restoreBackup();

    const clusters = { 'config-guardian': [...nodes, joiningNode].map(({ url }) => url), restored: [restoredNode.url] };
    stack = await MonitoringStack.start({ directory: join(directory, 'monitoring'), ca, clusters });
  });

  afterAll(async () => {
    await Promise.all([...nodes, joiningNode, restoredNode].map((node) => node.stop()));
    await stack[Symbol.asyncDispose]();
    setDefaultCACertificates(trustedCertificates);
    rmSync(directory, { recursive: true, force: true });
  });

  it('returns data for every panel, rule, alert selector and threshold-free alert, with no failing rules', async () => {
    const queries = new Set([
      ...[...rules.filter(({ record }) => record), ...panels].map(({ expr }) => expr),
      ...alerts.flatMap(({ expr }) => [withoutThresholds(expr), ...selectorTexts(expr)]),
    ]);
    expect(queries.size).toBeGreaterThan(90);
    const put = (body: object) => world.asAdmin('put', `/v1/projects/${project.id}/configs/app`).send(body);
    let version = 1;
    const readAndWrite = async (): Promise<void> => {
      for (const node of nodes) await fetch(`${node.url}/v1/read/${project.apiKey}/app`);
      await put({ expectedVersion: version, content: { port: version } }).expect(200);
      await put({ expectedVersion: version, content: { port: 1 } }).expect(409);
      version += 1;
      await put({ expectedVersion: version, content: { port: 'none' } }).expect(422);
    };
    await withTraffic(readAndWrite, async () => {
      for (const expr of queries) await stack.waitFor(expr);
    });
    const { groups } = await stack.get<{ groups: readonly { rules: readonly { health: string }[] }[] }>('rules');
    expect(groups.flatMap((group) => group.rules).map(({ health }) => health)).toEqual(rules.map(() => 'ok'));
  });

  it('sees the quorum of a healthy cluster', async () => {
    const votersUp = 'service:config_guardian_voters_up:sum{service="config-guardian"}';
    await eventually('all voters are up', async (seen) => seen(await stack.query(votersUp))[0]?.value === 3);
    const quorumAlerts = 'ALERTS{alertname=~"ConfigGuardian(Absent|MajorityLost|NoLeader|MemberDown)"}';
    await eventually('no alert is even pending', async (seen) => seen(await stack.query(quorumAlerts)).length === 0);
  });

  it("scrapes metrics that pass promtool's naming, type and unit checks", async () => {
    const input = await (await fetch(`${world.url}/metrics`)).text();
    const { stdout, stderr } = spawnSync('promtool', ['check', 'metrics'], { input, encoding: 'utf8' });
    // prom-client's default metrics keep their names, which Node dashboards rely on.
    const problems = `${stdout}${stderr}`.split('\n').filter((line) => !/^$|^nodejs_active_\w+_total /.test(line));
    expect([input.includes('config_guardian_'), problems]).toEqual([true, []]);
  });

  it('shows no lag for a joining node that has no snapshot yet', async () => {
    joiningNode.launch();
    const joiningIndex = `config_guardian_raft_applied_index{instance="${new URL(joiningNode.url).host}"}`;
    await stack.waitFor(joiningIndex);
    const lags = await readPanel('Apply lag (entries)');
    expect(Math.max(...lags)).toBeLessThan(1_000);
  });

  // The restored node has had no writes, so the next tests use it in this order.
  it('counts no report of a service as a write', async () => {
    const report = (): Promise<unknown> =>
      fetch(`${restoredNode.url}/v1/watch/applied`, {
        method: 'POST',
        headers: { 'x-api-key': project.apiKey, 'content-type': 'application/json' },
        body: JSON.stringify({ app: 'shop', instance: 'a', client: 'a', index: 1 }),
      });
    const reportRate =
      'rate(config_guardian_http_request_duration_seconds_count{route="/v1/watch/applied",status="204"}[1m]) > 0';
    await withTraffic(report, () => stack.waitFor(reportRate));
    expect(await readPanel('Writes', 'restored')).toEqual([]);
    expect(await readPanel('Write latency', 'restored')).toEqual([]);
    for (const { expr } of rules.filter(({ record }) => record?.includes('write_slow')))
      expect((await stack.query(expr)).map(({ labels }) => labels['service'])).toEqual(['config-guardian']);
  });

  it('counts the configs of a changeset as config changes', async () => {
    await eventually(async () => (await readPanel('Config changes', 'restored'))[0] === 0);
    const items = ['one', 'two'].map((name) => ({
      projectId: project.id,
      key: name,
      operation: 'create',
      schemaId: schema.id,
      content: { port: 1 },
    }));
    await (await worldOf(restoredNode)).asAdmin('post', '/v1/changesets').send({ title: 'Add', items }).expect(201);
    await eventually(async () => (await readPanel('Config changes', 'restored')).some((rate) => rate > 0));
    expect(await stack.query('config_guardian_config_changes_total{service="restored"}')).toMatchObject([{ value: 2 }]);
  });

  it('sends Alertmanager an alert for the webhooks that a restore turned off, until they have new secrets', async () => {
    const listAlertingServices = async (): Promise<readonly (string | undefined)[]> =>
      (await stack.listDeliveredAlerts())
        .filter(({ alertname }) => alertname === 'ConfigGuardianWebhooksOff')
        .map(({ service }) => service);
    await eventually('the alert arrives', async (seen) => seen(await listAlertingServices()).join() === 'restored');
    await (await worldOf(restoredNode)).asAdmin('post', `${webhookPath}/rotate-secret`).send({}).expect(200);
    await eventually('the alert is resolved', async () => (await listAlertingServices()).length === 0);
  });
});

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { aCertificateAuthority } from '../../libs/raft-node/test/test-certificates';
import { dashboards, queriesOf } from '../compose/dashboards';
import { freePort } from '../support/common/free-port';
import { NodeProcess } from '../support/node/node-process';
import { recordedSeries, rules } from './rules';
import { parseMetrics, selectorsOf } from './selectors';

/** Labels that Prometheus adds to every series of a target. */
const targetLabels = new Set(['job', 'instance', 'namespace', 'service']);

describe('a running node', () => {
  const directory = mkdtempSync(join(tmpdir(), 'config-guardian-metrics-'));
  let node: NodeProcess;
  let text: string;
  let metrics: ReturnType<typeof parseMetrics>;

  beforeAll(async () => {
    const { cert, key, ca } = aCertificateAuthority('the cluster').issue('127.0.0.1');
    const peer = `127.0.0.1:${await freePort()}`;
    node = await NodeProcess.on(join(directory, 'data'), {
      RAFT_LISTEN: peer,
      CLUSTER_SECRET: 'a secret of more than sixteen characters',
      CLUSTER_PEERS: `node-1=${peer}`,
      RAFT_TLS_CERT: cert,
      RAFT_TLS_KEY: key,
      RAFT_TLS_CA: ca,
      // An unreachable Redis produces the external service metrics.
      REDIS_URL: 'redis://127.0.0.1:1',
    });
    await node.start();
    // A non-peer connection produces the rejected connections metric.
    await fetch(`http://${peer}`).catch(() => undefined);
    // An unauthenticated request produces the problems metric.
    await fetch(`${node.url}/v1/projects`);
    text = await (await fetch(`${node.url}/metrics`)).text();
    metrics = parseMetrics(text);
  });
  afterAll(async () => {
    await node.stop();
    rmSync(directory, { recursive: true, force: true });
  });

  it('exports the metrics that docs/operate/monitoring.md lists, and no others', () => {
    const exportedNames = [...text.matchAll(/^# TYPE config_guardian_(\w+) /gm)].map(([, name]) => name);
    const [, table = ''] = readFileSync('docs/operate/monitoring.md', 'utf8').split('\n## Metrics\n');
    const listed = [...table.matchAll(/^\| (`.*?) *\|/gm)].flatMap(([, cell = '']) =>
      cell.split(', ').map((name) => name.replaceAll('`', '')),
    );
    expect(listed.sort()).toEqual(exportedNames.sort());
  });

  it.each([
    ...rules.map(({ record, alert: title = record, expr }) => ({ title, expr })),
    ...dashboards.flatMap(({ dashboard }) => queriesOf(dashboard)),
  ])('exports every metric and label that $title uses', ({ expr }) => {
    const selectors = selectorsOf(expr).filter(({ metric }) => !recordedSeries.has(metric));
    const missing = selectors.flatMap(({ metric, matchers }) => {
      const labels = metrics.get(metric);
      if (!labels) return [metric];
      return matchers
        .filter(({ label }) => !targetLabels.has(label) && !labels.has(label))
        .map(({ label }) => `${metric}{${label}}`);
    });
    expect(missing).toEqual([]);
    expect(selectors.length > 0 || /\bup\{|service:/.test(expr)).toBe(true);
  });
});

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually } from '../../support/common/eventually';
import { NodeProcess } from '../../support/node/node-process';
import { OtlpReceiver } from '../../support/node/otlp-receiver';

const directory = mkdtempSync(join(tmpdir(), 'config-guardian-pushed-'));
let receiver: OtlpReceiver;
let node: NodeProcess;

beforeAll(async () => {
  receiver = await OtlpReceiver.start();
  node = await NodeProcess.onTestServer(directory, {
    OTEL_EXPORTER_OTLP_ENDPOINT: receiver.url,
    OTEL_TRACES_EXPORTER: 'none',
    OTEL_METRICS_EXPORTER: 'otlp',
    OTEL_METRIC_EXPORT_INTERVAL: '200',
    OTEL_TRACES_SAMPLER: 'xray',
  });
  await node.start();
});
afterAll(async () => {
  await node.stop();
  await receiver.stop();
  rmSync(directory, { recursive: true, force: true });
});

async function nextExport() {
  const exportsBefore = receiver.metrics.length;
  await eventually('two more exports arrive', () => receiver.metrics.length >= exportsBefore + 2);
  return new Map(receiver.metrics.at(-1)?.map((metric) => [metric.name, metric]));
}

describe('metrics over OTLP', () => {
  it('have the same names as in /metrics', async () => {
    const text = await (await fetch(`${node.url}/metrics`)).text();
    const names = [...text.matchAll(/^# TYPE (\S+) /gm)].map(([, name]) => name);
    expect(names.length).toBeGreaterThan(50);
    expect([...(await nextExport()).keys()].sort()).toEqual(names.sort());
    expect(receiver.resources[0]).toMatchObject({ 'service.name': 'config-guardian', 'service.instance.id': 'node-1' });
    expect(receiver.spans).toEqual([]);
  });

  it('are exported despite an invalid OpenTelemetry variable, which is logged once', () => {
    expect(node.output.match(/OTEL_TRACES_SAMPLER: got .* The value is ignored\./g)).toHaveLength(1);
  });

  it('have consistent counters and histograms', async () => {
    const metrics = await nextExport();
    const sync = metrics.get('config_guardian_log_sync_duration_seconds')?.histogram;
    const [point] = sync?.dataPoints ?? [];
    expect(sync?.aggregationTemporality).toBe(2);
    expect(Number(point?.count)).toBeGreaterThan(0);
    expect(point?.bucketCounts?.reduce((sum, count) => sum + Number(count), 0)).toBe(Number(point?.count));
    expect(point?.bucketCounts).toHaveLength((point?.explicitBounds?.length ?? 0) + 1);
    expect(metrics.get('config_guardian_commands_total')?.sum).toMatchObject({ isMonotonic: true });
  });

  it.each([
    ['config_guardian_raft_knows_leader', 1],
    ['config_guardian_serving', 1],
    ['config_guardian_raft_peer_lag_entries', 0],
  ])('report %s as %d on a healthy node', async (name, value) => {
    expect((await nextExport()).get(name)?.gauge?.dataPoints.map(({ asDouble }) => asDouble)).toEqual([value]);
  });

  it.each([
    'config_guardian_data_directory_free_bytes',
    'config_guardian_data_directory_size_bytes',
    'config_guardian_log_bytes',
    'config_guardian_database_pool_connections',
  ])('include %s', async (name) => {
    expect((await nextExport()).get(name)?.gauge?.dataPoints.some(({ asDouble = 0 }) => asDouble > 0)).toBe(true);
  });

  it('log one warning and keep the node ready while the receiver is unavailable', async () => {
    receiver.status = 503;
    await eventually('the failure is logged', () => node.output.includes('failed to export metrics'));
    const circuit = async (): Promise<string | undefined> =>
      /^config_guardian_circuit_state\{to="otlp",use="metrics"\} (\d)$/m.exec(
        await (await fetch(`${node.url}/metrics`)).text(),
      )?.[1];
    await eventually('the circuit is open', async () => (await circuit()) === '2');
    expect(node.output.match(/failed to export metrics/g)).toHaveLength(1);
    await node.untilReady();
    receiver.status = 200;
    expect((await nextExport()).size).toBeGreaterThan(50);
    expect(await circuit()).toBe('0');
  });

  it("are exported without reading a receiver's endless response", async () => {
    receiver.isEndless = true;
    const bytesBefore = receiver.endlessBytes;
    const sent = receiver.metrics.length;
    await eventually('five more exports arrive', () => receiver.metrics.length >= sent + 5);
    receiver.isEndless = false;
    // At most a connection's buffers per export.
    expect(receiver.endlessBytes - bytesBefore).toBeLessThan((receiver.metrics.length - sent) * 16 * 1024 ** 2);
    expect((await nextExport()).size).toBeGreaterThan(50);
  });
});

import { join } from 'node:path';
import { NodeProcess } from '../support/node/node-process';
import { OtlpReceiver } from '../support/node/otlp-receiver';
import { createBenchDirectory } from './bench-directory';
import { connections, HttpLoads } from './http-loads';
import { password, prepareTarget } from './http-target';
import { type LoadStats, median, printStats } from './load-run';

/**
 * Measures the overhead of telemetry with two nodes, alternating in one run. One writes logs and exports traces (1%
 * sampled) and metrics (every second); the other has telemetry disabled. `npm run bench -- telemetry [rounds seconds]`
 */
const [rounds = '5', seconds = '3'] = process.argv.slice(2);

const targetRatio = 0.75;
const medianRun = (all: readonly LoadStats[]): LoadStats =>
  [...all].sort((a, b) => a.perSecond - b.perSecond)[all.length >> 1] as LoadStats;

async function aNode(directory: string, name: string, variables: Readonly<Record<string, string>>) {
  const merged = { ADMIN_PASSWORD: password, ACCESS_TOKEN_TTL: '1d', LOG_LEVEL: 'info', ...variables };
  const node = await NodeProcess.on(join(directory, name), merged);
  await node.start();
  const target = await prepareTarget(node, connections);
  return { node, loads: new HttpLoads(target, Number(seconds)), read: `/v1/read/${target.apiKey}/config-1` };
}

type Node = Awaited<ReturnType<typeof aNode>>;
const kinds: Readonly<Record<string, (node: Node) => Promise<LoadStats>>> = {
  reads: ({ loads, read }) => loads.get(read),
  writes: ({ loads }) => loads.updates(),
};

async function measure(nodes: Readonly<Record<'on' | 'off', Node>>): Promise<void> {
  const medians: Record<string, LoadStats> = {};
  const ratios: string[] = [];
  for (const [kind, run] of Object.entries(kinds)) {
    const results: Record<'on' | 'off', LoadStats[]> = { on: [], off: [] };
    for (const node of Object.values(nodes)) await run(node); // warm-up
    for (let round = 0; round < Number(rounds); round++) {
      // Alternate which node goes first.
      const order = round % 2 === 0 ? (['on', 'off'] as const) : (['off', 'on'] as const);
      for (const mode of order) results[mode].push(await run(nodes[mode]));
    }
    const medianRatio = (value: (on: LoadStats, off: LoadStats) => number): string =>
      median(results.on.map((on, round) => value(on, results.off[round] as LoadStats))).toFixed(2);
    const rate = medianRatio((on, off) => on.perSecond / off.perSecond);
    const cpu = medianRatio((on, off) => off.cpu / on.cpu);
    if (Number(rate) < targetRatio) process.exitCode = 1;
    ratios.push(
      `${kind}, everything on / off: ${rate} by rate, ${cpu} by CPU time (target ${targetRatio.toFixed(2)} and above)`,
    );
    for (const mode of ['on', 'off'] as const) medians[`${kind}, ${mode}`] = medianRun(results[mode]);
  }
  printStats(medians);
  process.stdout.write(`${ratios.join('\n')}\n`);
}

async function main(): Promise<void> {
  const directory = createBenchDirectory();
  const receiver = await OtlpReceiver.start();
  const started: Node[] = [];
  try {
    const on = await aNode(directory, 'on', {
      OTEL_EXPORTER_OTLP_ENDPOINT: receiver.url,
      OTEL_TRACES_SAMPLER: 'parentbased_traceidratio',
      OTEL_TRACES_SAMPLER_ARG: '0.01',
      OTEL_METRICS_EXPORTER: 'otlp',
      OTEL_METRIC_EXPORT_INTERVAL: '1000',
    });
    started.push(on);
    const off = await aNode(directory, 'off', { LOG_LEVEL: 'silent' });
    started.push(off);
    await measure({ on, off });
    process.stdout.write(`received: ${receiver.spans.length} spans, ${receiver.metrics.length} metric exports\n`);
  } finally {
    await Promise.all(started.map(({ node }) => node.stop()));
    await receiver.stop();
  }
}

void main();

import { planUndo } from '@config-guardian/values';
import { loadavg } from 'node:os';
import { GCProfiler } from 'node:v8';
import { patchContent, replacementPatch } from '../../apps/server/src/changes/changesets/patches/patch-content';
import { previewDiff } from '../../apps/server/src/content/configs/diff/diff-preview';
import { RawClient } from '../support/limits/raw-client';
import { NodeProcess } from '../support/node/node-process';
import { createBenchDirectory } from './bench-directory';
import { HealthProbe } from './health-probe';
import { password } from './http-target';
import { printTable } from './load-run';

/**
 * Measures the diff, merge and undo of large texts: how their CPU time and allocations grow with the size, and how long
 * they keep a node from responding to /health, including the work in `apply`.
 * `npm run bench -- text [growth|waits] [pattern of shapes]`
 */
const [part, filter = ''] = process.argv.slice(2);
/** For merge, diff, undo and temporary changes. Steps that write get the limit of other writes of this size. */
const maxWaitsMs = [100, 50, 100, 100];
/** Leaves room for the edits within the limit of 1 MiB. */
const fullBytes = 1_040_000;
/** The limit is 20, and the benchmark adds one more of its own. */
const temporaryChanges = 19;

interface Shape {
  /** The length of a line in JSON, where the line feed takes two characters. */
  readonly lineBytes: number;
  readonly line: (n: number) => string;
  /** The change edits every line whose number is a multiple of this. By default it edits four. */
  readonly every?: number;
  /** The size on a node, if a change request on `fullBytes` would exceed the size limit of a changeset. */
  readonly storedBytes?: number;
}

const numbered = (width: number) => (n: number) => String(n).padStart(width, 'k');
const shapes: Readonly<Record<string, Shape>> = {
  'few edits': { lineBytes: 40, line: numbered(38) },
  'all lines changed': { lineBytes: 40, line: numbered(38), every: 1 },
  'all of 130,000 short lines changed': { lineBytes: 8, line: numbered(6), every: 1 },
  'every fifth of 2,900 long lines': { lineBytes: 360, line: numbered(358), every: 5 },
  'identical lines': { lineBytes: 12, line: () => 'allow all;' },
  'empty lines': { lineBytes: 2, line: () => '', storedBytes: 900_000 },
};

const selectedShapes = Object.entries(shapes).filter(([name]) => new RegExp(filter).test(name));

const linesOf = ({ lineBytes, line }: Shape, bytes: number): string[] =>
  Array.from({ length: Math.floor(bytes / lineBytes) }, (_, n) => line(n));

/** Leaves the last line to a concurrent edit. */
const change = (lines: readonly string[], { every = lines.length >> 2 }: Shape): string[] =>
  lines.map((line, n) => (n % every === 0 && n < lines.length - 1 ? `#${line.slice(1)}` : line));

/** Returns the lowest CPU time of three runs, and the memory that a run allocates. */
function measure(work: () => unknown): string {
  const runs = [0, 1, 2].map(() => {
    const profiler = new GCProfiler();
    profiler.start();
    const [heapBefore, cpuBefore] = [process.memoryUsage().heapUsed, process.cpuUsage()];
    work();
    const { user, system } = process.cpuUsage(cpuBefore);
    let bytes = process.memoryUsage().heapUsed - heapBefore;
    for (const { beforeGC, afterGC } of profiler.stop().statistics)
      bytes += beforeGC.heapStatistics.usedHeapSize - afterGC.heapStatistics.usedHeapSize;
    return { ms: (user + system) / 1_000, megabytes: bytes / 1e6 };
  });
  const lowest = (field: 'ms' | 'megabytes'): string => Math.min(...runs.map((run) => run[field])).toFixed(0);
  return `${lowest('ms')} ms, ${lowest('megabytes')} MB`;
}

function measureGrowth(shape: Shape, bytes: number): readonly string[] {
  const lines = linesOf(shape, bytes);
  const changed = change(lines, shape);
  const [before = '', after = '', concurrent = '', both = ''] = [
    lines,
    changed,
    lines.with(-1, 'last'),
    changed.with(-1, 'last'),
  ].map((text) => JSON.stringify(text.join('\n')));
  const edit = { patch: replacementPatch(after), maxDepth: 1 };
  const { guards: expected } = patchContent({ ...edit, content: before }) as { guards: string };
  const stateOf = (content: string) => ({ content, schemaId: '', baseVersion: null });
  return [
    () => previewDiff({ before, after, limit: 1 }),
    () => patchContent({ ...edit, content: concurrent, guards: { isScheduled: false, expected } }),
    () =>
      planUndo({ before: stateOf(before), after: stateOf(after), current: stateOf(both), overdue: [], running: [] }),
  ].map(measure);
}

async function measureWaits(client: RawClient, health: HealthProbe, shape: Shape, name: string): Promise<number[]> {
  const { id: schemaId } = await client.ok('POST', '/v1/schemas', { name, content: {} });
  const { id: projectId } = await client.ok('POST', '/v1/projects', { name });
  const configs = `/v1/projects/${projectId}/configs`;
  await client.ok('POST', configs, {
    key: 'conf',
    schemaId,
    content: linesOf(shape, shape.storedBytes ?? fullBytes).join('\n'),
  });
  const editOf = async (edit: (lines: string[]) => string[]) => {
    const { content } = await client.ok<{ content: string }>('GET', `${configs}/conf`);
    const patch = [{ op: 'replace', path: '', value: edit(content.split('\n')).join('\n') }];
    return { title: 'Edit', items: [{ projectId, key: 'conf', operation: 'patch', patch }] };
  };
  const write = async (edit: (lines: string[]) => string[]) =>
    client.ok<{ index: number }>('POST', '/v1/changesets', await editOf(edit));
  const propose = async (edit: (lines: string[]) => string[], options = {}) => {
    const input = { ...(await editOf(edit)), ...options };
    return client.ok<{ id: string; hash: string }>('POST', '/v1/requests', input);
  };
  const until = new Date(Date.now() + 3_600_000).toISOString();
  const steps = {
    async merge() {
      const { id, hash } = await propose((lines) => change(lines, shape));
      await write((lines) => lines.with(-1, 'last'));
      await client.ok('POST', `/v1/requests/${id}/publish`, { hash });
    },
    async diff() {
      await client.ok('GET', `${configs}/conf/revisions?changes=true&content=false`);
      await client.ok('GET', `/v1/activity?projectId=${projectId}`);
    },
    async undo() {
      const {
        items: [{ index } = { index: 0 }],
      } = await client.ok<{ items: { index: number }[] }>('GET', `/v1/activity?projectId=${projectId}&limit=1`);
      await write((lines) => lines.with(-1, 'later'));
      const { items } = await client.ok<{ items: object[] }>('POST', `/v1/activity/${index}/undo`, {});
      await client.ok('POST', '/v1/changesets', { title: 'Undo', reverts: index, items });
    },
    async temporary() {
      for (let n = 1; n <= temporaryChanges; n++)
        await propose((lines) => lines.with(n * 140 + 1, `temporary ${n}`), { until });
      const { id } = await propose((lines) => change(lines, shape), { until });
      await write((lines) => lines.with(-1, 'latest'));
      await client.ok('POST', `/v1/requests/${id}/expire`, {});
    },
  };
  const waits: number[] = [];
  for (const step of Object.values(steps)) waits.push(await health.maxLatencyDuring(step));
  return waits;
}

async function printWaits(): Promise<void> {
  const directory = createBenchDirectory();
  const node = await NodeProcess.on(directory, { ADMIN_PASSWORD: password, ACCESS_TOKEN_TTL: '1d' });
  await node.start();
  try {
    const [client, health] = [await RawClient.logIn(node.url, password), await HealthProbe.of(node)];
    const rows: string[][] = [];
    try {
      for (const [name, shape] of selectedShapes) {
        const waits = await measureWaits(client, health, shape, `text-${rows.length}`);
        process.stderr.write(`${name}: ${waits.map((ms) => ms.toFixed(0)).join(', ')} ms\n`);
        if (waits.some((ms, step) => ms > (maxWaitsMs[step] ?? 0))) process.exitCode = 1;
        rows.push([name, ...waits.map((ms) => ms.toFixed(0))]);
      }
    } finally {
      await health.close();
      printTable(['longest wait in ms', 'merge', 'diff', 'undo', '20 temporary changes'], rows);
    }
  } finally {
    await node.stop();
  }
}

async function main(): Promise<void> {
  if (part !== 'waits')
    printTable(
      ['CPU time and allocations', 'kB', 'diff', 'merge', 'undo'],
      selectedShapes.flatMap(([name, shape]) =>
        [fullBytes / 4, fullBytes / 2, fullBytes].map((bytes) => [
          name,
          `${bytes / 1_000}`,
          ...measureGrowth(shape, bytes),
        ]),
      ),
    );
  if (part !== 'growth') await printWaits();
  process.stdout.write(`Load average: ${loadavg()[0]?.toFixed(1)}\n`);
}

void main();

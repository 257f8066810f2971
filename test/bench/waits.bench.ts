import { mkdtempSync, rmSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { eventually } from '../support/common/eventually';
import { NodeProcess } from '../support/node/node-process';
import { HealthProbe } from './health-probe';
import { password } from './http-target';
import { LargeProject } from './large-project';
import { printTable } from './load-run';
import { measureLargeRequests } from './large-request-latency';

/**
 * Measures how long the largest possible requests block other requests: the slowest response from /health, which does
 * no work itself, while each one runs. `npm run bench -- waits [name filter]`
 */
const [filter = ''] = process.argv.slice(2);
const [projectSize, importSize, configsPerSchema, fieldsPerObject, streams] = [50_000, 100_000, 30_000, 60_000, 9_000];
const pauseMs = 2_000;
const dayMs = 24 * 3_600_000;
const variables = { ADMIN_PASSWORD: password, ACCESS_TOKEN_TTL: '1d', MAX_REQUEST_BYTES: '8MiB' };
const clockAheadScript = join(process.cwd(), 'test', 'support', 'preloads', 'clock-ahead.cjs');

interface Case {
  readonly name: string;
  /** Sets up the case and returns the operation to measure. */
  readonly prepare: (project: LargeProject, node: NodeProcess) => Promise<() => Promise<unknown>>;
  readonly configs: number;
}

const buildImport = (count: number, content: (n: number) => unknown = (n) => n): string => {
  const configs = Array.from(
    { length: count },
    (_, n) => [`new-${n}`, { schema: 'any', content: content(n) }] as const,
  );
  return JSON.stringify({ format: 1, schemas: { any: true }, configs: Object.fromEntries(configs) });
};

const buildObject = (fieldCount: number, add = 0): object =>
  Object.fromEntries(Array.from({ length: fieldCount }, (_, n) => [`m${n}`, n + add]));

const withAliases = (count: number): string => {
  const aliases = Array.from({ length: count }, () => '*a').join(', ');
  return `format: 1\nschemas:\n  any: true\nconfigs:\n  aliases:\n    schema: any\n    content: {one: &a 1, all: [${aliases}]}\n`;
};

async function openStreams(url: string, apiKey: string): Promise<readonly Socket[]> {
  const { hostname, port } = new URL(url);
  const open = (): Promise<Socket> =>
    new Promise((resolve, reject) => {
      const socket = connect({ host: hostname, port: Number(port) }, () =>
        socket.write(
          `GET /v1/watch/${apiKey} HTTP/1.1\r\nHost: node\r\nX-Config-App: bench\r\nX-Config-Instance: bench\r\n\r\n`,
        ),
      );
      socket.once('data', () => resolve(socket.resume())).once('error', reject);
    });
  const opened: Socket[] = [];
  while (opened.length < streams) opened.push(...(await Promise.all(Array.from({ length: 100 }, open))));
  return opened;
}

const cases: readonly Case[] = [
  { name: 'nothing', configs: 0, prepare: async () => () => wait(2 * pauseMs) },
  {
    name: `a project of ${projectSize} configs is deleted`,
    configs: projectSize,
    prepare: async (project) => () => project.delete(),
  },
  {
    name: 'that project is restored',
    configs: projectSize,
    prepare: async (project) => {
      await project.delete();
      return () => project.restore();
    },
  },
  { name: 'a changeset of 200 items, 4 MB', configs: 200, prepare: async (project) => () => project.change(19_000) },
  {
    name: `${importSize} configs are imported, dry run`,
    configs: 0,
    prepare: async (project) => () => project.import(buildImport(importSize), 'dryRun=true'),
  },
  {
    name: `${importSize / 10} configs are imported`,
    configs: 0,
    prepare: async (project) => () => project.import(buildImport(importSize / 10)),
  },
  {
    name: `YAML with ${importSize} aliases is imported, dry run`,
    configs: 0,
    prepare: async (project) => () => project.import(withAliases(importSize), 'dryRun=true', 'application/yaml'),
  },
  {
    name: `${importSize / 10} configs are promoted, dry run`,
    configs: importSize / 10,
    prepare: async (project) => project.preparePromotion({ dryRun: true }),
  },
  {
    name: `${importSize / 10} configs are promoted`,
    configs: importSize / 10,
    prepare: async (project) => project.preparePromotion({}),
  },
  {
    name: `a schema with ${configsPerSchema} configs is changed`,
    configs: configsPerSchema,
    prepare: async (project) => () => project.changeSchema(),
  },
  ...[fieldsPerObject, 200_000].map((fieldCount): Case => ({
    name: `8 objects with ${fieldCount} fields are validated concurrently`,
    configs: 1,
    prepare: async (project) => {
      const content = JSON.stringify(buildObject(fieldCount));
      return () => Promise.allSettled(Array.from({ length: 8 }, () => project.validate(content)));
    },
  })),
  {
    name: `an object with ${fieldsPerObject} fields is changed, compared and read`,
    configs: 0,
    prepare: async (project) => {
      await project.import(buildImport(1, () => buildObject(fieldsPerObject)));
      return () => project.changeAndCompare('new-0', buildObject(fieldsPerObject, 1));
    },
  },
  {
    name: `${streams} streams close simultaneously`,
    configs: 1,
    prepare: async (project, node) => {
      const opened = await openStreams(node.url, project.apiKey);
      await wait(pauseMs);
      return async () => {
        for (const socket of opened) socket.destroy();
        await wait(2 * pauseMs);
      };
    },
  },
  {
    name: `a project with ${streams} streams is deleted`,
    configs: 1,
    prepare: async (project, node) => {
      await openStreams(node.url, project.apiKey);
      await wait(pauseMs);
      return async () => {
        await project.delete();
        await wait(2 * pauseMs);
      };
    },
  },
];

/** Restarts the node a day later, when the deleted project is purged. */
async function measurePurge(directory: string): Promise<readonly string[]> {
  const before = await NodeProcess.on(directory, variables);
  await before.start();
  await (await LargeProject.create(before.url, projectSize)).delete();
  await before.stop();
  const node = await NodeProcess.on(
    directory,
    { ...variables, CLOCK_AHEAD_MS: String(dayMs + 60_000) },
    clockAheadScript,
  );
  await node.start();
  const health = await HealthProbe.of(node);
  const startedAt = performance.now();
  const slowest = await health.maxLatencyDuring(() => waitUntilPurged(node.url));
  await health.close();
  await node.stop();
  return [`its ${projectSize} configs are purged a day later`, ...formatResult(startedAt, slowest)];
}

async function waitUntilPurged(url: string): Promise<void> {
  const project = await LargeProject.logIn(url);
  const isRemoved = async (): Promise<boolean> => {
    const { items } = JSON.parse(await project.request('/v1/audit?command=project.remove')) as {
      items: readonly object[];
    };
    return items.length > 0;
  };
  await eventually('the project is purged', isRemoved, Infinity);
}

const formatResult = (startedAt: number, slowest: number): readonly string[] => [
  ((performance.now() - startedAt) / 1000).toFixed(1),
  slowest.toFixed(0),
];

async function measure(directory: string, { configs, prepare }: Case): Promise<readonly string[]> {
  const node = await NodeProcess.on(directory, variables);
  await node.start();
  try {
    const work = await prepare(await LargeProject.create(node.url, configs), node);
    await wait(pauseMs);
    const health = await HealthProbe.of(node);
    const startedAt = performance.now();
    const slowest = await health.maxLatencyDuring(work);
    await health.close();
    return formatResult(startedAt, slowest);
  } finally {
    await node.stop();
  }
}

async function main(): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), 'waits-bench-'));
  const rows: (readonly string[])[] = [];
  const add = (row: readonly string[]): void => {
    process.stderr.write(`${row.join(' | ')}\n`);
    rows.push(row);
  };
  try {
    for (const [index, benchCase] of cases.entries())
      if (benchCase.name.includes(filter))
        add([benchCase.name, ...(await measure(join(directory, String(index)), benchCase))]);
    for await (const row of measureLargeRequests(directory, variables, filter)) add(row);
    if ('purged'.includes(filter)) add(await measurePurge(join(directory, 'removed')));
    printTable(
      ['While', 'seconds', 'slowest /health, ms'],
      rows.map((row) => [...row]),
    );
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

void main();

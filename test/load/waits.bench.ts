import { mkdtempSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { eventually } from '../support/eventually';
import { NodeProcess } from '../support/node-process';
import { HealthWatch } from './health-watch';
import { password } from './http-target';
import { LargeProject } from './large-project';
import { printTable } from './load-run';
import { waitsInTwoDimensions } from './two-dimensions';

/**
 * Measures how long the largest possible requests block other requests: the slowest response from /health, which does
 * no work itself, while each one runs. `npm run bench:waits [-- name filter]`
 */
const [wanted = ''] = process.argv.slice(2);
const [many, most, ofSchema, ofObject, streams] = [50_000, 100_000, 30_000, 60_000, 9_000];
const pauseMs = 2_000;
const day = 24 * 3_600_000;
const variables = { ADMIN_PASSWORD: password, ACCESS_TOKEN_TTL: '1d', MAX_REQUEST_BYTES: '8MiB' };
const ahead = join(process.cwd(), 'test', 'support', 'clock-ahead.cjs');

interface Case {
  readonly name: string;
  /** Sets up the case and returns the operation to measure. */
  readonly prepare: (project: LargeProject, node: NodeProcess) => Promise<() => Promise<unknown>>;
  readonly configs: number;
}

const small = (count: number, content: (n: number) => unknown = (n) => n): string => {
  const configs = Array.from(
    { length: count },
    (_, n) => [`new-${n}`, { schema: 'any', content: content(n) }] as const,
  );
  return JSON.stringify({ format: 1, schemas: { any: true }, configs: Object.fromEntries(configs) });
};

const objectOf = (members: number, add = 0): object =>
  Object.fromEntries(Array.from({ length: members }, (_, n) => [`m${n}`, n + add]));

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
    name: `a project of ${many} configs is deleted`,
    configs: many,
    prepare: async (project) => () => project.delete(),
  },
  {
    name: 'that project is restored',
    configs: many,
    prepare: async (project) => {
      await project.delete();
      return () => project.restore();
    },
  },
  { name: 'a changeset of 200 items, 4 MB', configs: 200, prepare: async (project) => () => project.change(19_000) },
  {
    name: `${most} configs are imported, dry run`,
    configs: 0,
    prepare: async (project) => () => project.import(small(most), 'dryRun=true'),
  },
  {
    name: `${most / 10} configs are imported`,
    configs: 0,
    prepare: async (project) => () => project.import(small(most / 10)),
  },
  {
    name: `YAML with ${most} aliases is imported, dry run`,
    configs: 0,
    prepare: async (project) => () => project.import(withAliases(most), 'dryRun=true', 'application/yaml'),
  },
  {
    name: `${most / 10} configs are promoted, dry run`,
    configs: most / 10,
    prepare: async (project) => project.promotion({ dryRun: true }),
  },
  { name: `${most / 10} configs are promoted`, configs: most / 10, prepare: async (project) => project.promotion({}) },
  {
    name: `a schema with ${ofSchema} configs is changed`,
    configs: ofSchema,
    prepare: async (project) => () => project.changeSchema(),
  },
  ...[ofObject, 200_000].map((members): Case => ({
    name: `8 objects with ${members} fields are validated concurrently`,
    configs: 1,
    prepare: async (project) => {
      const content = JSON.stringify(objectOf(members));
      return () => Promise.allSettled(Array.from({ length: 8 }, () => project.validate(content)));
    },
  })),
  {
    name: `an object with ${ofObject} fields is changed, compared and read`,
    configs: 0,
    prepare: async (project) => {
      await project.import(small(1, () => objectOf(ofObject)));
      return () => project.changeAndCompare('new-0', objectOf(ofObject, 1));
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
async function removal(directory: string): Promise<readonly string[]> {
  const before = await NodeProcess.on(directory, variables);
  await before.start();
  await (await LargeProject.on(before.url, many)).delete();
  await before.stop();
  const node = await NodeProcess.on(directory, { ...variables, CLOCK_AHEAD_MS: String(day + 60_000) }, ahead);
  await node.start();
  const health = await HealthWatch.of(node);
  const from = performance.now();
  const slowest = await health.during(() => untilRemoved(node.url));
  await health.close();
  await node.stop();
  return [`its ${many} configs are purged a day later`, ...figures(from, slowest)];
}

async function untilRemoved(url: string): Promise<void> {
  const project = await LargeProject.logIn(url);
  const isRemoved = async (): Promise<boolean> => {
    const { items } = JSON.parse(await project.ask('/v1/audit?command=project.remove')) as { items: readonly object[] };
    return items.length > 0;
  };
  await eventually('the project is purged', isRemoved, Infinity);
}

const figures = (from: number, slowest: number): readonly string[] => [
  ((performance.now() - from) / 1000).toFixed(1),
  slowest.toFixed(0),
];

async function measure(directory: string, { configs, prepare }: Case): Promise<readonly string[]> {
  const node = await NodeProcess.on(directory, variables);
  await node.start();
  try {
    const work = await prepare(await LargeProject.on(node.url, configs), node);
    await wait(pauseMs);
    const health = await HealthWatch.of(node);
    const from = performance.now();
    const slowest = await health.during(work);
    await health.close();
    return figures(from, slowest);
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
    for (const [place, one] of cases.entries())
      if (one.name.includes(wanted)) add([one.name, ...(await measure(join(directory, String(place)), one))]);
    for await (const row of waitsInTwoDimensions(directory, variables, wanted)) add(row);
    if ('purged'.includes(wanted)) add(await removal(join(directory, 'removed')));
    printTable(
      ['While', 'seconds', 'slowest /health, ms'],
      rows.map((row) => [...row]),
    );
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

main().catch((error: unknown) => {
  process.stderr.write(`${error instanceof Error ? error.stack : String(error)}\n`);
  process.exit(1);
});

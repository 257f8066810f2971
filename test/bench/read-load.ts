import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { cpuTime } from './cpu-time';
import { runLoad } from './load-run';

/** A request that is sent repeatedly to one server over keep-alive connections. */
export interface ReadLoad {
  readonly url: string;
  /** If set, the request is a POST with this JSON body. */
  readonly body?: string;
  /** The Origin header, for cross-origin requests. */
  readonly origin?: string;
  readonly authorization?: string;
  /** The server process and the processes that it depends on. */
  readonly pids: readonly number[];
}

/** Latencies are in milliseconds, and CPU times in microseconds per request. */
export interface ReadStats {
  readonly perSecond: number;
  readonly p50: number;
  readonly p95: number;
  readonly p99: number;
  /** Missing responses and responses other than 200. */
  readonly errors: number;
  readonly serverCpu: number;
  /** CPU time used by the load generator, which shares the machine with the server. */
  readonly loadCpu: number;
}

export const generator = spawnSync('wrk', ['-v']).error === undefined ? 'wrk' : 'autocannon';

export const totalCpuTime = (pids: readonly number[]): number => pids.reduce((sum, pid) => sum + cpuTime(pid).own, 0);

/** Runs at maximum throughput: each connection sends its next request as soon as it gets a response. */
export const closedLoop = (target: ReadLoad, connections: number, seconds: number): Promise<ReadStats> =>
  generator === 'wrk' ? runWrk(target, connections, seconds) : runAutocannon(target, connections, seconds);

interface WrkStats {
  readonly requests: number;
  readonly microseconds: number;
  readonly p50: number;
  readonly p95: number;
  readonly p99: number;
  readonly errors: number;
  /** The number of responses that wrk counts as HTTP errors. */
  readonly refused: number;
  readonly cpuSeconds: number;
}

/** Uses one thread, because a second would compete with the server for its core. */
async function runWrk(
  { url, body, origin, authorization, pids }: ReadLoad,
  connections: number,
  seconds: number,
): Promise<ReadStats> {
  const script = join(process.cwd(), 'test', 'bench', 'wrk.lua');
  const before = totalCpuTime(pids);
  const child = spawn('wrk', ['-t1', `-c${connections}`, `-d${seconds}s`, '-s', script, url], {
    env: {
      PATH: process.env.PATH,
      ...(body !== undefined && { WRK_METHOD: 'POST', WRK_BODY: body }),
      ...(origin !== undefined && { WRK_ORIGIN: origin }),
      ...(authorization !== undefined && { WRK_AUTHORIZATION: authorization }),
    },
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  const exited = once(child, 'exit');
  const output = await text(child.stderr);
  await exited;
  const serverMicroseconds = totalCpuTime(pids) - before;
  const line = /^\{.*\}$/m.exec(output)?.[0];
  if (line === undefined) throw new Error(`wrk against ${url}: ${output}`);
  const stats = JSON.parse(line) as WrkStats;
  return {
    perSecond: stats.requests / (stats.microseconds / 1e6),
    p50: stats.p50 / 1000,
    p95: stats.p95 / 1000,
    p99: stats.p99 / 1000,
    errors: stats.errors + stats.refused,
    serverCpu: serverMicroseconds / stats.requests,
    loadCpu: (stats.cpuSeconds * 1e6) / stats.requests,
  };
}

async function runAutocannon(
  { url, body, origin, authorization, pids }: ReadLoad,
  connections: number,
  seconds: number,
): Promise<ReadStats> {
  const before = process.cpuUsage();
  const post = body !== undefined && { method: 'POST' as const, headers: { 'content-type': 'application/json' }, body };
  const { cpu, refused, errors, perSecond, ...stats } = await runLoad({
    url,
    pid: pids,
    connections,
    duration: seconds,
    headers: { ...(origin !== undefined && { origin }), ...(authorization !== undefined && { authorization }) },
    ...post,
  });
  const { user, system } = process.cpuUsage(before);
  const { p50, p95, p99 } = stats;
  const loadCpu = (user + system) / (perSecond * seconds);
  return { perSecond, p50, p95, p99, errors: errors + refused, serverCpu: cpu, loadCpu };
}

// Sends the reports of instances, and measures what they cost the nodes.
import { replyText, send } from '../cluster/clients/request';
import type { NodeProcess } from '../support/node/node-process';
import { cpuTime } from './cpu-time';

const timeoutMs = 60_000;

export async function call(url: string, headers: Record<string, string>, path: string, body?: object) {
  const reply = await send(url, { method: body ? 'POST' : 'GET', path, body, headers, timeoutMs });
  if (reply.type !== 'response' || reply.status >= 300) throw new Error(`${path}: ${replyText(reply)}`);
  return reply.body;
}

/** The counters of a Node service that handles ten requests a second. */
export function goodWork(duration: number): object {
  const requests = { all: 10 * duration, bad: 0 };
  return {
    seconds: duration,
    responses: requests,
    refusals: requests,
    calls: requests,
    latency: { all: requests.all, totalMs: 20 * requests.all },
    stalls: { all: duration, bad: 0 },
  };
}

/** Includes the node's database. */
export function cpuMicrosecondsOf({ pid }: NodeProcess): number {
  const { own, descendants } = cpuTime(pid);
  return own + descendants;
}

export const totalOf = (values: readonly number[]): number => values.reduce((total, value) => total + value);

/** Returns the cores that each node used during `work`. */
export async function coresDuring(
  nodes: readonly NodeProcess[],
  work: () => Promise<unknown>,
): Promise<readonly number[]> {
  const microseconds = () => nodes.map(cpuMicrosecondsOf);
  const [before, startedAt] = [microseconds(), performance.now()];
  await work();
  const elapsed = (performance.now() - startedAt) * 1_000;
  return microseconds().map((after, n) => (after - (before[n] ?? 0)) / elapsed);
}

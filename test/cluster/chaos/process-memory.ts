import { readdirSync } from 'node:fs';
import { collect, residentKb } from '../../support/collecting';
import type { ClusterNode } from '../processes/cluster-node';

interface Held {
  readonly megabytes: number;
  readonly files: number;
}

/**
 * Returns the resident memory and open file count of the node's process. Undefined if there is no /proc or no such
 * process.
 */
export function held({ pid }: Pick<ClusterNode, 'pid'>): Held | undefined {
  if (pid === undefined) return undefined;
  try {
    return { megabytes: residentKb(pid) / 1024, files: readdirSync(`/proc/${pid}/fd`).length };
  } catch {
    return undefined;
  }
}

/** Returns the memory in MB after a garbage collection. The process must have been started with the GC options. */
export async function collectedMegabytes(node: Pick<ClusterNode, 'pid'>): Promise<number | undefined> {
  if (node.pid === undefined) return undefined;
  await collect([node.pid]);
  return held(node)?.megabytes;
}

export function holdings(node: ClusterNode): string {
  const { pid, id } = node;
  if (pid === undefined) return `${id} is down`;
  const now = held(node);
  return now
    ? `${id} ${now.megabytes.toFixed(0)} MB and ${now.files} files after ${Math.round(node.uptimeMs / 1000)} s`
    : `${id} cannot be measured (there is no /proc, or the process just exited)`;
}

/** Caches and compiled code grow during the first minutes. Growth beyond this factor after that is a leak. */
const mostGrowth = 1.25;
const least = 9;

/**
 * Whether memory sampled at equal intervals has stopped growing. Compares the medians of the last two thirds of the
 * samples. Returns undefined if there are too few.
 */
export function isFlat(megabytes: readonly number[]): boolean | undefined {
  if (megabytes.length < least) return undefined;
  const third = Math.floor(megabytes.length / 3);
  const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0;
  return median(megabytes.slice(-third)) <= mostGrowth * median(megabytes.slice(-2 * third, -third));
}

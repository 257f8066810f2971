import { readdirSync } from 'node:fs';
import { forceGc, residentKb } from '../../support/common/forced-gc';
import type { ClusterNode } from '../processes/cluster-node';

interface ResourceUsage {
  readonly megabytes: number;
  readonly files: number;
}

/**
 * Returns the resident memory and open file count of the node's process. Undefined if there is no /proc or no such
 * process.
 */
export function resourceUsage({ pid }: Pick<ClusterNode, 'pid'>): ResourceUsage | undefined {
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
  await forceGc([node.pid]);
  return resourceUsage(node)?.megabytes;
}

export function formatUsage(node: ClusterNode): string {
  const { pid, id } = node;
  if (pid === undefined) return `${id} is down`;
  const usage = resourceUsage(node);
  return usage
    ? `${id} ${usage.megabytes.toFixed(0)} MB and ${usage.files} files after ${Math.round(node.uptimeMs / 1000)} s`
    : `${id} cannot be measured (there is no /proc, or the process just exited)`;
}

/** Caches and compiled code grow during the first minutes. Growth beyond this factor after that is a leak. */
const maxGrowth = 1.25;
const minSamples = 9;

/**
 * Whether memory sampled at equal intervals has stopped growing. Compares the medians of the last two thirds of the
 * samples. Returns undefined if there are too few.
 */
export function isFlat(megabytes: readonly number[]): boolean | undefined {
  if (megabytes.length < minSamples) return undefined;
  const third = Math.floor(megabytes.length / 3);
  const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0;
  return median(megabytes.slice(-third)) <= maxGrowth * median(megabytes.slice(-2 * third, -third));
}

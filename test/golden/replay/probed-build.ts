/** Loads builds of the frozen code that are changed in memory. This works only outside Jest. */
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { Site } from './mutations';
import type * as ReplayLog from './replay-log';

export type Build = typeof ReplayLog;

const { loadWithSources } = createRequire(__filename)('../../sim/register.cjs') as {
  loadWithSources(program: string, sources: ReadonlyMap<string, string>): Build;
};

// Capturing a stack for each rejection would take most of the time.
process.setSourceMapsEnabled(false);

export const loadBuild = (sources: ReadonlyMap<string, string> = new Map()): Build =>
  loadWithSources(join(__dirname, 'replay-log.ts'), sources);

/** Receives the position of a site in the list, and the kind of value that it has just had. */
export type Observer = (site: number, kind: number) => void;

export const kindCount = 16;
const enteredKind = kindCount - 1;

/** Groups values that are likely to take the same path through the code. */
function kindOf(value: unknown): number {
  if (value === undefined || value === null) return 0;
  if (!value) return 1;
  if (!Array.isArray(value)) return 2;
  return value.length > 10 ? 7 : 3 + Math.min(value.length, 3);
}

/** Tells apart a value at its bound, just below or above it, and further away. */
function kindOfComparison(left: unknown, right: unknown): number {
  if (left === right) return 8;
  const isAdjacent = Math.abs(Number(left) - Number(right)) === 1;
  return 9 + (isAdjacent ? 2 : 0) + ((left as number) < (right as number) ? 1 : 0);
}

function withProbes(source: string, sites: readonly (readonly [number, Site])[]): string {
  // Sites are listed parents first, so the probes that end at one position must close in reverse order.
  const insertions = [
    ...sites.toReversed().map(([, { node }]) => ({ position: node.end, text: '))' })),
    ...sites.map(([id, { node }]) => ({ position: node.start, text: `probe(enterSite(${id}), (` })),
  ].sort((one, other) => one.position - other.position);
  const parts = insertions.map(({ position, text }, n) => source.slice(insertions[n - 1]?.position, position) + text);
  return parts.join('') + source.slice(insertions.at(-1)?.position);
}

/** Loads a build that reports each evaluation of a site. */
export function loadProbedBuild(sites: readonly Site[], observe: Observer): Build {
  const ids = new Map(sites.map(({ node }, id) => [node, id]));
  const leftIds = sites.map(({ comparedWith }) => comparedWith && ids.get(comparedWith));
  const lastValues: unknown[] = sites.map(() => undefined);

  /** Runs before the expression, which may throw. */
  function enterSite(id: number): number {
    observe(id, enteredKind);
    return id;
  }

  function probe(id: number, value: unknown): unknown {
    const leftId = leftIds[id];
    lastValues[id] = value;
    observe(id, leftId === undefined ? kindOf(value) : kindOfComparison(lastValues[leftId], value));
    return value;
  }

  Object.assign(globalThis, { enterSite, probe });
  const sitesByFile = Map.groupBy(sites.entries(), ([, { file }]) => file);
  return loadBuild(new Map([...sitesByFile].map(([file, list]) => [file, withProbes(list[0]![1].source, list)])));
}

import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The inspector's output (Chrome DevTools Protocol, `Profiler.Profile`). */
export interface CpuProfile {
  readonly nodes: readonly {
    readonly id: number;
    readonly callFrame: { readonly functionName: string; readonly url: string; readonly lineNumber: number };
    readonly children?: readonly number[];
  }[];
  readonly samples: readonly number[];
  readonly timeDeltas: readonly number[];
}

/** A node in the call tree. Times are in microseconds. */
export interface Frame {
  readonly name: string;
  self: number;
  total: number;
  readonly children: Map<string, Frame>;
}

export interface SelfTime {
  readonly name: string;
  readonly self: number;
}

/** Pseudo frames that represent no work. */
const idleFrames = new Set(['(idle)', '(program)', '(root)']);

function nameOf({ functionName, url, lineNumber }: CpuProfile['nodes'][number]['callFrame']): string {
  const path = url.startsWith('file://') ? relative(process.cwd(), fileURLToPath(url)) : url;
  const location =
    path === '' ? '' : ` ${path.replace(/^.*node_modules\//, '').replace(/^dist\//, '')}:${lineNumber + 1}`;
  return `${functionName === '' ? '(anonymous)' : functionName}${location}`;
}

const frame = (name: string): Frame => ({ name, self: 0, total: 0, children: new Map() });

function timesOf({ samples, timeDeltas }: CpuProfile): Map<number, number> {
  const times = new Map<number, number>();
  // A delta is the time since the previous sample, so it is attributed to that sample.
  for (const [index, id] of samples.entries())
    times.set(id, (times.get(id) ?? 0) + Math.max(0, timeDeltas[index + 1] ?? 0));
  return times;
}

/** Builds the call tree, merging calls of the same function from the same parent. Idle time is excluded. */
export function callTree(profile: CpuProfile): Frame {
  const times = timesOf(profile);
  const byId = new Map(profile.nodes.map((node) => [node.id, node]));
  const add = (id: number, into: Frame): number => {
    const node = byId.get(id)!;
    const name = nameOf(node.callFrame);
    if (idleFrames.has(name)) return 0;
    const merged = into.children.get(name) ?? frame(name);
    into.children.set(name, merged);
    const self = times.get(id) ?? 0;
    const childTime = (node.children ?? []).reduce((sum, child) => sum + add(child, merged), 0);
    merged.self += self;
    merged.total += self + childTime;
    return self + childTime;
  };
  const root = frame('all');
  root.total = (profile.nodes[0]?.children ?? []).reduce((sum, child) => sum + add(child, root), 0);
  return root;
}

/** Each function's self time, longest first. */
export function selfTimes(root: Frame): readonly SelfTime[] {
  const sums = new Map<string, number>();
  const walk = ({ name, self, children }: Frame): void => {
    sums.set(name, (sums.get(name) ?? 0) + self);
    for (const child of children.values()) walk(child);
  };
  walk(root);
  return [...sums].map(([name, self]) => ({ name, self })).sort((a, b) => b.self - a.self);
}

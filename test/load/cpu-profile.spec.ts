import { Session } from 'node:inspector/promises';
import type { CpuProfile, Frame } from './cpu-profile';
import { callTree, selfTimes } from './cpu-profile';
import { flameGraph } from './flame-graph';

/** CPU time, not wall time: long enough for the sampler to start even on a busy machine. */
const busyMs = 300;
let sink = 0;

function hard(): void {
  const start = process.cpuUsage().user;
  while (process.cpuUsage().user - start < busyMs * 1_000)
    for (let n = 0; n < 100_000; n++) sink += Math.sqrt(sink + 1);
}

function caller(): void {
  hard();
}

/** Records a real CPU profile. */
async function profileOf(run: () => void): Promise<CpuProfile> {
  const session = new Session();
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.start');
  run();
  const { profile } = await session.post('Profiler.stop');
  session.disconnect();
  return profile as CpuProfile;
}

function find(frame: Frame, name: string): Frame | undefined {
  if (frame.name.startsWith(`${name} `)) return frame;
  for (const child of frame.children.values()) {
    const found = find(child, name);
    if (found) return found;
  }
  return undefined;
}

/** Garbage collection can run at any time, including for earlier tests in this process. */
const garbage = '(garbage collector)';

describe('CPU profile analysis', () => {
  let root: Frame;
  beforeAll(async () => (root = callTree(await profileOf(caller))));

  it("reports each function's self time and total time", () => {
    const [outer, inner] = [find(root, 'caller'), find(root, 'hard')];
    expect(inner).toBeDefined();
    expect(find(outer!, 'hard')).toBe(inner);
    expect(inner!.self).toBeGreaterThan(0.5 * (root.total - (root.children.get(garbage)?.total ?? 0)));
    expect(outer!.self).toBeLessThan(inner!.self);
    expect(outer!.total).toBeGreaterThanOrEqual(outer!.self + inner!.total);
    expect(root.total).toBeGreaterThanOrEqual(outer!.total);
  });

  it('lists the most expensive function first, with its file and line', () => {
    const [first] = selfTimes(root).filter(({ name }) => name !== garbage);
    expect(first?.name).toMatch(/^hard .*cpu-profile\.spec\.ts:\d+$/);
    expect(selfTimes(root).reduce((sum, { self }) => sum + self, 0)).toBe(root.total);
  });

  it('renders a self-contained flame graph', () => {
    const page = flameGraph('a <title>', root, selfTimes(root));
    expect(page).toContain('a &#60;title&#62;');
    expect(page).not.toMatch(/(?:src|href)=/);
    const tree = /<script type="application\/json" id="tree">(.*?)<\/script>/s.exec(page)?.[1] ?? '';
    expect(JSON.parse(tree)).toMatchObject({ n: 'all', t: root.total });
    expect(tree).toContain('hard ');
  });
});

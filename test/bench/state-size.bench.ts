import { randomUUID } from 'node:crypto';
import { State } from '../../apps/server/src/storage/consensus/state/state';
import type { VersionedRow } from '../../apps/server/src/storage/consensus/state/table-definition';
import { createRegistry } from '../support/node/every-feature';

/** Compares the estimated size of a state with the heap that it takes. Run it with `npm run bench -- state-size`. */
interface Shape {
  readonly name: string;
  readonly table: string;
  readonly count: number;
  readonly rowOf: (n: number) => object;
}

const [projectId, id] = [randomUUID(), randomUUID()];
const at = new Date().toISOString();
const stamps = { modIndex: 1, createdAt: at, createdBy: id, updatedAt: at, updatedBy: id };

const configShape = (name: string, count: number, content: unknown, keyPrefix = 'config-'): Shape => ({
  name,
  table: 'configs',
  count,
  rowOf: (n) => ({
    projectId,
    key: `${keyPrefix}${n}`,
    schemaId: id,
    schemaVersion: 1,
    version: 1,
    content: JSON.stringify([n, content]),
    ...stamps,
  }),
});

const nested = (depth: number): unknown => (depth === 0 ? 1 : { left: nested(depth - 1), right: nested(depth - 1) });

const shapes: readonly Shape[] = [
  configShape('tiny configs', 50_000, 1),
  configShape('tiny configs with keys of 250 characters', 30_000, 1, 'k'.repeat(245)),
  configShape('configs of 400 bytes', 50_000, 'x'.repeat(400)),
  configShape('deep configs of 5 kB', 10_000, nested(8)),
  configShape('configs of 1 MB', 50, 'x'.repeat(1_000_000)),
  configShape('configs of 1 MB with one "€"', 25, `€${'x'.repeat(1_000_000)}`),
  {
    name: 'secrets',
    table: 'secrets',
    count: 50_000,
    rowOf: (n) => ({ projectId, name: `secret-${n}`, version: 1, sealed: randomUUID().repeat(3), ...stamps }),
  },
];

function measureHeap(): number {
  globalThis.gc?.();
  return process.memoryUsage().heapUsed;
}

function measure({ name, table, count, rowOf }: Shape): object {
  const { tables, references } = createRegistry();
  const state = new State(tables, references);
  const heapBefore = measureHeap();
  // Parsing gives each row its own strings, as decoding a log entry does.
  for (let n = 0; n < count; n++) state.load(table, JSON.parse(JSON.stringify(rowOf(n))) as VersionedRow);
  const heapBytes = measureHeap() - heapBefore;
  return {
    shape: name,
    rows: count,
    'estimate (MB)': Math.round(state.bytes / 1e6),
    'heap (MB)': Math.round(heapBytes / 1e6),
    'heap / estimate': Number((heapBytes / state.bytes).toFixed(2)),
  };
}

console.table(shapes.map(measure));

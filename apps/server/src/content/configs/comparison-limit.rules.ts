// A write compares its config with each of the config's temporary changes, inside `apply` and so on every node's main
// thread. This file estimates that work before the write is proposed. The unit is one short list entry, and the weights
// follow CPU time, which `npm run bench -- stalls` checks.
// A temporary change is an "owner" of the configs that it wrote. Its "inverse" holds the edits that its expiry applies.
import {
  applyInverse,
  type Inverse,
  isJsonArray,
  type JsonValue,
  leavesOf,
  tokensOf,
  valueAt,
} from '@config-guardian/values';
import type { ConfigName } from '../../common/config-name';
import { reject } from '../../common/problems/rejected';
import type { StateView } from '../../storage/consensus/state/state';
import { configsOwnedBy, inversesOf, temporaryValuesOf } from '../write-gate/temporary-values.rules';
import { configs } from './tables/configs.table';

const maxWork = {
  ordinary: 200_000,
  /** A new temporary change must leave room for the ordinary writes that will be compared with it. */
  temporary: 150_000,
  /** An undo may be urgent, so it is rejected only if it could cause an election. */
  undo: 900_000,
};
/** A list entry that a temporary change has added, removed or replaced is followed individually. */
const workPerEdit = 7;

interface Write extends ConfigName {
  /** Missing for a deletion. */
  readonly content?: string;
  readonly writtenPaths?: readonly string[];
  readonly isUndoPreview?: boolean;
}

/** Rejects the writes of one command if they would keep the nodes busy for too long. */
export function enforceComparisonLimit(
  state: StateView,
  writes: readonly Write[],
  kind: keyof typeof maxWork = 'ordinary',
): void {
  const ownerCountOf = (config: ConfigName): number => temporaryValuesOf(state, config).length;
  const needsComparison = (write: Write): boolean => {
    const involvesTemporaryChange = kind === 'temporary' || ownerCountOf(write) > 0;
    if (!involvesTemporaryChange || write.isUndoPreview) return false;
    // A patch takes over the paths that it names, even if the content stays the same.
    return write.writtenPaths !== undefined || write.content !== contentOf(state, write);
  };
  const compared = writes.filter(needsComparison);
  const [first] = compared;
  // An undo and the first temporary change of a single config pass, however large the config is.
  if (!first || (compared.length === 1 && (kind === 'undo' || ownerCountOf(first) === 0))) return;

  // An expiry is never rejected, and writes all configs of its change at once. Those configs therefore share the limit.
  const ownerIds = new Set(compared.flatMap((write) => temporaryValuesOf(state, write).map((row) => row.requestId)));
  const ownedConfigs = [...ownerIds].flatMap((id) => configsOwnedBy(state, id));
  const others = new Map(ownedConfigs.map((config) => [nameOf(config), config]));
  for (const write of compared) others.delete(nameOf(write));
  // An expiry compares a config only with its remaining owners, so a config with a single owner costs nothing.
  const comparedOnExpiry = [...others.values()].filter((config) => ownerCountOf(config) > 1);

  let remaining = maxWork[kind];
  for (const write of [...compared, ...comparedOnExpiry])
    for (const work of estimateWork(state, write)) {
      remaining -= work;
      if (remaining >= 0) continue;
      reject(
        'payload-too-large',
        compared.length === 1
          ? `Comparing ${first.key} with its temporary changes would take too long. Expire some of them first, or split the config.`
          : `Comparing ${compared.length} configs of this size with their temporary changes would take too long. Change fewer configs at a time, or expire temporary changes first.`,
      );
    }
}

const nameOf = ({ projectId, key }: ConfigName): string => `${projectId} ${key}`;
const contentOf = (state: StateView, { projectId, key }: ConfigName): string | undefined =>
  state.of(configs).get(projectId, key)?.content;

/** Yields the work in parts, so that the estimate itself stops at the limit. */
function* estimateWork(state: StateView, write: Write): Generator<number> {
  const contents = [contentOf(state, write) ?? 'null', write.content ?? 'null'];
  yield Math.max(...contents.map(sizeOf));

  let documents: readonly JsonValue[] | undefined;
  const workByPointer = new Map<string, number>();
  let largest = 0;
  for (const inverse of inversesOf(state, write)) {
    // An inverse holds the original of each list that it changed, but the list may have grown since.
    let listWork = 0;
    const mayHoldList = inverse.includes('"value":[');
    for (const [pointer, leaf] of mayHoldList ? leavesOf(JSON.parse(inverse) as Inverse) : []) {
      documents ??= contents.map((content) => JSON.parse(content) as JsonValue);
      const work =
        workByPointer.get(pointer) ?? Math.max(...documents.map((root) => listWorkOf(listAt(root, pointer))));
      workByPointer.set(pointer, work);
      listWork += work;
      const originalList = listAt(applyInverse(leaf, undefined), pointer);
      const currentList = listAt(documents[0], pointer);
      yield workPerEdit * countEdits(originalList, currentList);
    }
    const ownerWork = Math.max(sizeOf(inverse), listWork);
    largest = Math.max(largest, ownerWork);
    yield ownerWork;
  }
  // The lists before and after the write are indexed once, for all temporary changes.
  yield largest;
}

function listAt(root: JsonValue | undefined, pointer: string): readonly JsonValue[] {
  const value = valueAt(root ?? null, tokensOf(pointer) ?? []);
  return isJsonArray(value) ? value : [];
}

/**
 * Estimates how many entries were added, removed or replaced. Entries that are objects count as unchanged, because
 * comparing them is slow and `sizeOf` already weighs them more.
 */
function countEdits(original: readonly JsonValue[], current: readonly JsonValue[]): number {
  const start = original.findIndex((entry, index) => entry !== current[index]);
  if (start < 0) return current.length - original.length;
  const entries = new Set(current.slice(start));
  const missing = original.slice(start).filter((entry) => typeof entry !== 'object' && !entries.has(entry));
  return Math.max(missing.length, Math.abs(current.length - original.length));
}

function listWorkOf(list: readonly JsonValue[]): number {
  const size = sizeOf(JSON.stringify(list));
  // Aligning two lists has a fixed cost, and is quadratic up to a budget.
  return 20 + size + Math.min(size, 500) ** 2 / 200;
}

/** Weighs JSON text by its characters, lines, values and nesting. */
function sizeOf(json: string): number {
  let [size, lines, depth, isInString] = [json.length / 32, 0, 0, false];
  for (let offset = 0; offset < json.length; offset++) {
    const char = json[offset];
    if (char === '"') isInString = !isInString;
    else if (char === '\\') lines += json[++offset] === 'n' ? 1 : 0;
    else if (isInString) continue;
    else if (char === ']' || char === '}') depth -= 1;
    else if (char === '[' || char === '{') [depth, size] = [depth + 1, size + 2];
    else if (char === ',' || char === ':') size += 1 + (depth >> 3);
    // A number with a decimal point may have to be kept as written, which is slow to parse.
    else if (char === '.') size += 2;
  }
  // Only so many lines of a text are ever aligned.
  return size + 4 * Math.min(lines, 3_000);
}

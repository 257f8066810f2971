// Computes every inverse of a config change: undo, revert and expiry. The functions are pure, and run on a worker thread
// if the contents are large.
//
// - An inverse is the edits that turn a content back into an earlier one. See inverse.ts.
// - A temporary change owns the values that it will restore when it expires, and keeps them as an inverse. A later
//   change that writes such a value takes it over, so undoing that change must hand the value back.
// - An environment receives changes from its base project by promotion. `baseVersion` is the version that it has.
import { countLines } from '../diff/text-edits';
import { maxQuotedLength, shorten } from '../text/shorten';
import { applyInverse, applyInverses, followBase, type Inverse, inverseOf, leavesOf, rebaseInverse } from './inverse';
import type { MaybeJson } from './merge-documents';
import { type OriginalValues, parseContent, parseInverse, serializeOrNull } from './stored-values';
import { textOf } from '../json/templates';

/** A config at one version. `content` is canonical JSON. It is null, like `schemaId`, if the config does not exist. */
export interface ConfigState {
  readonly content: string | null;
  readonly schemaId: string | null;
  readonly baseVersion: number | null;
}

/** In an environment that has received a promotion since the change: the base project's content then and now. */
export interface BaseContents {
  readonly old: string | null;
  readonly current: string | null;
}

type OwnedValues = OriginalValues & { readonly requestId: string };

export interface UndoInput {
  /** The config before and after the change to undo. */
  readonly before: ConfigState;
  readonly after: ConfigState;
  readonly current: ConfigState;
  readonly base?: BaseContents;
  /** The values that the change took over from temporary changes that have expired since. */
  readonly overdue: readonly OriginalValues[];
  /** For each running temporary change: the values that the change took over from it, and the ones it owns now. */
  readonly running: readonly { readonly taken: OwnedValues; readonly owned?: OriginalValues }[];
}

/** A part of a change that is not undone. `pointer` is empty for the whole config, and for its schema. */
export interface LeftAlone {
  readonly pointer: string;
  readonly reason: 'changed' | 'deleted' | 'schema-changed';
  /** In a text whose other lines are undone: the one-based numbers of the first few lines that stay as they are. */
  readonly lines?: readonly number[];
}

export interface UndoResult {
  readonly target: ConfigState;
  readonly leftAlone: readonly LeftAlone[];
  /** The values that running temporary changes own after the undo. Lists only those whose ownership changes. */
  readonly restores: readonly OwnedValues[];
}

/** Per config. One entry is enough to show that an undo is incomplete. */
const maxLeftAlone = 20;

/** Undoes one change and keeps all later ones. */
export function planUndo({ before, after, current, base, overdue, running }: UndoInput): UndoResult {
  const [beforeValue, afterValue, currentValue] = [before, after, current].map(({ content }) => parseContent(content));
  // An expired temporary value must not return, so the undo aims at the value that the expiry would have restored.
  const original = applyInverses(
    overdue.map(({ inverse }) => parseInverse(inverse)),
    beforeValue,
  );
  const { remaining, conflicts, conflictOffsets } = rebaseInverse(
    inverseOf(original, afterValue),
    afterValue,
    currentValue,
  );
  const value = applyInverse(followPromotion(remaining, base, currentValue), currentValue);
  // If nothing has happened since the change, the earlier text is used, which also restores the order of the fields.
  const isExact = current.content === after.content && overdue.length === 0 && !base;
  const content = isExact ? before.content : serializeOrNull(value);

  const leftAlone = conflicts.slice(0, maxLeftAlone).map((pointer): LeftAlone => ({
    pointer: shorten(pointer, maxQuotedLength),
    reason: current.content === null ? 'deleted' : 'changed',
    ...(conflictOffsets && { lines: lineNumbersAt(textOf(currentValue) ?? '', conflictOffsets) }),
  }));

  // The schema is restored unless a later change has replaced it.
  const originalSchemaId =
    original === undefined ? null : (overdue.find(({ schemaId }) => schemaId !== null)?.schemaId ?? before.schemaId);
  const hasSameSchema = current.schemaId === after.schemaId;
  const schemaIdIfExists = hasSameSchema ? (originalSchemaId ?? current.schemaId) : current.schemaId;
  const schemaId = content === null ? null : schemaIdIfExists;
  const didChangeSchema = originalSchemaId !== null && originalSchemaId !== after.schemaId;
  if (content !== null && didChangeSchema && schemaId !== originalSchemaId)
    leftAlone.push({ pointer: '', reason: 'schema-changed' });
  // A conflict at the empty pointer leaves the whole content alone, and the config then also keeps its base version.
  const restoresBase = current.baseVersion === after.baseVersion && !conflicts.includes('');

  // Each running temporary change keeps the values that the undo does not touch, and regains the restored ones.
  const restores = running.flatMap(({ taken, owned }): OwnedValues[] => {
    const kept = rebaseInverse(parseInverse(owned?.inverse ?? null), currentValue, value).remaining;
    const regained = rebaseInverse(parseInverse(taken.inverse), beforeValue, value).remaining;
    const inverse = serializeOrNull(inverseOf(applyInverses([kept, regained], value), value));
    const ownedSchemaId = owned?.schemaId ?? null;
    const restoredSchemaId = (schemaId === before.schemaId ? taken.schemaId : null) ?? ownedSchemaId;
    const regainsValues = inverse !== serializeOrNull(inverseOf(applyInverse(kept, value), value));
    return regainsValues || restoredSchemaId !== ownedSchemaId
      ? [{ ...taken, inverse, schemaId: restoredSchemaId }]
      : [];
  });
  return {
    target: { content, schemaId, baseVersion: (restoresBase ? before : current).baseVersion },
    leftAlone,
    restores,
  };
}

export interface ExpiryInput {
  readonly owned: OriginalValues;
  readonly current: ConfigState;
  readonly base?: BaseContents;
  /** Restores only the values at these positions in `leavesOf`, and not the schema. */
  readonly only?: readonly number[];
}

/** Restores the values that a temporary change still owns. Also returns their number. */
export function planExpiry({ owned, current, base, only }: ExpiryInput): {
  readonly target: ConfigState;
  readonly valueCount: number;
} {
  const stored = parseInverse(owned.inverse);
  const inverse = current.content === null ? stored : followPromotion(stored, base, parseContent(current.content));
  const leaves = Array.from(leavesOf(inverse), ([, leaf]) => leaf);
  const inverses = only ? only.map((position) => leaves[position]) : [inverse];
  const content = serializeOrNull(
    inverses.reduce((value, part) => applyInverse(part, value), parseContent(current.content)),
  );
  if (only) return { target: { ...current, content }, valueCount: leaves.length };
  const schemaId = content === null ? null : (owned.schemaId ?? current.schemaId);
  const isLastPromotion = owned.promotedVersion !== null && owned.promotedVersion === current.baseVersion;
  return {
    target: { content, schemaId, baseVersion: (isLastPromotion ? owned : current).baseVersion },
    valueCount: leaves.length,
  };
}

/** Adapts an inverse to the promotions since its change, if there were any. See `followBase`. */
const followPromotion = (
  inverse: Inverse | undefined,
  base: BaseContents | undefined,
  current: MaybeJson,
): Inverse | undefined =>
  inverse && base ? followBase(inverse, parseContent(base.old), parseContent(base.current), current) : inverse;

const lineNumbersAt = (text: string, offsets: readonly number[]): readonly number[] =>
  [...new Set(offsets)].slice(0, maxLeftAlone).map((offset) => countLines(text.slice(0, offset)) + 1);

// Applies JSON Patches to stored contents. A change request also stores "guards", which describe the values that the
// reviewers saw. Publishing fails if a guard no longer matches. There are two kinds of patch:
// - An ordinary patch has a JSON array of guards, one per operation (see `guardOf`).
// - A "text edit" replaces a content that is one multi-line string. Its guard is the original string, stored as
//   `{"text":...}`, so that the edit can be merged line by line with later writes.
import { hash } from 'node:crypto';
import {
  applyPatch,
  isAtOrBelow,
  isJsonArray,
  isJsonObject,
  isSameJsonValue,
  jsonText,
  type JsonValue,
  maxQuotedLength,
  type MaybeJson,
  mergesByLines,
  mergeTextContents,
  parseStored,
  PatchMismatch,
  type PatchStep,
  setOwnField,
  shorten,
  textOf,
  tokensOf,
  valueAt,
} from '@config-guardian/values';
import type { InputError } from '../../../common/problems/rejected';

export const maxPatchOperations = 1_000;

export interface PatchInput {
  /** Canonical JSON. */
  readonly content: string;
  /** The patch as JSON text, not yet validated. */
  readonly patch: string;
  readonly maxDepth: number;
  /** Set for a change request. Opening it computes the guards, and later calls pass them back as `expected`. */
  readonly guards?: { readonly isScheduled: boolean; readonly expected?: string };
}

/** `writtenPaths` are the paths that the patch sets, even to the same value. `guards` is JSON text. */
export type PatchResult =
  | { readonly content: string; readonly writtenPaths: readonly string[]; readonly guards: string }
  | { readonly code: 'validation-failed' | 'version-conflict' | 'value-not-representable'; readonly error: InputError };

export function patchContent({ content, patch, maxDepth, guards: guardOptions }: PatchInput): PatchResult {
  const parsed = parseStored(patch);
  const error = findPatchError(parsed);
  if (error) return { code: 'validation-failed', error };
  const steps = parsed as unknown as readonly PatchStep[];
  const { expected: storedGuards, isScheduled = false } = guardOptions ?? {};
  if (isTextGuard(storedGuards)) return applyTextEdit(content, steps, storedGuards, isScheduled);
  const { guards, repeatedRemovals, recordAndCheckGuard } = trackGuards(storedGuards, isScheduled);
  try {
    const { document, ...patched } = applyPatch(parseStored(content), steps, guardOptions && recordAndCheckGuard);
    const writtenPaths = [...patched.writtenPaths, ...repeatedRemovals];
    // A text edit affects only the lines that it changes, so it does not report the whole text as written.
    if (steps.length === 1 && isTextEdit(content, document))
      return { content: jsonText(document), writtenPaths: [], guards: toTextGuard(content) };
    if (!isDeeperThan(document, maxDepth))
      return { content: jsonText(document), writtenPaths, guards: storedGuards ?? JSON.stringify(guards) };
    const message = `would nest the content more than ${maxDepth} levels deep`;
    return { code: 'value-not-representable', error: { pointer: '/patch', message } };
  } catch (mismatch) {
    if (!(mismatch instanceof PatchMismatch)) throw mismatch;
    const path = shorten(steps[mismatch.position]?.path || 'The content', maxQuotedLength);
    const pointer = `/patch/${mismatch.position}/path`;
    return { code: 'version-conflict', error: { pointer, message: `${path} ${mismatch.reason}` } };
  }
}

/**
 * `applyPatch` calls `recordAndCheckGuard` before each step, with the document as the earlier steps left it. That fills
 * the two lists. Without `storedGuards`, as when a change request is opened, it only records.
 */
function trackGuards(storedGuards: string | undefined, isScheduled: boolean) {
  const expected = storedGuards === undefined ? undefined : (JSON.parse(storedGuards) as readonly string[]);
  const guards: string[] = [];
  const repeatedRemovals: string[] = [];
  const recordAndCheckGuard = (document: JsonValue, step: PatchStep): void => {
    const position = guards.length;
    const guard = guardOf(document, step, isScheduled);
    guards.push(guard);
    if (!expected) return;
    // A scheduled removal (only a scheduled patch has the guard 'scalar') accepts that its field is already gone. The
    // path still counts as written, so that no expiry restores the field.
    const isScheduledRemoval = step.op === 'remove' && guard === 'scalar';
    if (isScheduledRemoval && addIfMissing(document, step.path)) repeatedRemovals.push(step.path);
    else if (expected[position] !== guard)
      throw new PatchMismatch(position, 'has changed since the change request was opened');
  };
  return { guards, repeatedRemovals, recordAndCheckGuard };
}

/** Adds the field as null, so that a `remove` step succeeds. Returns false if it exists, or its object does not. */
function addIfMissing(document: JsonValue, path: string): boolean {
  const tokens = tokensOf(path) ?? [];
  const [parent, name = ''] = [valueAt(document, tokens.slice(0, -1)), tokens.at(-1)];
  if (!isJsonObject(parent) || Object.hasOwn(parent, name)) return false;
  setOwnField(parent, name, null);
  return true;
}

const textGuardStart = '{"text":';
const toTextGuard = (original: string): string => `${textGuardStart}${original}}`;
const fromTextGuard = (guard: string): JsonValue => parseStored(guard.slice(textGuardStart.length, -1));

export const isTextGuard = (guards: string | null | undefined): guards is string =>
  guards?.startsWith(textGuardStart) ?? false;

/** The patch that sets a whole content, which is given as JSON text. */
export const replacementPatch = (content: string): string => `[{"op":"replace","path":"","value":${content}}]`;

function isTextEdit(content: string, edited: JsonValue): boolean {
  if (textOf(edited) === undefined) return false;
  const original = parseStored(content);
  return mergesByLines(original, edited) && !isSameJsonValue(original, edited);
}

/** Three-way merges a text edit into the current content. Returns undefined if the content is no longer text. */
function mergeEdit(content: string, steps: readonly PatchStep[], guard: string, { overwrites = false } = {}) {
  const edited = applyPatch(fromTextGuard(guard), steps).document;
  return mergeTextContents({ base: fromTextGuard(guard), ours: edited, theirs: parseStored(content) }, { overwrites });
}

/** Fails if the edited lines have changed since, unless the edit is scheduled: then it overwrites them. */
function applyTextEdit(
  content: string,
  steps: readonly PatchStep[],
  guards: string,
  isScheduled: boolean,
): PatchResult {
  const merged = mergeEdit(content, steps, guards, { overwrites: isScheduled });
  const conflict = isScheduled ? undefined : merged?.conflicts[0];
  // Lines that already match the edit (`agreedPaths`) count as written, so that no temporary change reverts them later.
  if (merged && !conflict)
    return { content: jsonText(merged.content), writtenPaths: merged.agreedPaths.slice(0, maxPatchOperations), guards };
  const message = `${conflict ? `Line ${conflict.line}` : 'The content'} has changed since the change request was opened`;
  return { code: 'version-conflict', error: { pointer: '/patch/0/path', message } };
}

function findPatchError(patch: JsonValue): InputError | undefined {
  if (!isJsonArray(patch) || patch.length === 0 || patch.length > maxPatchOperations)
    return { pointer: '/patch', message: `must be a list of 1 to ${maxPatchOperations} JSON Patch operations` };
  for (const [position, step] of patch.entries()) {
    const errorAt = (field: string, message: string) => ({ pointer: `/patch/${position}${field}`, message });
    if (!isJsonObject(step)) return errorAt('', 'must be an object with op and path');
    const { op, path } = step;
    if (op !== 'add' && op !== 'replace' && op !== 'remove' && op !== 'test')
      return errorAt('/op', 'must be add, replace, remove or test');
    if (typeof path !== 'string' || !tokensOf(path))
      return errorAt('/path', 'must be a JSON Pointer such as /limits/max');
    if (op !== 'remove' && !Object.hasOwn(step, 'value')) return errorAt('/value', `is required for ${op}`);
    if (op === 'remove' && path === '') return errorAt('/path', 'must not be empty; delete the config instead');
  }
  return undefined;
}

const isContainer = (value: MaybeJson): value is Extract<JsonValue, object> =>
  isJsonArray(value) || isJsonObject(value);

const isDeeperThan = (value: JsonValue, depth: number): boolean =>
  isContainer(value) &&
  (depth === 0 || Object.values(value).some((child: JsonValue) => isDeeperThan(child, depth - 1)));

/**
 * Returns an operation's guard, normally a hash of the value at its path. The exceptions, in order:
 * - A `test` replaces nothing, so its guard is empty.
 * - An append (`/hosts/-`) accepts any 'list'. `/hosts/0/port` hashes all of `/hosts/0`, because entries can move.
 * - A scheduled patch accepts any 'scalar', so that "5 at noon" and "1 at night" can both be published.
 */
function guardOf(document: JsonValue, { op, path }: PatchStep, isScheduled: boolean): string {
  if (op === 'test') return '';
  let value: MaybeJson = document;
  for (const token of tokensOf(path) ?? []) {
    if (isJsonArray(value)) return token === '-' ? 'list' : fingerprint(valueAt(value, [token]));
    value = value === undefined ? undefined : valueAt(value, [token]);
  }
  return isScheduled && !isContainer(value) ? 'scalar' : fingerprint(value);
}

const fingerprint = (value: MaybeJson): string =>
  value === undefined ? 'missing' : hash('sha256', sortedText(value), 'base64url');

function sortedText(value: JsonValue): string {
  if (isJsonArray(value)) return `[${value.map(sortedText).join()}]`;
  if (!isJsonObject(value)) return jsonText(value);
  const fields = Object.keys(value)
    .sort()
    .map((name) => `${JSON.stringify(name)}:${sortedText(value[name] ?? null)}`);
  return `{${fields.join()}}`;
}

export interface OverlapInput {
  /** The contents before and after a write. */
  readonly before: string;
  readonly after: string;
  /** The paths that count as written even if their values stay the same. */
  readonly namedPaths?: readonly string[];
  /** Valid patches and their guards as JSON text. */
  readonly patches: readonly { readonly patch: string; readonly guards?: string | null | undefined }[];
}

/** Returns, for each pending patch, the first of its paths that a write touches ('' for a text edit), or null. */
export function findOverlaps({ before, after, namedPaths = [], patches }: OverlapInput): readonly (string | null)[] {
  const [oldDocument, newDocument] = [parseStored(before), parseStored(after)];
  return patches.map(({ patch, guards }) => {
    const steps = parseStored(patch) as unknown as readonly PatchStep[];
    if (isTextGuard(guards)) {
      const conflictingLinesIn = (content: string): string =>
        JSON.stringify(mergeEdit(content, steps, guards)?.conflicts.map(({ theirs }) => theirs));
      const changesEditedLines = conflictingLinesIn(before) !== conflictingLinesIn(after);
      return namedPaths.length > 0 || changesEditedLines ? '' : null;
    }
    const step = steps.find(({ op, path }) => {
      const isNamed = namedPaths.some((named) => isAtOrBelow(path, named) || isAtOrBelow(named, path));
      const replacesValue = op !== 'test' && !path.endsWith('/-');
      if (isNamed && replacesValue) return true;
      // An unscheduled `remove` has the strictest guard, which also notices changes to tested values and scalars.
      const guardIn = (document: JsonValue): string => guardOf(document, { op: 'remove', path }, false);
      return guardIn(oldDocument) !== guardIn(newDocument);
    });
    return step ? shorten(step.path, maxQuotedLength) : null;
  });
}

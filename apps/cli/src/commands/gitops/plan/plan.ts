// Compares each config's file (`local`) and its state on the server (`remote`) with their common ancestor (`base`). A local
// change becomes a step to send, a server change makes the file outdated, and changes on both sides merge or conflict.
// A config with temporary values also has `permanentContent`, its content after the expiry.
import {
  type JsonValue,
  type LineConflict,
  type MaybeJson,
  isSameJsonValue,
  mergeDocuments,
  getOwnField,
  isJsonObject,
} from '@config-guardian/values';
import type { StoredConfig } from '../../shared/stored-config';
import { type LocalConfig, normalizeLike } from '../directory/local-configs';
import { mergeText } from './merge-text';

/** The server no longer has the merge base: it was pruned, erased, or lost in a restore from a backup. */
export class BaseGoneError extends Error {}

/** Provides the common ancestor of a file and the server's config, from either the last pull or a commit. */
export interface MergeBase {
  /** The keys that the directory had at the base. */
  readonly keys: Iterable<string>;
  /** The file that `.files.yaml` mapped to the key at the base, if any. */
  mappedNameOf(key: string): string | undefined;
  /**
   * Returns the base content, or undefined if there was none or it is unknown. At least one of `local` and `remote` is
   * defined. May reject with `BaseGoneError`.
   */
  contentOf(key: string, local: LocalConfig | undefined, remote: StoredConfig | undefined): Promise<MaybeJson>;
  /** Whether the directory was last synchronized with this version. If so, only temporary values differ from the base. */
  isCurrent(remote: StoredConfig): boolean;
  /** Whether an earlier run has applied the config, since the last pull or the base commit. */
  wasApplied(key: string): boolean;
  /** Whether a file that has neither a base nor a config may belong to a deleted config, instead of being new. */
  mayBeLeftOver(key: string): Promise<boolean>;
}

/** A local change to send to the server. */
export type Step =
  | { readonly kind: 'create'; readonly local: LocalConfig }
  | {
      readonly kind: 'update';
      readonly local: LocalConfig;
      readonly remote: StoredConfig;
      readonly base: JsonValue;
      /** Whether `local.value` includes changes merged from the server. */
      readonly isMerged: boolean;
    }
  | { readonly kind: 'delete'; readonly remote: StoredConfig };

export const keyOf = (step: Step): string => (step.kind === 'delete' ? step.remote.key : step.local.key);

export interface PathConflict {
  readonly pointer: string;
  readonly localValue: MaybeJson;
  readonly serverValue: MaybeJson;
}

/** Both sides have changed, and the changes cannot be merged. */
export interface Conflict {
  readonly kind: 'conflict';
  readonly key: string;
  /** Undefined when the file was removed. */
  readonly local: LocalConfig | undefined;
  /** Undefined when the config was deleted. */
  readonly remote: StoredConfig | undefined;
  /** The paths that both sides changed differently. Set if a merge by fields failed. */
  readonly conflictingPaths?: readonly PathConflict[];
  /** The lines of a text file that both sides changed differently. */
  readonly conflictingLines?: readonly LineConflict[];
  /** The explanation, if the server no longer has the base. */
  readonly missingBaseReason?: string;
}

type Outcome =
  | Step
  | Conflict
  | { readonly kind: 'outdated'; readonly key: string }
  | { readonly kind: 'unchanged'; readonly remote: StoredConfig }
  | { readonly kind: 'ignored' };

export interface Plan {
  readonly steps: readonly Step[];
  readonly conflicts: readonly Conflict[];
  /** Keys that changed only on the server. */
  readonly outdatedKeys: readonly string[];
  readonly keysDeletedOnBothSides: readonly string[];
  /** Configs whose file matches the server. */
  readonly unchangedConfigs: readonly StoredConfig[];
  /** The content that each file should hold. Only configs with temporary values have an entry. */
  readonly permanentWithLocalEdits: ReadonlyMap<string, JsonValue>;
}

/** Returns the keys of the configs whose files were removed. */
export const deletedKeys = (steps: readonly Step[]): readonly string[] =>
  steps.flatMap((step) => (step.kind === 'delete' ? [step.remote.key] : []));

/** The maximum number of concurrent lookups on the server and in git. */
const concurrency = 8;

/** Classifies every key that the directory has now (`files`) or had at the base (`baseKeys`). */
export async function createPlan(
  files: ReadonlyMap<string, LocalConfig>,
  serverConfigs: ReadonlyMap<string, StoredConfig>,
  baseKeys: readonly string[],
  mergeBase: MergeBase,
): Promise<Plan> {
  const keys = [...new Set([...files.keys(), ...baseKeys])];
  const outcomes: Outcome[] = [];
  const permanentWithLocalEdits = new Map<string, JsonValue>();
  const classifyKey = (key: string): Promise<Outcome> =>
    classify(key, files.get(key), serverConfigs.get(key), mergeBase, permanentWithLocalEdits);
  for (let offset = 0; offset < keys.length; offset += concurrency) {
    const batch = keys.slice(offset, offset + concurrency);
    outcomes.push(...(await Promise.all(batch.map(classifyKey))));
  }
  return {
    steps: outcomes.filter(
      (outcome) => outcome.kind === 'create' || outcome.kind === 'update' || outcome.kind === 'delete',
    ),
    conflicts: outcomes.filter((outcome) => outcome.kind === 'conflict'),
    outdatedKeys: outcomes.flatMap((outcome) => (outcome.kind === 'outdated' ? [outcome.key] : [])),
    keysDeletedOnBothSides: baseKeys.filter((key) => !files.has(key) && !serverConfigs.has(key)),
    unchangedConfigs: outcomes.flatMap((outcome) => (outcome.kind === 'unchanged' ? [outcome.remote] : [])),
    permanentWithLocalEdits,
  };
}

/** Decides what to do with one key. Also adds its entry to `permanentWithLocalEdits`, if it needs one. */
async function classify(
  key: string,
  file: LocalConfig | undefined,
  remote: StoredConfig | undefined,
  mergeBase: MergeBase,
  permanentWithLocalEdits: Map<string, JsonValue>,
): Promise<Outcome> {
  if (file && remote && isSameJsonValue(file.value, remote.content)) return { kind: 'unchanged', remote };
  if (!file && !remote) return { kind: 'ignored' };
  let base: JsonValue | undefined;
  try {
    base = await mergeBase.contentOf(key, file, remote);
  } catch (error) {
    if (!(error instanceof BaseGoneError)) throw error;
    return { kind: 'conflict', key, local: file, remote, missingBaseReason: error.message };
  }
  // A .env file holds only strings. Without the types of the base, its "1" would look like an edit of the number 1.
  const local = file && normalizeLike(file, base);
  const conflict: Conflict = { kind: 'conflict', key, local, remote };
  if (!local) {
    // Without a base, the directory never had the file, so its absence is not a removal.
    if (!remote || base === undefined) return { kind: 'ignored' };
    const isServerUnchanged = mergeBase.isCurrent(remote) || isSameJsonValue(base, remote.content);
    return isServerUnchanged ? { kind: 'delete', remote } : conflict;
  }
  if (!remote) {
    // With a base, the config was deleted on the server. That conflicts only with an edited file.
    if (base !== undefined) return isSameJsonValue(base, local.value) ? { kind: 'outdated', key } : conflict;
    return (await mergeBase.mayBeLeftOver(key)) ? conflict : { kind: 'create', local };
  }
  if (base === undefined) return conflict;
  // If the server is unchanged, skip the merge to keep the file's field order.
  if (isSameJsonValue(base, remote.content)) return { kind: 'update', local, remote, base, isMerged: false };
  // Local edits win over temporary values that the last pull or apply has already reported.
  const differsOnlyTemporarily = mergeBase.isCurrent(remote);
  const localEdits = { from: base, to: local.value };
  const outcome = differsOnlyTemporarily
    ? toMergedOutcome(base, local, remote, overlayEdits(localEdits, remote.content, remote.permanentContent))
    : mergeBothSides(base, local, remote);
  if (outcome.kind !== 'conflict' && remote.permanentContent !== undefined)
    permanentWithLocalEdits.set(key, overlayEdits(localEdits, remote.permanentContent));
  return outcome;
}

/**
 * Repeats the edits on `target`, where the edits win any conflict. `permanent` is `target`
 * without its temporary values, which lets the merge keep a temporarily added object whole.
 */
export function overlayEdits(
  edits: Record<'from' | 'to', JsonValue>,
  target: JsonValue,
  permanent = target,
): JsonValue {
  const sides = { base: edits.from, ours: edits.to, theirs: target };
  const merged = mergeText(sides) ?? mergeDocuments(sides, permanent);
  return merged.content ?? null;
}

/** Merges text by lines, and other content by fields. */
function mergeBothSides(base: JsonValue, local: LocalConfig, remote: StoredConfig): Outcome {
  const conflict: Conflict = { kind: 'conflict', key: remote.key, local, remote };
  const sides = { base, ours: local.value, theirs: remote.content };
  const mergedText = mergeText(sides);
  if (mergedText?.conflicts.length === 0) return toMergedOutcome(base, local, remote, mergedText.content);
  // Line numbers are useless for a string inside a JSON or YAML file, so its conflict is reported by path below.
  if (mergedText && local.format === 'text') return { ...conflict, conflictingLines: mergedText.conflicts };
  const { content, conflicts } = mergeDocuments(sides, remote.permanentContent);
  if (conflicts.length === 0) return toMergedOutcome(base, local, remote, content ?? null);
  const paths = conflicts.map(({ pointer, value, parentValue }) => ({
    pointer,
    localValue: value,
    serverValue: parentValue,
  }));
  return { ...conflict, conflictingPaths: paths };
}

function toMergedOutcome(base: JsonValue, local: LocalConfig, remote: StoredConfig, content: JsonValue): Outcome {
  if (isSameJsonValue(content, remote.content)) return { kind: 'outdated', key: remote.key };
  const value = placeNewFields(content, local.value, remote.content);
  return { kind: 'update', local: { ...local, value }, remote, base, isMerged: !isSameJsonValue(content, local.value) };
}

// A merge appends a new field to its object. Its position matters to services that bind an object to an
// ordered map, such as routes where the first match wins.

/**
 * Moves the fields that the file added back to their positions in the file, recursively. For example, if the file has
 * `a, new, b` and the merge gave `a, b, new`, the result is `a, new, b`. All other fields keep the server's order.
 */
function placeNewFields(merged: JsonValue, local: MaybeJson, remote: MaybeJson): JsonValue {
  if (!isJsonObject(merged) || !isJsonObject(local) || !isJsonObject(remote)) return merged;
  // For each field on the server, collect the new fields that directly precede it in the file.
  const newNamesBefore = new Map<string, readonly string[]>();
  let newNames: string[] = [];
  for (const name of Object.keys(local).filter((localName) => Object.hasOwn(merged, localName))) {
    if (Object.hasOwn(remote, name)) {
      newNamesBefore.set(name, newNames);
      newNames = [];
    } else newNames.push(name);
  }
  // A set keeps only the first occurrence of a name, which drops the appended one.
  const names = new Set(Object.keys(merged).flatMap((name) => [...(newNamesBefore.get(name) ?? []), name]));
  return Object.fromEntries(
    Array.from(names, (name) => [
      name,
      placeNewFields(getOwnField(merged, name) ?? null, getOwnField(local, name), getOwnField(remote, name)),
    ]),
  );
}

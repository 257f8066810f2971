// Compares each config's file (`local`) and its state on the server (`remote`) with their common ancestor (`base`).
// A config may have temporary values, which expire. Only then does it have `permanentContent`, its content without them.
import {
  type JsonValue,
  type LineConflict,
  type MaybeJson,
  isSameJsonValue,
  mergeDocuments,
} from '@config-guardian/values';
import type { StoredConfig } from '../shared/stored-config';
import { placeNewFields } from './field-order';
import { type LocalConfig, normalizeLike } from './local-configs';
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

/** The result of a three-way comparison of the files and the server. */
export interface Plan {
  /** Local changes to send to the server. */
  readonly steps: readonly Step[];
  readonly conflicts: readonly Conflict[];
  /** Keys that changed only on the server. */
  readonly outdatedKeys: readonly string[];
  /** Keys of the base that have neither a file nor a config any more. */
  readonly goneKeys: readonly string[];
  /** Configs whose file matches the server. */
  readonly unchangedConfigs: readonly StoredConfig[];
  /** For configs with temporary values, what the file should hold: the permanent content plus the local edits. */
  readonly permanentFiles: ReadonlyMap<string, JsonValue>;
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
  const permanentFiles = new Map<string, JsonValue>();
  const classifyKey = (key: string): Promise<Outcome> =>
    classify(key, files.get(key), serverConfigs.get(key), mergeBase, permanentFiles);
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
    goneKeys: baseKeys.filter((key) => !files.has(key) && !serverConfigs.has(key)),
    unchangedConfigs: outcomes.flatMap((outcome) => (outcome.kind === 'unchanged' ? [outcome.remote] : [])),
    permanentFiles,
  };
}

/** Decides what to do with one key. Also adds its entry to `permanentFiles`, if it needs one. */
async function classify(
  key: string,
  file: LocalConfig | undefined,
  remote: StoredConfig | undefined,
  mergeBase: MergeBase,
  permanentFiles: Map<string, JsonValue>,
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
  // If the version is current, only temporary values differ. The last pull or apply reported them, so local edits win.
  const outcome = mergeBase.isCurrent(remote)
    ? toMergedOutcome(base, local, remote, overlayEdits(base, local.value, remote.content, remote.permanentContent))
    : mergeBothSides(base, local, remote);
  if (outcome.kind !== 'conflict' && remote.permanentContent !== undefined)
    permanentFiles.set(key, overlayEdits(base, local.value, remote.permanentContent));
  return outcome;
}

/**
 * Returns `target` plus the edits that turned `base` into `edited`. The edits win any conflict. `permanent` is `target`
 * without its temporary values, which lets the merge keep a temporarily added object whole.
 */
export function overlayEdits(base: JsonValue, edited: JsonValue, target: JsonValue, permanent = target): JsonValue {
  // The preferred side is the second argument of `mergeText`, but the third of `mergeDocuments`.
  const merged = mergeText(base, edited, target) ?? mergeDocuments(base, target, edited, permanent);
  return merged.content ?? null;
}

/** Merges text by lines, and other content by fields. */
function mergeBothSides(base: JsonValue, local: LocalConfig, remote: StoredConfig): Outcome {
  const conflict: Conflict = { kind: 'conflict', key: remote.key, local, remote };
  const mergedText = mergeText(base, local.value, remote.content);
  if (mergedText?.conflicts.length === 0) return toMergedOutcome(base, local, remote, mergedText.content);
  // Line numbers are useless for a string inside a JSON or YAML file, so its conflict is reported by path below.
  if (mergedText && local.format === 'text') return { ...conflict, conflictingLines: mergedText.conflicts };
  const { content, kept: conflicts } = mergeDocuments(base, remote.content, local.value, remote.permanentContent);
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

import {
  type JsonValue,
  type LineConflict,
  type Override,
  isSameJsonValue,
  mergeDocuments,
} from '@config-guardian/values';
import type { StoredConfig } from '../shared/stored-config';
import { placeNewFields } from './field-order';
import { type LocalConfig, withKnownTypes } from './local-configs';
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
   * Returns the base content, or undefined if there was none or it is unknown. At least one of `local` and `stored` is
   * defined. May reject with `BaseGoneError`.
   */
  contentOf(
    key: string,
    local: LocalConfig | undefined,
    stored: StoredConfig | undefined,
  ): Promise<JsonValue | undefined>;
  /** Whether the directory was last synchronized with this version. If so, only temporary values differ from the base. */
  isCurrent(stored: StoredConfig): boolean;
  /** Whether a config that has no base may have been deleted on the server. */
  mayBeDeleted(key: string): Promise<boolean>;
}

/** A local change to send to the server. `local` is the file, and `stored` is the config on the server. */
export type Step =
  | { readonly kind: 'create'; readonly local: LocalConfig }
  | {
      readonly kind: 'update';
      readonly local: LocalConfig;
      readonly stored: StoredConfig;
      readonly base: JsonValue;
      /** Whether `local.value` includes changes merged from the server. */
      readonly isMerged: boolean;
    }
  | { readonly kind: 'delete'; readonly stored: StoredConfig };

/** Both sides have changed, and the changes cannot be merged. */
export interface Conflict {
  readonly kind: 'conflict';
  readonly key: string;
  /** Undefined when the file was removed. */
  readonly local: LocalConfig | undefined;
  /** Undefined when the config was deleted. */
  readonly stored: StoredConfig | undefined;
  /** The paths that both sides changed differently. Undefined if the base is unknown. */
  readonly conflictingPaths?: readonly Override[];
  /** The lines of a text file that both sides changed differently. */
  readonly conflictingLines?: readonly LineConflict[];
  /** The explanation, if the server no longer has the base. */
  readonly missingBaseReason?: string;
}

/** The result for one key. `permanentFile` is its entry for `Plan.permanentFiles`. */
type Outcome = (
  | Step
  | Conflict
  | { readonly kind: 'outdated'; readonly key: string }
  | { readonly kind: 'unchanged'; readonly stored: StoredConfig }
) & { readonly permanentFile?: readonly [key: string, value: JsonValue] };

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
  /**
   * The merged content for the files of configs that have temporary values. It leaves those values out, because a file
   * would keep them after they expire.
   */
  readonly permanentFiles: ReadonlyMap<string, JsonValue>;
}

/** Returns the keys of the configs whose files were removed. */
export const deletedKeys = (steps: readonly Step[]): readonly string[] =>
  steps.flatMap((step) => (step.kind === 'delete' ? [step.stored.key] : []));

/** The maximum number of concurrent lookups on the server and in git. */
const concurrency = 8;

/**
 * Classifies every key by comparing its file and its server config with the base. `baseKeys` are the keys that the
 * directory had at the base.
 */
export async function createPlan(
  files: ReadonlyMap<string, LocalConfig>,
  serverConfigs: ReadonlyMap<string, StoredConfig>,
  baseKeys: readonly string[],
  mergeBase: MergeBase,
): Promise<Plan> {
  const keys = [...new Set([...files.keys(), ...baseKeys])];
  const outcomes: (Outcome | undefined)[] = [];
  for (let offset = 0; offset < keys.length; offset += concurrency) {
    const batch = keys.slice(offset, offset + concurrency);
    outcomes.push(
      ...(await Promise.all(batch.map((key) => classify(key, files.get(key), serverConfigs.get(key), mergeBase)))),
    );
  }
  const classified = outcomes.filter((outcome) => outcome !== undefined);
  return {
    steps: classified.filter(
      (outcome) => outcome.kind === 'create' || outcome.kind === 'update' || outcome.kind === 'delete',
    ),
    conflicts: classified.filter((outcome) => outcome.kind === 'conflict'),
    outdatedKeys: classified.flatMap((outcome) => (outcome.kind === 'outdated' ? [outcome.key] : [])),
    goneKeys: baseKeys.filter((key) => !files.has(key) && !serverConfigs.has(key)),
    unchangedConfigs: classified.flatMap((outcome) => (outcome.kind === 'unchanged' ? [outcome.stored] : [])),
    permanentFiles: new Map(classified.flatMap(({ permanentFile }) => (permanentFile ? [permanentFile] : []))),
  };
}

async function classify(
  key: string,
  file: LocalConfig | undefined,
  stored: StoredConfig | undefined,
  mergeBase: MergeBase,
): Promise<Outcome | undefined> {
  if (file && stored && isSameJsonValue(file.value, stored.content)) return { kind: 'unchanged', stored };
  if (!file && !stored) return undefined;
  let base: JsonValue | undefined;
  try {
    base = await mergeBase.contentOf(key, file, stored);
  } catch (error) {
    if (!(error instanceof BaseGoneError)) throw error;
    return { kind: 'conflict', key, local: file, stored, missingBaseReason: error.message };
  }
  // A .env file holds only strings. Without the types of the base, its "1" would look like an edit of the number 1.
  const local = file && withKnownTypes(file, base);
  const conflict: Conflict = { kind: 'conflict', key, local, stored };
  if (!local) {
    if (!stored || base === undefined) return undefined;
    return mergeBase.isCurrent(stored) || isSameJsonValue(base, stored.content)
      ? { kind: 'delete', stored }
      : { ...conflict, conflictingPaths: [] };
  }
  if (!stored) {
    if (base !== undefined) return isSameJsonValue(base, local.value) ? { kind: 'outdated', key } : conflict;
    return (await mergeBase.mayBeDeleted(key)) ? conflict : { kind: 'create', local };
  }
  if (base === undefined) return conflict;
  // If the server is unchanged, skip the merge to keep the file's field order.
  if (isSameJsonValue(base, stored.content)) return { kind: 'update', local, stored, base, isMerged: false };
  // If the version is current, only temporary values differ. The user was told about them, so local edits win.
  const outcome = mergeBase.isCurrent(stored)
    ? toMergedOutcome(base, local, stored, overlayEdits(base, local.value, stored.content, stored.permanentContent))
    : mergeBothSides(base, local, stored);
  if (outcome.kind === 'conflict' || stored.permanentContent === undefined) return outcome;
  return { ...outcome, permanentFile: [key, overlayEdits(base, local.value, stored.permanentContent)] };
}

/** Applies the edits from `base` to `edited` to `target`, and lets them win any conflict. */
export function overlayEdits(
  base: JsonValue,
  edited: JsonValue,
  target: JsonValue,
  permanentTarget = target,
): JsonValue {
  const merged = mergeText(base, edited, target) ?? mergeDocuments(base, target, edited, permanentTarget);
  return merged.content ?? null;
}

/** Merges text by lines, and other content by fields. */
function mergeBothSides(base: JsonValue, local: LocalConfig, stored: StoredConfig): Outcome {
  const conflict: Conflict = { kind: 'conflict', key: stored.key, local, stored };
  const mergedText = mergeText(base, local.value, stored.content);
  if (mergedText?.conflicts.length === 0) return toMergedOutcome(base, local, stored, mergedText.content);
  // Line numbers are useless for a string inside a JSON or YAML file.
  if (mergedText && local.format === 'text') return { ...conflict, conflictingLines: mergedText.conflicts };
  const { content, kept: conflictingPaths } = mergeDocuments(
    base,
    stored.content,
    local.value,
    stored.permanentContent,
  );
  if (conflictingPaths.length > 0) return { ...conflict, conflictingPaths };
  return toMergedOutcome(base, local, stored, content ?? null);
}

function toMergedOutcome(base: JsonValue, local: LocalConfig, stored: StoredConfig, content: JsonValue): Outcome {
  if (isSameJsonValue(content, stored.content)) return { kind: 'outdated', key: stored.key };
  return {
    kind: 'update',
    local: { ...local, value: placeNewFields(content, local.value, stored.content) },
    stored,
    base,
    isMerged: !isSameJsonValue(content, local.value),
  };
}

import type { JsonValue, Override } from '@config-guardian/values';
import { isSameJsonValue, mergeDocuments } from '@config-guardian/values';
import type { StoredConfig } from '../configs/stored-config';
import type { LocalConfig } from './local-configs';

/** Provides the common ancestor of a file and the server's config, from either the last pull or a commit. */
export interface Origins {
  /** The keys that the directory had at the base. */
  readonly keys: Iterable<string>;
  /**
   * Returns the base content, or undefined if there was none or it is unknown. At least one of `local` and `stored` is
   * defined.
   */
  of(key: string, local: LocalConfig | undefined, stored: StoredConfig | undefined): Promise<JsonValue | undefined>;
  /** Whether a config that has no base may have been deleted on the server. */
  mayBeDeleted(key: string): Promise<boolean>;
}

export type Step =
  | { readonly kind: 'create'; readonly local: LocalConfig }
  | {
      readonly kind: 'update';
      readonly local: LocalConfig;
      readonly stored: StoredConfig;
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
  readonly places?: readonly Override[];
}

type Outcome =
  | Step
  | Conflict
  | { readonly kind: 'newer'; readonly key: string }
  | { readonly kind: 'same'; readonly stored: StoredConfig };

/** The result of a three-way comparison of the files and the server. */
export interface Plan {
  /** Local changes to send to the server. */
  readonly steps: readonly Step[];
  readonly conflicts: readonly Conflict[];
  /** Keys that changed only on the server. */
  readonly newer: readonly string[];
  readonly same: readonly StoredConfig[];
}

/** The maximum number of concurrent lookups on the server and in git. */
const together = 8;

/** `baseKeys` are the keys that the directory had at the base. */
export async function planOf(
  files: ReadonlyMap<string, LocalConfig>,
  server: ReadonlyMap<string, StoredConfig>,
  known: readonly string[],
  origins: Origins,
): Promise<Plan> {
  const keys = [...new Set([...files.keys(), ...known])];
  const outcomes: (Outcome | undefined)[] = [];
  for (let at = 0; at < keys.length; at += together) {
    const some = keys.slice(at, at + together);
    outcomes.push(...(await Promise.all(some.map((key) => outcomeOf(key, files.get(key), server.get(key), origins)))));
  }
  const all = outcomes.filter((outcome) => outcome !== undefined);
  return {
    steps: all.filter((one) => one.kind === 'create' || one.kind === 'update' || one.kind === 'delete'),
    conflicts: all.filter((one) => one.kind === 'conflict'),
    newer: all.flatMap((one) => (one.kind === 'newer' ? [one.key] : [])),
    same: all.flatMap((one) => (one.kind === 'same' ? [one.stored] : [])),
  };
}

async function outcomeOf(
  key: string,
  local: LocalConfig | undefined,
  stored: StoredConfig | undefined,
  origins: Origins,
): Promise<Outcome | undefined> {
  if (local && stored && isSameJsonValue(local.value, stored.content)) return { kind: 'same', stored };
  if (!local && !stored) return undefined;
  const before = await origins.of(key, local, stored);
  const conflict: Conflict = { kind: 'conflict', key, local, stored };
  if (!local) {
    if (!stored || before === undefined) return undefined;
    return isSameJsonValue(before, stored.content) ? { kind: 'delete', stored } : { ...conflict, places: [] };
  }
  if (!stored) {
    if (before !== undefined) return isSameJsonValue(before, local.value) ? { kind: 'newer', key } : conflict;
    return (await origins.mayBeDeleted(key)) ? conflict : { kind: 'create', local };
  }
  if (before === undefined) return conflict;
  // If the server is unchanged, skip the merge to keep the file's field order.
  if (isSameJsonValue(before, stored.content)) return { kind: 'update', local, stored, isMerged: false };
  const { content = null, kept } = mergeDocuments(before, stored.content, local.value);
  if (kept.length > 0) return { ...conflict, places: kept };
  if (isSameJsonValue(content, stored.content)) return { kind: 'newer', key };
  return {
    kind: 'update',
    local: { ...local, value: content },
    stored,
    isMerged: !isSameJsonValue(content, local.value),
  };
}

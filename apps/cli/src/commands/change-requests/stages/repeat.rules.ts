// Decides whether a write would publish the same change that a halted rollout tried.
import {
  type Change,
  type MaybeJson,
  type PatchOperation,
  applyPatch,
  jsonText,
  parseStored,
} from '@config-guardian/values';
import { containsChange } from '../../shared/change-in-content';

/** Four contents of one config of a halted rollout. Undefined means that the config does not exist. */
export interface HaltedConfig {
  /** The content that the rollout started from. */
  readonly original: MaybeJson;
  /** The content that the rollout tried. */
  readonly candidate: MaybeJson;
  /** The content before the new write. */
  readonly before: MaybeJson;
  /** The content after the new write. */
  readonly after: MaybeJson;
}

const rootPointer = '';

/**
 * A write is a repeat if the configs have every edit of the halted change after it, but not before it.
 *
 * Suppose that the rollout tried `timeout: 1` and `retries: 0`. A write that sets both is a repeat, whatever else it
 * changes. A write that sets only `timeout: 1` is a different change, unless `retries` is already 0.
 */
export function isRepeat(configs: readonly HaltedConfig[]): boolean {
  const hasHaltedChange = (time: 'before' | 'after'): boolean =>
    configs.every((config) => containsChange(config[time], { from: config.original, to: config.candidate }));
  return !hasHaltedChange('before') && hasHaltedChange('after');
}

/** Computes the content after a write from its diff, which is all that the server's dry run of the write returns. */
export function applyChanges(before: MaybeJson, changes: readonly Change[]): MaybeJson {
  const wholeConfigChange = changes.find(({ pointer }) => pointer === rootPointer);
  if (wholeConfigChange) return wholeConfigChange.after;
  if (before === undefined) return undefined;

  // The list indexes of removals refer to the old content, and all others to the new content. So the removals are
  // applied first, and in reverse order, so that one does not shift the index of the next.
  const removals = changes.filter(({ kind }) => kind === 'removed').toReversed();
  const others = changes.filter(({ kind }) => kind !== 'removed');
  const patch = [...removals, ...others].map(toPatchOperation);
  const copy = parseStored(jsonText(before));
  return applyPatch(copy, patch).document;
}

function toPatchOperation({ kind, pointer: path, after: value = null }: Change): PatchOperation {
  if (kind === 'removed') return { op: 'remove', path };
  return { op: kind === 'added' ? 'add' : 'replace', path, value };
}

// Decides whether a write would publish the same change that a halted rollout tried.
import { containsChange } from '../merge/change-in-content';
import type { MaybeJson } from '../merge/merge-documents';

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

/** After a halt, ignoring a signal is the way to say that the effect was intended. Such a retry needs no warning. */
export const ignoresAnotherSignal = (ignored: readonly string[], ignoredBefore: readonly string[]): boolean =>
  ignored.some((signal) => !ignoredBefore.includes(signal));

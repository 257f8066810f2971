// The rule of feature flags. The agent, cg and the console import it too, so it uses no Node API.
import type { Flag } from './flag';
import { sha256Prefix } from './sha256-prefix';

/** The part of a flag that decided the result, named as in OpenFeature. */
export type FlagReason = 'DISABLED' | 'TARGETING_MATCH' | 'SPLIT' | 'DEFAULT';

export interface FlagResult {
  readonly isOn: boolean;
  readonly reason: FlagReason;
}

/** `name` is that of the flag's `FlagPath`. An empty ID means that there is none. A malformed flag is undefined. */
export function evaluateFlag(flag: Flag | undefined, name: string, id: string): FlagResult {
  if (!flag) return { isOn: false, reason: 'DEFAULT' };
  if (!flag.enabled) return { isOn: false, reason: 'DISABLED' };
  if (id === '') return { isOn: flag.percent === 100, reason: 'DEFAULT' };
  if (flag.deny.has(id)) return { isOn: false, reason: 'TARGETING_MATCH' };
  if (flag.allow.has(id)) return { isOn: true, reason: 'TARGETING_MATCH' };
  if (flag.percent === 0 || flag.percent === 100) return { isOn: flag.percent === 100, reason: 'DEFAULT' };
  return { isOn: bucketOf(name, id) < flag.percent, reason: 'SPLIT' };
}

export const isFlagOn = (flag: Flag, name: string, id: string): boolean => evaluateFlag(flag, name, id).isOn;

/** Returns a number from 0 to 99.99. */
export const bucketOf = (name: string, id: string): number => (sha256Prefix(`${name}\n${id}`) % 10_000) / 100;

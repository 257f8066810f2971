// The rule of feature flags. The agent, cg and the console import it too, so it uses no Node API.
import type { Flag } from './flag';
import { sha256Prefix } from './sha256-prefix';

/** `name` is that of the flag's `FlagPath`. An empty ID means that there is none. */
export function isFlagOn(flag: Flag, name: string, id: string): boolean {
  if (!flag.enabled) return false;
  if (id === '') return flag.percent === 100;
  if (flag.deny.has(id)) return false;
  if (flag.percent === 100 || flag.allow.has(id)) return true;
  return flag.percent > 0 && bucketOf(name, id) < flag.percent;
}

/** Returns a number from 0 to 99.99. */
export const bucketOf = (name: string, id: string): number => (sha256Prefix(`${name}\n${id}`) % 10_000) / 100;

import { realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import { dayMs, offsetsOfZone } from '@config-guardian/values';
import type { OffsetAt } from '@config-guardian/values';
import { parsePosixRule } from './posix-rule';
import { readZoneFile } from './zone-file';

export interface TimeZone {
  /** The IANA name. A POSIX rule or a copied zone file has none. */
  readonly name?: string;
  readonly offsetAt: OffsetAt;
}

export const utc: TimeZone = { name: 'UTC', offsetAt: () => 0 };

export function namedZone(name: string): TimeZone | undefined {
  const offsetAt = offsetsOfZone(name);
  return offsetAt && { name, offsetAt };
}

/**
 * Returns the machine's time zone, interpreting `TZ` as the C library does, or undefined if `TZ` is invalid. `Date`
 * cannot be used: it ignores daylight saving time for a path, and falls back to UTC for most POSIX rules.
 */
export function localZone({ TZ, TZDIR }: NodeJS.ProcessEnv = process.env): TimeZone | undefined {
  const setting = TZ?.replace(/^:/, '');
  if (setting === undefined) return zoneInFile('/etc/localtime') ?? canonicalZone(runtimeZoneName()) ?? utc;
  if (setting === '') return utc;
  // Node 24 accepts `+03:00` as a name, but Node 20 and the C library do not.
  const ianaZone = /^[A-Za-z]/.test(setting) ? canonicalZone(setting) : undefined;
  if (ianaZone) return ianaZone;
  const offsetAt = parsePosixRule(setting);
  return offsetAt ? { offsetAt } : zoneInFile(resolve(TZDIR || '/usr/share/zoneinfo', setting));
}

function canonicalZone(name: string | undefined): TimeZone | undefined {
  const timeZone = name?.replace(/^(?:posix|right)\//, '');
  if (timeZone === undefined || !offsetsOfZone(timeZone)) return undefined;
  return namedZone(new Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone);
}

/** Returns the name of Node's time zone. Despite the declared type, it is undefined if Node has no name for the zone. */
const runtimeZoneName = (): string | undefined => new Intl.DateTimeFormat().resolvedOptions().timeZone;

/**
 * Reads the zone in a zone file. The zone gets a name only if the named zone's offsets match the file's content,
 * because mounting `/etc/localtime` into a container replaces the content of the file that the symlink points to,
 * usually `Etc/UTC`.
 */
function zoneInFile(path: string): TimeZone | undefined {
  const offsetAt = readZoneFile(path);
  if (!offsetAt) return undefined;
  const weeklyInstants = Array.from({ length: 53 }, (_, week) => Date.now() + week * 7 * dayMs);
  const matchingZone = [/\/zoneinfo[^/]*\/(.+)$/.exec(realpathSync(path))?.[1], runtimeZoneName()]
    .map(canonicalZone)
    .find((zone) => zone && weeklyInstants.every((instant) => zone.offsetAt(instant) === offsetAt(instant)));
  return matchingZone ?? { offsetAt };
}

import {
  isAsciiIdn,
  isDate,
  isDateTime,
  isDuration,
  isEmail,
  isHostname,
  isIdn,
  isIdnEmail,
  isIPv4,
  isIPv6,
  isIri,
  isIriReference,
  isJsonPointer,
  isRegex,
  isRelativeJsonPointer,
  isTime,
  isUri,
  isUriReference,
  isUriTemplate,
  isUuid,
} from '@hyperjump/json-schema-formats';
import type { Draft } from './validation.types';

/** The internal format name for `hostname` in draft-04 and draft-06, which do not allow internationalized host names. */
const plainHostname = 'hostname (RFC 1123)';

type FormatCheck = (text: string) => boolean;

/**
 * The formats of 2020-12, checked in every draft: older drafts allow additional formats, and a user who writes
 * `"format": "uuid"` in draft-07 expects it to be checked. Unknown formats accept everything.
 */
const checks: Readonly<Record<string, FormatCheck>> = {
  'date-time': isDateTime,
  date: isDate,
  time: (text) => isTime(text) || isLeapSecond(text),
  duration: isDuration,
  email: nonThrowing(isEmail),
  'idn-email': nonThrowing(isIdnEmail),
  hostname: isAsciiIdn,
  [plainHostname]: isHostname,
  'idn-hostname': isIdn,
  ipv4: isIPv4,
  ipv6: isIPv6,
  uri: nonThrowing(isUri),
  'uri-reference': nonThrowing(isUriReference),
  iri: nonThrowing(isIri),
  'iri-reference': nonThrowing(isIriReference),
  'uri-template': isUriTemplate,
  uuid: isUuid,
  'json-pointer': isJsonPointer,
  'relative-json-pointer': isRelativeJsonPointer,
  regex: isRegex,
};

/** Formats that are checked in linear time and are therefore safe on the main thread. */
const linearFormats: ReadonlySet<string> = new Set([
  'date-time',
  'date',
  'time',
  'duration',
  'hostname',
  plainHostname,
  'ipv4',
  'ipv6',
  'uuid',
  'json-pointer',
  'relative-json-pointer',
]);

export const formatNames: readonly string[] = Object.keys(checks);

export function formatCheck(name: string): FormatCheck | undefined {
  return Object.hasOwn(checks, name) ? checks[name] : undefined;
}

/** Returns the name of the check for a format in this draft, or undefined if the format is not checked. */
export function formatIn(draft: Draft, name: string): string | undefined {
  if (name === 'hostname' && (draft === 'draft-04' || draft === 'draft-06')) return plainHostname;
  return formatCheck(name) ? name : undefined;
}

export function isLinearFormat(name: string): boolean {
  return linearFormats.has(name);
}

/** RFC 3339 section 5.6 allows second 60 at 23:59:60 UTC. The library supports that only in `date-time`. */
function isLeapSecond(text: string): boolean {
  const match = /^(\d\d):(\d\d):60(\.\d+)?(?:[zZ]|([+-])(\d\d):(\d\d))$/.exec(text);
  if (!match || !isTime(text.replace(':60', ':59'))) return false;
  const local = Number(match[1]) * 60 + Number(match[2]);
  const offset = match[4] === undefined ? 0 : (Number(match[5]) * 60 + Number(match[6])) * (match[4] === '-' ? -1 : 1);
  return (local - offset + 24 * 60) % (24 * 60) === 23 * 60 + 59;
}

/** Some parsers throw instead of returning false. */
function nonThrowing(check: FormatCheck): FormatCheck {
  return (text) => {
    try {
      return check(text);
    } catch {
      return false;
    }
  };
}

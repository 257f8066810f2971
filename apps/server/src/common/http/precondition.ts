import { reject } from '../problems/rejected';
import { matchEtag, parseModIndex } from './etag';
import type { RequestContext } from './request-context';

/** The resource state that the caller expects. It is part of the command, so that `apply` can check it. */
export interface Precondition {
  readonly expectedVersion: number | null;
  /**
   * The modIndex from each ETag in If-Match. It is -1 if no ETag can match, and null if the header is absent or `*`,
   * which matches any existing resource.
   */
  readonly ifMatch: number | readonly number[] | null;
}

/** The conditional headers of a write, as received. */
export type Conditions = Pick<RequestContext, 'ifMatch' | 'ifNoneMatch'>;

/** `etag` is the resource's current ETag, or undefined if the resource does not exist. */
export const preconditionOf = (
  expectedVersion: number | undefined,
  conditions: Conditions,
  etag: string | undefined,
): Precondition => ({
  expectedVersion: failsIfNoneMatch(conditions, etag) ? null : (expectedVersion ?? null),
  ifMatch: ifMatchOf(conditions, etag),
});

/**
 * Evaluates If-None-Match for a write (RFC 9110, section 13.1.2). `*` fails for any existing resource, including one
 * that is created before the write is applied. A list of ETags can be checked before the command is proposed, because
 * an outdated ETag never becomes current again.
 */
export function failsIfNoneMatch({ ifNoneMatch }: Conditions, etag: string | undefined): boolean {
  if (ifNoneMatch === null) return false;
  return ifNoneMatch.trim() === '*' || (etag !== undefined && matchEtag(ifNoneMatch, etag) !== undefined);
}

/** One list element and its separator. Elements may be empty (RFC 9110, section 5.6.1). */
const listElement = /[\t ]*(?:(W\/)?"([\x21\x23-\x7e\x80-\xff]*)"[\t ]*)?(,|$)/y;

/**
 * Combines If-Match and If-None-Match into one condition on modIndex, because released commands have no field for
 * If-None-Match.
 */
export function ifMatchOf(conditions: Conditions, etag: string | undefined): Precondition['ifMatch'] {
  const requested = parseIfMatch(conditions.ifMatch);
  return failsIfNoneMatch(conditions, etag) ? -1 : requested;
}

/** Parses If-Match (RFC 9110, section 13.1.1): one ETag, a list of alternatives, or `*`. */
function parseIfMatch(ifMatch: string | null): Precondition['ifMatch'] {
  if (ifMatch === null || ifMatch.trim() === '*') return null;
  const modIndexes = new Set<number>();
  let etagCount = 0;
  listElement.lastIndex = 0;
  for (let separator: string | undefined = ','; separator === ',';) {
    const [, weak, opaque, next] = listElement.exec(ifMatch) ?? rejectIfMatch();
    separator = next;
    if (opaque === undefined) continue;
    etagCount += 1;
    // If-Match uses the strong comparison, in which a weak ETag never matches.
    const modIndex = weak === undefined ? parseModIndex(opaque) : undefined;
    if (modIndex !== undefined) modIndexes.add(modIndex);
  }
  if (etagCount === 0) rejectIfMatch();
  const [first = -1, ...more] = modIndexes;
  return more.length === 0 ? first : [first, ...more];
}

function rejectIfMatch(): never {
  const message = 'must be an ETag in double quotes, such as "42", a list of them, or *';
  return reject('validation-failed', { errors: [{ header: 'If-Match', message }] });
}

/** Requires a precondition, for writes that could otherwise overwrite another user's change. */
export function requirePrecondition(precondition: Precondition, { ifMatch: header }: Conditions): Precondition {
  const { expectedVersion, ifMatch } = precondition;
  if (expectedVersion === null && ifMatch === null && header === null) reject('version-required');
  return precondition;
}

function satisfiesIfMatch({ modIndex }: { readonly modIndex: number }, ifMatch: Precondition['ifMatch']): boolean {
  if (ifMatch === null) return true;
  return typeof ifMatch === 'number' ? ifMatch === modIndex : ifMatch.includes(modIndex);
}

/** Used in `apply` to check a resource that has an ETag but no version. */
export function checkIfMatch(row: { readonly modIndex: number }, ifMatch: Precondition['ifMatch']): void {
  if (!satisfiesIfMatch(row, ifMatch)) {
    reject('version-conflict', {
      detail: 'The ETag in If-Match is not the current one.',
      failedPrecondition: 'if-match',
    });
  }
}

/** Used in `apply`. If both a version and an ETag are given, both must match. */
export function checkPrecondition(
  row: { readonly version: number; readonly modIndex: number },
  precondition: Precondition,
  isExpected: (version: number) => boolean = (version) => version === row.version,
): void {
  const { expectedVersion, ifMatch } = precondition;
  if (expectedVersion !== null && !isExpected(expectedVersion)) {
    reject('version-conflict', {
      detail: `Expected version ${expectedVersion}, but the current version is ${row.version}.`,
      currentVersion: row.version,
    });
  }
  if (!satisfiesIfMatch(row, ifMatch)) {
    reject('version-conflict', {
      detail: 'The ETag in If-Match is not the current one.',
      currentVersion: row.version,
      failedPrecondition: 'if-match',
    });
  }
}

/**
 * Builds a resource's ETag from the log index of its last change. `variant` covers data that can change independently
 * of that index, such as the caller's role.
 */
export const etagOf = (modIndex: number, variant: string | number | null = null): string =>
  variant === null ? `"${modIndex}"` : `"${modIndex}.${variant}"`;

/**
 * Appends the content coding, turning `"42"` into `"42-gzip"`: two representations must not share a strong ETag (RFC
 * 9110, section 8.8.3.3).
 */
export const etagWithCoding = (etag: string, coding: string | null): string =>
  coding === null ? etag : `${etag.slice(0, -1)}-${coding}"`;

const codings = ['br', 'gzip', 'deflate'] as const;

const resourceEtagPattern = new RegExp(`^([1-9]\\d{0,15})(?:\\.\\w+)?(?:-(?:${codings.join('|')}))?$`);

/** Extracts the log index from an ETag built by `etagOf`, in any content coding. Returns undefined for other ETags. */
export function parseModIndex(opaque: string): number | undefined {
  const [, modIndex] = resourceEtagPattern.exec(opaque) ?? [];
  return modIndex === undefined ? undefined : Number(modIndex);
}

const entityTagPattern = /(?:W\/)?("[\x21\x23-\x7e\x80-\xff]*")/g;

/**
 * Returns the ETag in If-None-Match that matches the response in any content coding (RFC 9110, section 13.1.2: weak
 * comparison, and `*` matches anything). The 304 echoes it, because caches use it to find their copy.
 */
export function matchEtag(ifNoneMatch: string | undefined, plain: string, sent = plain): string | undefined {
  if (ifNoneMatch === undefined) return undefined;
  // The common case: the client repeats the last ETag.
  if (ifNoneMatch === sent) return sent;
  if (ifNoneMatch.trim() === '*') return sent;
  const equivalents = new Set([plain, ...codings.map((coding) => etagWithCoding(plain, coding))]);
  const matches = [...ifNoneMatch.matchAll(entityTagPattern)].flatMap(([, opaque = '']) =>
    equivalents.has(opaque) ? [opaque] : [],
  );
  return matches.includes(sent) ? sent : matches[0];
}

/**
 * Whether If-None-Match explicitly lists this ETag, in any content coding. If so, the response is 304 without further
 * checks.
 */
export const listsEtag = (ifNoneMatch: string | undefined, plain: string): boolean =>
  ifNoneMatch?.trim() !== '*' && matchEtag(ifNoneMatch, plain) !== undefined;

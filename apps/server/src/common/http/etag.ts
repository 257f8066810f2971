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
export function parseModIndex(opaqueTag: string): number | undefined {
  const [, modIndex] = resourceEtagPattern.exec(opaqueTag) ?? [];
  return modIndex === undefined ? undefined : Number(modIndex);
}

const entityTagPattern = /(?:W\/)?("[\x21\x23-\x7e\x80-\xff]*")/g;

/**
 * Returns the ETag in If-None-Match that matches the response in any content coding (RFC 9110, section 13.1.2: weak
 * comparison, and `*` matches anything). A 304 echoes that ETag, because caches use it to find their copy. `plainEtag`
 * has no coding suffix, and `encodedEtag` is the ETag that a full response would carry.
 */
export function matchEtag(
  ifNoneMatch: string | undefined,
  plainEtag: string,
  encodedEtag = plainEtag,
): string | undefined {
  if (ifNoneMatch === undefined) return undefined;
  // The common case: the client repeats the last ETag.
  if (ifNoneMatch === encodedEtag) return encodedEtag;
  if (ifNoneMatch.trim() === '*') return encodedEtag;
  const equivalents = new Set([plainEtag, ...codings.map((coding) => etagWithCoding(plainEtag, coding))]);
  const matches = [...ifNoneMatch.matchAll(entityTagPattern)].flatMap(([, opaqueTag = '']) =>
    equivalents.has(opaqueTag) ? [opaqueTag] : [],
  );
  return matches.includes(encodedEtag) ? encodedEtag : matches[0];
}

/**
 * Whether If-None-Match explicitly lists this ETag, in any content coding. If so, the response is 304 without further
 * checks.
 */
export const listsEtag = (ifNoneMatch: string | undefined, plainEtag: string): boolean =>
  ifNoneMatch?.trim() !== '*' && matchEtag(ifNoneMatch, plainEtag) !== undefined;

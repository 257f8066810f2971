const invalidCharacters = /%(?![0-9A-Fa-f]{2})|[^A-Za-z0-9\-._~!$&'()*+,;=:@/%]/gu;
const partialEscape = /%[0-9A-Fa-f]?$/u;

/** Returns a path as a valid URI reference (RFC 3986): escapes raw characters and truncates long paths. */
export function uriReference(path: string, maxLength: number): string {
  const truncated = path.length > maxLength ? path.slice(0, maxLength).replace(partialEscape, '') : path;
  return truncated.toWellFormed().replace(invalidCharacters, encodeURIComponent);
}

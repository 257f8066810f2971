/** The base URI of schemas without an absolute `$id`; `.invalid` never resolves (RFC 2606). */
export const anonymousUri = 'https://schema.invalid/';

/** Resolves a reference against a base URI. Throws a TypeError if it is invalid. */
export function resolveUri(reference: string, baseUri: string): { uri: string; fragment: string } {
  return splitFragment(new URL(reference, baseUri));
}

export function describeBase(uri: string): string {
  return uri.startsWith(anonymousUri) ? 'a schema without an absolute $id' : uri;
}

function splitFragment(url: URL): { uri: string; fragment: string } {
  const hashIndex = url.href.indexOf('#');
  if (hashIndex < 0) return { uri: url.href, fragment: '' };
  const fragment = url.href.slice(hashIndex + 1);
  try {
    return { uri: url.href.slice(0, hashIndex), fragment: decodeURIComponent(fragment) };
  } catch {
    return { uri: url.href.slice(0, hashIndex), fragment };
  }
}

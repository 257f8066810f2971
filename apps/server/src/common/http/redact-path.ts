/** A segment this long is more likely an API key than a config key. */
const minApiKeyLikeLength = 40;
/** Matches an API key or API token. Shorter strings are allowed, because a config may be named `cfg_app`. */
const keyPattern = /c(?:fg|gt)_[^/]{20,}/i;
/** Matches access tokens, even truncated ones, and refresh tokens. */
const tokenPattern = /eyJ[\w-]{10,}\.|[\w-]{22}\.[\w-]{43}/;

/** Whether the text contains something shaped like one of our credentials. */
export const containsCredential = (text: string): boolean => keyPattern.test(text) || tokenPattern.test(text);

/**
 * Decodes repeatedly, because a path may be encoded more than once. Never throws, even on invalid UTF-8 such as `%ff`.
 */
function decodeSegment(segment: string): string {
  let text = segment;
  for (let round = 0; round < 4 && text.includes('%'); round++)
    text = text.replace(/%([0-9a-f]{2})/gi, (_all, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
  return text;
}

/**
 * Returns a path that is safe to log and echo: without scheme, host, query, API keys or tokens. Keys are also detected
 * by position, so percent-encoded, mistyped and truncated ones are redacted too.
 */
export function redactPath(url: string | undefined): string {
  const path = /^[^?#]*/.exec(url ?? '')?.[0].replace(/^[a-z][a-z0-9+.-]*:\/\/[^/]*/i, '') ?? '';
  const segments = path.split('/');
  const decoded = segments.map(decodeSegment);
  const [first = '', version = '', api = '', , ...rest] = decoded;
  const isApiKeyRoute = first === '' && version.toLowerCase() === 'v1' && /^(read|watch)$/i.test(api);
  const isKey = (text: string, index: number): boolean =>
    containsCredential(text) ||
    (isApiKeyRoute && index === 3 && (rest.length > 0 || text.length >= minApiKeyLikeLength || /^cfg_/i.test(text)));
  return segments.map((segment, index) => (isKey(decoded[index] ?? '', index) ? '***' : segment)).join('/');
}

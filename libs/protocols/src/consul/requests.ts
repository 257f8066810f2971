/** A request that Consul answers with 400 and this message. */
export class InvalidConsulRequest extends Error {}

/** One key, or all keys that start with `key`. */
export interface KeyRange {
  readonly key: string;
  readonly isPrefix: boolean;
}

export interface KvQuery extends KeyRange {
  readonly output: 'entries' | 'keys' | 'raw';
  /** With `keys`, each key is cut after the first separator that follows the prefix. */
  readonly separator: string;
  readonly isPretty: boolean;
}

/** A query is held until the index is above `minIndex`, for at most `waitMs`. */
export interface Blocking {
  readonly minIndex: number;
  readonly waitMs: number;
}

export interface ConsulTarget {
  /** Decoded. `%2F` is a slash like any other, and `+` is a plus sign. */
  readonly path: string;
  readonly parameters: URLSearchParams;
  /** Set if the path has doubled slashes or dot segments. Consul redirects to the path without them. */
  readonly redirect?: string;
}

export const kvPath = '/v1/kv/';
export const maxConsulWaitMs = 600_000;
const defaultWaitMs = 300_000;

/** Parses a request target as Consul does, so that no spelling of a key means something else to an upstream. */
export function parseConsulTarget(target: string): ConsulTarget {
  if (!target.startsWith('/')) throw new InvalidConsulRequest('400 Bad Request');
  const mark = target.indexOf('?');
  const path = decodePath(mark === -1 ? target : target.slice(0, mark));
  const query = mark === -1 ? '' : target.slice(mark + 1);
  const parameters = new URLSearchParams(query.replaceAll(';', '&'));
  if (path !== '/v1/kv' && !/\/(?:\/|\.\.?(?:\/|$))/.test(path)) return { path, parameters };
  requirePrintable(path);
  return { path, parameters, redirect: encodePath(cleanPath(path)) + (query && `?${query}`) };
}

function decodePath(path: string): string {
  // Node.js presents the bytes of a target as Latin-1.
  if (!/[%\x80-\xff]/.test(path)) return path;
  if (/%(?![\da-f]{2})/i.test(path)) throw new InvalidConsulRequest('400 Bad Request');
  const bytes = path.replace(/%(..)/g, (_, hex: string) => String.fromCharCode(parseInt(hex, 16)));
  return Buffer.from(bytes, 'latin1').toString();
}

function cleanPath(path: string): string {
  const segments: string[] = [];
  for (const segment of path.split('/'))
    if (segment === '..') segments.pop();
    else if (segment !== '' && segment !== '.') segments.push(segment);
  const cleaned = `/${segments.join('/')}`;
  return cleaned === '/v1/kv' || (path.endsWith('/') && cleaned !== '/') ? `${cleaned}/` : cleaned;
}

export const encodePath = (path: string): string =>
  encodeURI(path).replace(/[!'()*?#]/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`);

/** Flags count by presence, so `?recurse=false` recurses. `keys` overrides `recurse`, which overrides `raw`. */
export function parseKvQuery({ path, parameters }: ConsulTarget): KvQuery {
  const listsKeys = parameters.has('keys');
  const isPrefix = listsKeys || parameters.has('recurse');
  return {
    key: path.slice(kvPath.length),
    isPrefix,
    output: listsKeys ? 'keys' : !isPrefix && parameters.has('raw') ? 'raw' : 'entries',
    // Consul also accepts its original misspelling.
    separator: listsKeys ? (parameters.get('separator') ?? parameters.get('seperator') ?? '') : '',
    isPretty: parameters.has('pretty'),
  };
}

/** Checks a read in Consul's order, and returns how long to hold it. */
export function validateRead({ key, isPrefix }: KeyRange, parameters: URLSearchParams): Blocking {
  requirePrintable(key);
  const blocking = parseBlocking(parameters);
  if (key === '' && !isPrefix) throw new InvalidConsulRequest('Missing key name');
  return blocking;
}

/** Consul gives no reason. */
function requirePrintable(path: string): void {
  if (/[^ \p{L}\p{M}\p{N}\p{P}\p{S}]/u.test(path)) throw new InvalidConsulRequest('');
}

export function parseBlocking(parameters: URLSearchParams): Blocking {
  const waitMs = parseGoDurationMs(parameters.get('wait') || '0');
  if (waitMs === undefined) throw new InvalidConsulRequest('Invalid wait time');
  const index = parameters.get('index') || '0';
  if (!/^\d+$/.test(index) || (index.length >= 20 && BigInt(index) >= 2n ** 64n))
    throw new InvalidConsulRequest('Invalid index');
  return { minIndex: Number(index), waitMs: waitMs > 0 ? Math.min(waitMs, maxConsulWaitMs) : defaultWaitMs };
}

const unitsMs: Readonly<Record<string, number>> = { ns: 1e-6, ms: 1, s: 1_000, m: 60_000, h: 3_600_000 };

/** Parses a duration such as `55s`, `1m0s` or `1.5h`. */
function parseGoDurationMs(text: string): number | undefined {
  if (/^[+-]?0$/.test(text)) return 0;
  let totalMs = 0;
  const parts = text.replace(/^[+-]/, '');
  const rest = parts.replace(/(\d+(?:\.\d*)?|\.\d+)([nuµμm]?s|m|h)/gy, (_, amount: string, unit: string) => {
    // The remaining units are the three spellings of a microsecond.
    totalMs += Number(amount) * (unitsMs[unit] ?? 1e-3);
    return '';
  });
  if (parts === '' || rest !== '') return undefined;
  return text.startsWith('-') ? -totalMs : totalMs;
}

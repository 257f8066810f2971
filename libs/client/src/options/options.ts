import { hostname } from 'node:os';
import type { SecureContextOptions } from 'node:tls';
import { ConfigError } from '../common/config-error';
import { ConfigValue } from '../common/config-value';
import { apiKeyFromEnvironment, readVariable, tlsFromEnvironment } from './environment';
import { defaultInstanceName, maxNameBytes } from './instance-name';
import { Overrides } from './overrides';
import { findProxy, parseProxy } from './proxies';

/** Maps each config key to the type of its content. */
export type AnyConfigs = Record<string, unknown>;

type TlsOptions = Pick<SecureContextOptions, 'ca' | 'cert' | 'key' | 'passphrase'>;

export interface ConnectOptions<Configs extends object = AnyConfigs> {
  /**
   * Node URLs such as `https://cg-1.example.com`, as a list or separated by commas. One node or a load balancer is
   * enough. Defaults to `CG_URL`.
   */
  readonly urls?: string | readonly string[];
  /**
   * The project's API key, or a function that returns it. The function is called again when the key is rejected.
   * Defaults to `CG_API_KEY`, or else to the content of `CG_API_KEY_FILE`.
   */
  readonly apiKey?: string | (() => string | Promise<string>);
  /** The service name in the instance list, at most 64 bytes when percent-encoded. Defaults to `CG_APP`. */
  readonly app?: string;
  /**
   * Identifies this instance of the service. Defaults to `CG_INSTANCE`, or else to the host name, with a random suffix
   * for `localhost`.
   */
  readonly instance?: string;
  /**
   * A label such as a zone or build, or null for none. A rollout tries each group in its first stage, and judges it
   * separately. Defaults to `CG_GROUP`.
   */
  readonly group?: string | null;
  /** The configs to load, at most 200. Defaults to the whole project. */
  readonly keys?: readonly (keyof Configs & string)[];
  /** A file in which to cache the values, so that the service can start while no node is reachable. */
  readonly cacheFile?: string;
  /**
   * A file with a saved response of `GET /v1/read`, or null for none. The service starts from it if no node responds and
   * there are no cached values. Defaults to `CG_FALLBACK`.
   */
  readonly fallback?: string | null;
  /** How long `connect` waits for a node, in milliseconds. Defaults to 5,000. */
  readonly waitMs?: number;
  /** Values for configs that do not exist, and for starting without a node, a cache file or a fallback. */
  readonly defaults?: Partial<Configs>;
  /** A JSON file of merge patches by config key, or null for none. Defaults to `CG_OVERRIDES`. Turns off `rollouts`. */
  readonly overrides?: string | null;
  /**
   * TLS options, for nodes that use a private CA or require a client certificate. A function is called for each new
   * connection, so it can reread rotated files. Defaults to the PEM files in `CG_CA`, `CG_CERT` and `CG_CERT_KEY`.
   */
  readonly tls?: TlsOptions | (() => TlsOptions);
  /**
   * The URL of an HTTP proxy for all nodes, including local ones, or null for no proxy. Defaults to `HTTP_PROXY`,
   * `HTTPS_PROXY` and `NO_PROXY`.
   */
  readonly proxy?: string | null;
  /**
   * If true, a change counts as applied only once the service calls `reportApplied`. By default, it counts once its
   * listeners have been called.
   */
  readonly reportsApplied?: boolean;
  /** If false, this instance never gets the candidates of a staged rollout. Defaults to true. */
  readonly rollouts?: boolean;
  /** If false, the client reports no requests, calls, stalls or recorded outcomes to rollouts. Defaults to true. */
  readonly signals?: boolean;
  /** Receives warnings that need attention. Defaults to `process.emitWarning`. */
  readonly warn?: (message: string) => void;
  /** Receives errors that do not stop the client, such as an unusable fallback file. Defaults to `warn`. */
  readonly error?: (message: string) => void;
}

/** The validated options. */
export interface Settings {
  readonly urls: readonly URL[];
  readonly apiKey: () => Promise<string>;
  readonly app: string;
  readonly instance: string;
  readonly group: string | null;
  readonly keys: readonly string[] | null;
  readonly cacheFile: string | null;
  readonly fallback: string | null;
  readonly waitMs: number;
  readonly defaults: ReadonlyMap<string, ConfigValue>;
  readonly overrides: Overrides | undefined;
  readonly tls: () => TlsOptions;
  /** The proxy of each node that has one. */
  readonly proxies: ReadonlyMap<URL, URL>;
  readonly reportsApplied: boolean;
  readonly rollouts: boolean;
  readonly signals: boolean;
  readonly warn: (message: string) => void;
  readonly error: (message: string) => void;
}

const knownOptions: Readonly<Record<keyof ConnectOptions, true>> = {
  urls: true,
  apiKey: true,
  app: true,
  instance: true,
  group: true,
  keys: true,
  cacheFile: true,
  fallback: true,
  waitMs: true,
  defaults: true,
  overrides: true,
  tls: true,
  proxy: true,
  reportsApplied: true,
  rollouts: true,
  signals: true,
  warn: true,
  error: true,
};
const keyPattern = /^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$/;
const maxKeys = 200;
const maxWaitMs = 600_000;

/** Validates the options. Throws `invalid-option` with the option's name and the expected value. */
export function parseOptions<Configs extends object>(options: ConnectOptions<Configs>): Settings {
  if (typeof options !== 'object' || options === null)
    rejectOption('options', options, 'an object with urls, apiKey and app');
  const unknownOption = Object.keys(options).find((name) => !(name in knownOptions));
  if (unknownOption !== undefined)
    throw new ConfigError(
      'invalid-option',
      `Unknown option ${unknownOption}. Valid options: ${Object.keys(knownOptions).join(', ')}.`,
    );
  const {
    urls: urlTexts = readVariable('CG_URL') ?? rejectMissing('urls', 'CG_URL'),
    apiKey = apiKeyFromEnvironment() ?? rejectMissing('apiKey', 'CG_API_KEY or CG_API_KEY_FILE'),
    app = readVariable('CG_APP') ?? rejectMissing('app', 'CG_APP'),
    instance = readVariable('CG_INSTANCE') ?? defaultInstanceName(hostname()),
    group = readVariable('CG_GROUP') ?? null,
    cacheFile = null,
    fallback = readVariable('CG_FALLBACK') ?? null,
    waitMs = 5_000,
    defaults,
    overrides = readVariable('CG_OVERRIDES') ?? null,
    tls,
    proxy,
    reportsApplied = false,
    rollouts = true,
    signals = true,
    warn = emitWarning,
    error = options.warn ?? emitError,
  } = options;
  if (typeof apiKey !== 'function') parseApiKey(apiKey);
  if (cacheFile !== null && !isNonEmptyString(cacheFile)) rejectOption('cacheFile', cacheFile, 'a file path');
  // The value is not printed, because it may be the parsed file, with its secrets.
  if (fallback !== null && typeof fallback !== 'string')
    throw new ConfigError('invalid-option', 'fallback: expected the path of a file, or null');
  if (overrides !== null && !isNonEmptyString(overrides))
    throw new ConfigError('invalid-option', 'overrides: expected the path of a JSON file, or null');
  if (typeof waitMs !== 'number' || !(waitMs >= 1 && waitMs <= maxWaitMs))
    rejectOption('waitMs', waitMs, `a number of milliseconds from 1 to ${maxWaitMs}`);
  if (typeof reportsApplied !== 'boolean') rejectOption('reportsApplied', reportsApplied, 'true or false');
  if (typeof rollouts !== 'boolean') rejectOption('rollouts', rollouts, 'true or false');
  if (typeof signals !== 'boolean') rejectOption('signals', signals, 'true or false');
  if (typeof warn !== 'function') rejectOption('warn', warn, 'a function that takes a string');
  if (typeof error !== 'function') rejectOption('error', error, 'a function that takes a string');
  const urls = parseUrls(urlTexts);
  const keys = options.keys === undefined ? null : parseKeys(options.keys);
  const defaultValues = parseDefaults(defaults ?? {});
  const unlisted = [...defaultValues.keys()].filter((key) => keys !== null && !keys.includes(key));
  if (unlisted.length > 0)
    warn(`These configs will keep their defaults, because they are not in keys: ${unlisted.join(', ')}`);
  return {
    urls,
    proxies: resolveProxies(urls, proxy, warn),
    apiKey: async () => parseApiKey(typeof apiKey === 'function' ? await apiKey() : apiKey),
    app: parseName('app', app),
    instance: parseName('instance', instance),
    group: group === null ? null : parseName('group', group),
    keys,
    cacheFile,
    fallback: fallback || null,
    waitMs,
    tls: resolveTls(tls, urls),
    defaults: defaultValues,
    overrides: overrides === null ? undefined : new Overrides(overrides, warn),
    reportsApplied,
    rollouts: rollouts && overrides === null,
    signals,
    warn,
    error,
  };
}

export function parseDefaults(values: object): ReadonlyMap<string, ConfigValue> {
  return new Map(
    Object.entries(values)
      .filter(([, value]) => value !== undefined)
      .map(([key, value]) => [requireKey('defaults', key), new ConfigValue(toJsonText(key, value), null)]),
  );
}

export function toJsonText(key: string, value: unknown): string {
  const text = JSON.stringify(value) as string | undefined;
  return text ?? rejectOption(key, value, 'a JSON-serializable value');
}

function parseUrls(urls: unknown): readonly URL[] {
  const list = [urls].flat().flatMap<unknown>((entry) => (typeof entry === 'string' ? splitAtCommas(entry) : [entry]));
  if (list.length === 0) rejectOption('urls', urls, 'at least one URL, such as http://127.0.0.1:8080');
  return list.map((text: unknown) => {
    const url = typeof text === 'string' && URL.canParse(text) ? new URL(text) : undefined;
    if (!url || !/^https?:$/.test(url.protocol) || url.search !== '' || url.hash !== '' || url.username !== '')
      return rejectOption('urls', text, 'URLs such as https://cg-1.example.com:8080');
    return url;
  });
}

const splitAtCommas = (text: string): readonly string[] =>
  text
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '');

function resolveTls(tls: ConnectOptions['tls'], urls: readonly URL[]): () => TlsOptions {
  if (tls !== undefined) return typeof tls === 'function' ? tls : () => tls;
  // The variables may be meant for `cg`, and name files that a service without HTTPS cannot read.
  return urls.some(({ protocol }) => protocol === 'https:') ? tlsFromEnvironment() : () => ({});
}

function resolveProxies(
  urls: readonly URL[],
  proxy: string | null | undefined,
  warn: (message: string) => void,
): ReadonlyMap<URL, URL> {
  if (proxy === null) return new Map();
  const explicit = proxy === undefined ? undefined : parseProxyOption(proxy);
  const proxies = new Map<URL, URL>();
  for (const url of urls) {
    const proxyUrl = explicit ?? proxyFromEnvironment(url, warn);
    if (proxyUrl) proxies.set(url, proxyUrl);
  }
  return proxies;
}

function parseProxyOption(proxy: unknown): URL {
  const url = isNonEmptyString(proxy) ? parseProxy(proxy) : undefined;
  return url ?? rejectOption('proxy', proxy, 'a URL such as http://proxy:3128, or null');
}

/** An unusable proxy variable only causes a warning, because it may be meant for other programs. */
function proxyFromEnvironment(url: URL, warn: (message: string) => void): URL | undefined {
  try {
    return findProxy(url);
  } catch (error) {
    warn(`Connecting to ${url.origin} without a proxy: ${(error as Error).message}.`);
    return undefined;
  }
}

/** Validates and trims the key. Files usually end with a line break, which a header must not contain. */
function parseApiKey(apiKey: unknown): string {
  const key = typeof apiKey === 'string' ? apiKey.trim() : apiKey;
  const problem = describeApiKeyProblem(key);
  if (problem === undefined) return key as string;
  throw new ConfigError(
    'invalid-option',
    `apiKey: expected a project API key, which starts with cfg_, or a function that returns one. ${problem}`,
  );
}

/** Describes what is wrong with the key without printing it, because it may be another secret. */
function describeApiKeyProblem(key: unknown): string | undefined {
  if (key === undefined || key === null) return 'It is not set. Check the name of the variable.';
  if (typeof key !== 'string') return `Got a value of type ${typeof key}.`;
  if (key === '') return 'It is empty. Check the variable or file.';
  if (key.startsWith('cgt_')) return 'Got an API token, which is for cg and the management API.';
  if (/^Bearer\s/i.test(key)) return 'Remove the "Bearer" prefix.';
  return /^[\x21-\x7e]+$/.test(key) ? undefined : 'It contains characters that an API key cannot have.';
}

function parseName(option: 'app' | 'instance' | 'group', name: unknown): string {
  const isName =
    isNonEmptyString(name) &&
    !/\p{Surrogate}/u.test(name) &&
    !name.includes('\0') &&
    encodeURIComponent(name).length <= maxNameBytes;
  return isName
    ? name
    : rejectOption(option, name, `a name of 1 to ${maxNameBytes} bytes when percent-encoded, without NUL`);
}

function parseKeys(keys: unknown): readonly string[] {
  if (!Array.isArray(keys) || keys.length === 0 || keys.length > maxKeys)
    rejectOption('keys', keys, `a list of 1 to ${maxKeys} config keys (omit it for the whole project)`);
  return [...new Set(keys.map((key) => requireKey('keys', key)))].sort();
}

function requireKey(option: string, key: unknown): string {
  if (!isNonEmptyString(key) || !keyPattern.test(key))
    rejectOption(option, key, 'config keys made of ASCII letters, digits, dots, hyphens and underscores');
  return key;
}

const isNonEmptyString = (value: unknown): value is string => typeof value === 'string' && value !== '';

const emitWarning = (message: string): void => process.emitWarning(message, 'ConfigGuardianWarning');
const emitError = (message: string): void => process.emitWarning(message, 'ConfigGuardianError');

function rejectMissing(option: string, variables: string): never {
  throw new ConfigError('invalid-option', `${option}: not set. Pass this option, or set ${variables}.`);
}

export function rejectOption(option: string, value: unknown, expected: string): never {
  const actual = value === undefined ? 'nothing' : (JSON.stringify(value) ?? String(value)).slice(0, 100);
  throw new ConfigError('invalid-option', `${option}: expected ${expected}, got ${actual}`);
}

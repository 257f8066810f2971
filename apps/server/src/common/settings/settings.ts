import { clusterSettings, nodeIdPattern, validateClusterSettings } from './cluster-settings';
import { consensusSettings, replicaName, validateSharedDatabase } from './consensus-settings';
import { databaseUrlFormat, parseDatabaseUrl } from './database-url';
import { loginSettings } from './login-settings';
import { prometheusSettings } from './prometheus-settings';
import { proxySettings } from './proxy-settings';
import { redisSettings, validateRedisSettings } from './redis-settings';
import {
  duration,
  integer,
  InvalidSettingError,
  optional,
  readSetting,
  required,
  type Setting,
  size,
  text,
  trueOrFalse,
  type ValuesOf,
} from './setting';
import { ssoSettings, validateSsoSettings } from './sso-settings';
import { telemetrySettings } from './telemetry-settings';
import { validateHttpsSettings, tlsSettings } from './tls-settings';
import { webhookSettings } from './webhook-settings';

const logLevels = ['trace', 'debug', 'info', 'warn', 'error', 'fatal', 'silent'] as const;
export type LogLevel = (typeof logLevels)[number];

export type { JwtSecret } from './login-settings';

function parseOrigins(value: string): readonly string[] | undefined {
  const origins = value.split(',').map((origin) => origin.trim());
  // Origins are compared literally, so a wildcard inside one would never match.
  const isOrigin = (origin: string): boolean =>
    !origin.includes('*') && URL.canParse(origin) && new URL(origin).origin === origin;
  return origins.every((origin) => origin === '*' || isOrigin(origin)) ? origins : undefined;
}

/** Log commands are limited to 5 MiB, and JSON escaping can double the size of a string inside a command. */
export const maxTextBytes = 2 * 1024 ** 2;

/** Every environment variable that the node reads. The configuration reference is generated from this table. */
export const settingDefinitions = {
  port: required({
    name: 'PORT',
    fallback: '8080',
    ...integer(0, 65_535),
    description: 'The port of the HTTP API. 0 picks a free port.',
  }),
  host: required({
    name: 'HOST',
    fallback: '127.0.0.1',
    ...text('an IP address or host name', /^[A-Za-z0-9.:_-]{1,255}$/),
    description: 'The address on which the HTTP API listens.',
  }),
  dataDir: required({
    name: 'DATA_DIR',
    fallback: './data',
    ...text('a path', /^[^\0]{1,4096}$/),
    description:
      'The directory for the Raft log, the embedded database and generated secrets (mode 0600). With ' +
      'CONSENSUS=database, it holds only temporary files and need not persist across restarts.',
  }),
  databaseUrl: optional({
    name: 'DATABASE_URL',
    expected: databaseUrlFormat,
    parse: parseDatabaseUrl,
    secret: true,
    description:
      "This node's own PostgreSQL database. If unset, the node runs an embedded PostgreSQL in DATA_DIR. " +
      'PgBouncer works in session or transaction mode. With CONSENSUS=database, this is the database shared by ' +
      'all replicas, and must be reached without a pooler. sslmode=prefer, require and verify-ca verify the ' +
      'certificate and host name like verify-full, against sslrootcert=FILE or the CAs that Node.js trusts; add ' +
      "&uselibpqcompat=true for libpq's behaviour.",
  }),
  postgresDir: optional({
    name: 'POSTGRES_DIR',
    ...text('a path', /^[^\0]{1,4096}$/),
    description:
      'A PostgreSQL 18 installation to run as the embedded database instead of the one from npm, such as ' +
      "Debian's /usr/lib/postgresql/18 or a conda-forge environment. Must contain bin/postgres. Not used with " +
      'DATABASE_URL.',
  }),
  databaseVolumePath: optional({
    name: 'DATABASE_VOLUME_PATH',
    ...text('a path', /^[^\0]{1,4096}$/),
    description:
      'A directory on the file system that holds the database in DATABASE_URL, if the node can see one. The node ' +
      'reports its free space in metrics, and names a full disk as the cause even while PostgreSQL is down.',
  }),
  databasePoolMax: required({
    name: 'DATABASE_POOL_MAX',
    fallback: '10',
    ...integer(2, 1000),
    description:
      'The maximum number of PostgreSQL connections. The node reserves up to 2 (5 with CONSENSUS=database) and ' +
      'uses the rest, at least 2, for queries.',
  }),
  databaseConnectTimeoutMs: required({
    name: 'DATABASE_CONNECT_TIMEOUT',
    fallback: '5s',
    ...duration(100, 600_000, 'from 100ms to 10m'),
    description: 'The timeout for each attempt to connect to PostgreSQL.',
  }),
  databaseStatementTimeoutMs: required({
    name: 'DATABASE_STATEMENT_TIMEOUT',
    fallback: '30s',
    ...duration(100, 3_600_000, 'from 100ms to 1h'),
    description: 'The timeout for each SQL statement.',
  }),
  nodeId: required({
    name: 'NODE_ID',
    fallback: 'node-1',
    ...text('1 to 63 letters, digits, dots, dashes and underscores', nodeIdPattern),
    description:
      "This node's permanent ID, which must never be reused. With CONSENSUS=database, it is only a label and " +
      'defaults to the host name.',
  }),
  ...consensusSettings,
  ...loginSettings,
  ...ssoSettings,
  maxContentBytes: required({
    name: 'MAX_CONTENT_BYTES',
    fallback: '1MiB',
    ...size(1024, maxTextBytes, 'from 1KiB to 2MiB'),
    description: "The maximum size of a config's content, as canonical JSON.",
  }),
  maxSchemaBytes: required({
    name: 'MAX_SCHEMA_BYTES',
    fallback: '1MiB',
    ...size(1024, maxTextBytes, 'from 1KiB to 2MiB'),
    description: 'The maximum size of a schema, as canonical JSON.',
  }),
  maxRequestBytes: required({
    name: 'MAX_REQUEST_BYTES',
    fallback: '2MiB',
    ...size(1024, 128 * 1024 ** 2, 'from 1KiB to 128MiB'),
    description:
      'The maximum size of a request body. Changesets may be up to 9 MB. Imports and backups are streamed and may be larger.',
  }),
  maxResponseBytes: required({
    name: 'MAX_RESPONSE_BYTES',
    fallback: '8MiB',
    ...size(64 * 1024, 1024 ** 3, 'from 64KiB to 1GiB'),
    description:
      'The maximum size of a page in a list response. A page that would be larger ends early and returns a cursor.',
  }),
  maxStateBytes: optional({
    name: 'MAX_STATE_BYTES',
    ...size(1024 ** 2, 1024 ** 4, 'from 1MiB to 1024GiB'),
    description:
      'The memory budget for current configs, schemas and all other state. This node refuses writes that would exceed ' +
      "it. If unset, it is a third of Node's heap limit beyond 128 MiB. A higher value can make the node run out of " +
      'memory, so raise the heap limit instead.',
  }),
  maxDepth: required({
    name: 'MAX_DEPTH',
    fallback: '100',
    ...integer(1, 1000),
    description: "The maximum nesting depth of arrays and objects in a config's content.",
  }),
  requestTimeoutMs: required({
    name: 'REQUEST_TIMEOUT',
    fallback: '10s',
    ...duration(100, 600_000, 'from 100ms to 10m'),
    description:
      'The deadline for each request. After it, a read returns 503 `timeout`, and a write that was already ' +
      'proposed returns 504 `outcome-unknown`.',
  }),
  maxConnections: required({
    name: 'MAX_CONNECTIONS',
    fallback: '20000',
    ...integer(10, 1_000_000),
    description:
      'The maximum number of concurrent connections to the HTTP API; further connections are closed immediately. ' +
      'Capped by the open-file limit. With READ_WORKERS, the limit is divided among the processes, and watch ' +
      'streams are counted separately.',
  }),
  maxConnectionsPerAddress: optional({
    name: 'MAX_CONNECTIONS_PER_ADDRESS',
    ...integer(1, 1_000_000),
    description:
      'The maximum number of concurrent connections from one IP address. Behind a proxy, all connections come from ' +
      "the proxy's address. Unlimited if unset.",
  }),
  keepAliveMs: required({
    name: 'KEEP_ALIVE_TIMEOUT',
    fallback: '75s',
    ...duration(1_000, 3_600_000, 'from 1s to 1h'),
    description:
      'How long an idle connection stays open. Set it higher than the idle timeout of your proxy or load ' +
      'balancer (usually 60 s).',
  }),
  rateLimitAdmin: optional({
    name: 'RATE_LIMIT_ADMIN',
    ...integer(1, 10_000_000),
    description:
      'The maximum requests per minute per user. Logins and token refreshes have a separate limit of the same ' +
      'size. Unlimited if unset.',
  }),
  rateLimitRead: optional({
    name: 'RATE_LIMIT_READ',
    ...integer(1, 100_000_000),
    description: 'The maximum requests per minute per API key. Unlimited if unset.',
  }),
  rateLimitAddress: optional({
    name: 'RATE_LIMIT_ADDRESS',
    ...integer(1, 100_000_000),
    description:
      'The maximum requests per minute per IPv4 address or IPv6 /64, authenticated or not. Unlimited if unset. ' +
      "Behind a proxy, set TRUST_PROXY, or all clients share the proxy's address.",
  }),
  readWorkers: required({
    name: 'READ_WORKERS',
    fallback: '0',
    ...integer(0, 64),
    description:
      'The number of extra processes that serve single-config reads, for machines with more than two cores. They ' +
      'bring no benefit if RATE_LIMIT_READ or RATE_LIMIT_ADDRESS is set.',
  }),
  changeHealth: required({
    name: 'CHANGE_HEALTH',
    fallback: 'true',
    ...trueOrFalse,
    description: 'Whether to watch the health of apps after each published change. Must be the same on all nodes.',
  }),
  corsOrigins: optional({
    name: 'CORS_ORIGINS',
    expected: 'a comma-separated list of origins such as https://console.example.com, or *',
    parse: parseOrigins,
    description: 'The origins from which browsers may call the API. Cross-origin requests are disabled if unset.',
  }),
  logLevel: required({
    name: 'LOG_LEVEL',
    fallback: 'info',
    expected: logLevels.join(', '),
    parse: (value): LogLevel | undefined => logLevels.find((level) => level === value),
    description: 'The minimum log level.',
  }),
  ...webhookSettings,
  ...proxySettings,
  ...prometheusSettings,
  ...redisSettings,
  ...telemetrySettings,
  ...tlsSettings,
  ...clusterSettings,
} as const;

export type Settings = ValuesOf<typeof settingDefinitions> & {
  /** Warnings about ignored values, to be logged at startup. */
  readonly warnings: readonly string[];
};

/** The injection token for the parsed, frozen settings. */
export const SETTINGS = Symbol('settings');

/**
 * Parses all settings from environment variables. Throws `InvalidSettingError` with a one-line message for the
 * operator.
 */
export function parseSettings(variables: Readonly<Record<string, string | undefined>>): Settings {
  const warnings: string[] = [];
  const entries = Object.entries(settingDefinitions).map(([name, setting]) => [
    name,
    readSetting(setting as Setting<unknown>, variables, (warning) => warnings.push(warning)),
  ]);
  const parsed = { ...Object.fromEntries(entries), warnings } as unknown as Settings;
  const hasNodeId = [variables['NODE_ID'], variables['NODE_ID_FILE']].some(Boolean);
  const result = parsed.consensus === 'raft' || hasNodeId ? parsed : { ...parsed, nodeId: replicaName() };
  validateSharedDatabase(result);
  validateClusterSettings(result);
  validateRedisSettings(result);
  validateSsoSettings(result);
  validateHttpsSettings(result);
  requireContentFitsRequest(result);
  return Object.freeze(result);
}

/** A content or schema of the maximum size must fit in a request. */
function requireContentFitsRequest({ maxContentBytes, maxSchemaBytes, maxRequestBytes }: Settings): void {
  for (const [name, bytes] of [
    ['MAX_CONTENT_BYTES', maxContentBytes],
    ['MAX_SCHEMA_BYTES', maxSchemaBytes],
  ] as const)
    if (maxRequestBytes <= bytes)
      throw new InvalidSettingError(
        'MAX_REQUEST_BYTES',
        `${maxRequestBytes} bytes`,
        `more than ${name} (${bytes} bytes)`,
      );
}

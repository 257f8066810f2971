import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { settingDefinitions } from '../../../apps/server/src/common/settings/settings';
import type { Setting } from '../../../apps/server/src/common/settings/setting';
import { temporaryDirectory } from '../../support/postgres/postgres-directory';
import { type FailedStart, startWithInvalidSettings } from '../../support/node/failed-start';

/** Excludes NO_PROXY and the OpenTelemetry variables, whose invalid values are ignored. */
const strictSettings = (Object.values(settingDefinitions) as readonly Setting<unknown>[]).filter(
  ({ name, isLenient }) => !isLenient && name !== 'NO_PROXY',
);
const secretMarker = 'hidden';

/** One invalid value for each variable that the node reads. Secrets contain a word that must not be echoed. */
const invalidValues: Readonly<Record<string, string>> = {
  PORT: '65536',
  HOST: 'not a host',
  DATA_DIR: `${'x'.repeat(4096)}y`,
  DATABASE_URL: `mysql://user:${secretMarker}@127.0.0.1/config`,
  DATABASE_VOLUME_PATH: `${'x'.repeat(4096)}y`,
  POSTGRES_DIR: `${'x'.repeat(4096)}y`,
  DATABASE_POOL_MAX: '1',
  DATABASE_CONNECT_TIMEOUT: '5',
  DATABASE_STATEMENT_TIMEOUT: '2h',
  NODE_ID: '-node',
  CONSENSUS: 'etcd',
  ADMIN_EMAIL: 'nobody',
  ADMIN_PASSWORD: secretMarker,
  JWT_SECRETS: `2026:${secretMarker}`,
  PASSWORD_PEPPERS: `${secretMarker}-and-long-enough-but-without-a-name`,
  ACCESS_TOKEN_TTL: '15 minutes',
  REFRESH_TOKEN_TTL: '-1d',
  AUTH_RULES: 'lax',
  SECURITY_NOTICES_URL: `https://user:${secretMarker}@mail.example.com`,
  OIDC_ISSUER: 'http://login.example.com',
  OIDC_CLIENT_ID: '\t',
  OIDC_CLIENT_SECRET: `${secretMarker}${'x'.repeat(4096)}`,
  OIDC_NAME: 'two\nlines',
  OIDC_SCOPES: '"openid"',
  OIDC_GROUPS_CLAIM: '\t',
  OIDC_REQUIRE: 'hd',
  OIDC_ADMIN_GROUP: 'x'.repeat(201),
  PASSWORD_LOGIN: 'nobody',
  SECRETS_KEYS: `2026:${secretMarker}`,
  MAX_CONTENT_BYTES: '1MB',
  MAX_SCHEMA_BYTES: '0',
  MAX_REQUEST_BYTES: '1GiB',
  MAX_RESPONSE_BYTES: '1KiB',
  MAX_STATE_BYTES: '1GB',
  MAX_DEPTH: '1e3',
  REQUEST_TIMEOUT: '10ms',
  KEEP_ALIVE_TIMEOUT: '5',
  RATE_LIMIT_ADMIN: '0',
  RATE_LIMIT_READ: 'off',
  RATE_LIMIT_ADDRESS: '1/s',
  PUBLIC_URL: 'config.example.com',
  PROMETHEUS_URL: 'prometheus:9090',
  PROMETHEUS_HEADERS: `Authorization: ${secretMarker}`,
  PROMETHEUS_TOKEN: `${secretMarker} with spaces`,
  WEBHOOK_ALLOWED_HOSTS: 'https://hooks.example.com',
  OUTBOUND_PROXY: `http://user:123/${secretMarker}@proxy:3128`,
  CORS_ORIGINS: 'https://console.example.com/path',
  TRUST_PROXY: 'yes',
  TLS_CERT: '/nowhere/certificate.pem',
  TLS_KEY: secretMarker,
  ADMIN_TLS_CA: '/nowhere/authority.pem',
  REQUIRE_HTTPS: 'yes',
  MAX_CONNECTIONS: '1',
  MAX_CONNECTIONS_PER_ADDRESS: '0',
  LOG_LEVEL: 'verbose',
  READ_WORKERS: '65',
  CHANGE_HEALTH: 'sometimes',
  RAFT_LISTEN: '7400',
  RAFT_ADVERTISE: '10.0.0.1:0',
  API_ADVERTISE: '10.0.0.1:8080',
  CLUSTER_PEERS: 'node-1,node-2',
  CLUSTER_JOIN: 'srv:',
  CLUSTER_ROLE: 'witness',
  CLUSTER_SECRET: secretMarker,
  RAFT_TLS_CERT: '/nowhere/certificate.pem',
  RAFT_TLS_KEY: secretMarker,
  RAFT_TLS_CA: '/nowhere/authority.pem',
  HEARTBEAT_MS: '100ms',
  ELECTION_MS: '1s',
  REMOVAL_DRAIN_TIME: '1h',
  REDIS_URL: `http://user:${secretMarker}@redis.example.com`,
  REDIS_TLS_CA: '/nowhere/authority.pem',
  REDIS_MIRROR: 'yes',
};

interface InvalidCase {
  readonly what: string;
  readonly variables: () => Readonly<Record<string, string>>;
  /** Strings that the one-line error must contain. */
  readonly expectedOutput: () => readonly string[];
}

const directory = temporaryDirectory();
const path = (name: string): string => join(directory.path, name);
afterAll(() => directory.remove());

function invalidValueCase({ name, expected, secret }: Setting<unknown>): InvalidCase {
  const value = invalidValues[name] ?? '';
  // A long value is described by its length, because it could be a secret.
  const plain = value.length > 200 ? `a string of ${value.length} characters` : JSON.stringify(value);
  const got = secret ? 'an invalid secret value' : plain;
  return {
    what: name,
    variables: () => ({ [name]: value }),
    expectedOutput: () => [`${name}: got ${got}; expected ${expected}`],
  };
}

const provider = {
  OIDC_ISSUER: 'https://login.example.com',
  OIDC_CLIENT_ID: 'config-guardian',
  OIDC_CLIENT_SECRET: secretMarker,
  PUBLIC_URL: 'https://config.example.com',
};

/** Errors that depend on the machine or on other variables, and values read from files. */
const otherCases: readonly InvalidCase[] = [
  {
    what: 'DATA_DIR in an unwritable directory',
    variables: () => ({ DATA_DIR: '/proc/nope' }),
    expectedOutput: () => [
      'DATA_DIR: got "/proc/nope" (E',
      'expected a directory that this user can create and write to',
    ],
  },
  {
    what: 'DATA_DIR that is a file',
    variables: () => ({ DATA_DIR: path('file') }),
    expectedOutput: () => [`DATA_DIR: got "${path('file')}" (EEXIST`, 'expected a directory'],
  },
  {
    what: 'HOST of another machine',
    variables: () => ({ HOST: '192.0.2.1' }),
    expectedOutput: () => ['HOST: got "192.0.2.1"; expected an address of this machine'],
  },
  {
    what: 'a request limit that is too small for the content limit',
    variables: () => ({ MAX_CONTENT_BYTES: '2MiB' }),
    expectedOutput: () => [
      'MAX_REQUEST_BYTES: got 2097152 bytes; expected more than MAX_CONTENT_BYTES (2097152 bytes)',
    ],
  },
  {
    what: 'peers without a secret',
    variables: () => ({ CLUSTER_PEERS: 'node-1=10.0.0.1:7400' }),
    expectedOutput: () => [
      'CLUSTER_SECRET: got no value, but CLUSTER_PEERS is set; expected a secret of at least 16 characters',
    ],
  },
  {
    what: 'two mutually exclusive variables',
    variables: () => ({ CLUSTER_PEERS: 'node-1=127.0.0.1:7400', CLUSTER_JOIN: '127.0.0.1:7401' }),
    expectedOutput: () => ['CLUSTER_JOIN: got a value, but CLUSTER_PEERS is also set; expected only one of them'],
  },
  {
    what: 'a learner without CLUSTER_JOIN',
    variables: () => ({ CLUSTER_ROLE: 'learner' }),
    expectedOutput: () => [
      'CLUSTER_ROLE: got "learner" without CLUSTER_JOIN; expected learner only when joining a cluster',
    ],
  },
  {
    what: 'SSO without a client ID',
    variables: () => ({ OIDC_ISSUER: 'https://login.example.com' }),
    expectedOutput: () => ['OIDC_CLIENT_ID: got no value; expected a value, because OIDC_ISSUER is set'],
  },
  {
    what: 'SSO with a plain HTTP PUBLIC_URL',
    variables: () => ({ ...provider, PUBLIC_URL: 'http://config.example.com' }),
    expectedOutput: () => [
      'PUBLIC_URL: got "http://config.example.com"; expected an https URL without a path, because OIDC_ISSUER is set',
    ],
  },
  {
    what: 'a public issuer without a required claim',
    variables: () => ({ ...provider, OIDC_ISSUER: 'https://accounts.google.com' }),
    expectedOutput: () => [
      'OIDC_REQUIRE: got no value; expected a claim such as hd=example.com or groups=example, because anyone can create an account ' +
        'at https://accounts.google.com',
    ],
  },
  {
    what: 'administrator-only passwords without SSO',
    variables: () => ({ PASSWORD_LOGIN: 'administrators' }),
    expectedOutput: () => [
      'PASSWORD_LOGIN: got "administrators" without OIDC_ISSUER; expected administrators only when SSO is configured',
    ],
  },
  {
    what: 'two inconsistent variables',
    variables: () => ({ HEARTBEAT_MS: '1000', ELECTION_MS: '2000' }),
    expectedOutput: () => ['ELECTION_MS: got "2000"; expected at least three times HEARTBEAT_MS'],
  },
  {
    what: 'an invalid value in a file',
    variables: () => ({ MAX_DEPTH_FILE: path('deep') }),
    expectedOutput: () => ['MAX_DEPTH: got "deep"; expected an integer from 1 to 1000'],
  },
  {
    what: 'an invalid secret in a file',
    variables: () => ({ JWT_SECRETS_FILE: path('secret') }),
    expectedOutput: () => ['JWT_SECRETS: got an invalid secret value; expected kid:secret'],
  },
  {
    what: 'a missing file',
    variables: () => ({ ADMIN_PASSWORD_FILE: path('missing') }),
    expectedOutput: () => [
      `ADMIN_PASSWORD_FILE: got "${path('missing')}" (ENOENT); expected the path of a readable UTF-8 file`,
    ],
  },
  {
    what: 'both a value and a file',
    variables: () => ({ MAX_DEPTH: '7', MAX_DEPTH_FILE: path('deep') }),
    expectedOutput: () => ['MAX_DEPTH_FILE: got a value, but MAX_DEPTH is also set; expected only one of them'],
  },
];

/** Secrets that fail in another parser than the values above. */
const secretCases = Object.entries({
  CLUSTER_SECRET: `short,${secretMarker.repeat(3)},short`,
  ADMIN_PASSWORD: secretMarker.repeat(30),
  DATABASE_URL: `postgresql://user:${secretMarker}@127.0.0.1:99999999/x`,
  REDIS_URL: `redis://user:${secretMarker}@127.0.0.1:99999999/x`,
}).map(([name, value]): InvalidCase => ({
  what: `${name} with a malformed secret`,
  variables: () => ({ [name]: value }),
  expectedOutput: () => [name],
}));

const invalidCases = [...strictSettings.map(invalidValueCase), ...otherCases, ...secretCases];

describe('a node with an invalid setting exits with a one-line error', () => {
  let results: readonly FailedStart[];

  beforeAll(async () => {
    mkdirSync(directory.path, { recursive: true });
    writeFileSync(path('file'), '');
    writeFileSync(path('deep'), 'deep\n');
    writeFileSync(path('secret'), `2026:${secretMarker}\n`);
    results = await startWithInvalidSettings(
      path('data'),
      invalidCases.map((testCase) => testCase.variables()),
    );
  });

  it('has a case for every variable', () => {
    expect(Object.keys(invalidValues).sort()).toEqual(strictSettings.map(({ name }) => name).sort());
  });

  it.each(invalidCases.map((testCase, index) => [testCase.what, testCase, index] as const))(
    '%s',
    (_what, testCase, index) => {
      const { code, stderr } = results[index] as FailedStart;
      expect({ code, stderr, lines: stderr.split('\n').length }).toEqual({ code: 2, stderr, lines: 2 });
      for (const part of testCase.expectedOutput()) expect(stderr).toContain(part);
      expect(stderr).not.toContain(secretMarker);
    },
  );
});

const { entriesOf, kinds } = require('./test/support/runner/test-files.cjs');

const options = {
  ...JSON.parse(require('node:fs').readFileSync(`${__dirname}/.swcrc`, 'utf8')),
  swcrc: false,
  exclude: [],
};
const swc = ['<rootDir>/test/support/runner/jest-transform.cjs', options];
/** React components. */
const react = {
  parser: { syntax: 'typescript', tsx: true },
  transform: { react: { runtime: 'automatic' } },
};
const swcForReact = [swc[0], { ...options, jsc: { ...options.jsc, ...react } }];
const esmOnly = [
  '@nestjs',
  'nestjs-pino',
  'file-type',
  'strtok3',
  'token-types',
  'uint8array-extras',
  '@tokenizer',
  '@borewit',
  'load-esm',
  'uid',
  'iterare',
  '@hyperjump',
  'json-stringify-deterministic',
  'uri-templates',
  'content-type',
  'just-curry-it',
  'idn-hostname',
  'punycode',
  'openid-client',
  'oauth4webapi',
  'oidc-provider',
  'jose',
  'toml-eslint-parser',
  '@exodus',
  'p-queue',
  'p-timeout',
  'cockatiel',
  'commander',
  'fast-check',
  'kubernetes-models',
  '@kubernetes-models',
  'is-cidr',
  'cidr-regex',
];
const shared = {
  // A shared id gives all projects one transform cache.
  id: 'config-guardian',
  testEnvironment: '<rootDir>/test/support/runner/jest-environment.cjs',
  resolver: '<rootDir>/test/support/runner/jest-resolver.cjs',
  setupFiles: ['<rootDir>/test/support/runner/low-bcrypt-cost.cjs'],
  transform: { '^.+\\.ts$': swc, '^.+\\.tsx$': swcForReact, '^.+\\.m?js$': swc },
  transformIgnorePatterns: [`/node_modules/(?!(${esmOnly.join('|')})/)`, '<rootDir>/dist/'],
  // Built packages have the same names as their sources.
  modulePathIgnorePatterns: ['<rootDir>/dist/'],
  moduleNameMapper: {
    '\\.(css|svg)$': '<rootDir>/apps/console/test/no-style.cjs',
    '^fast-check$': '<rootDir>/test/support/runner/seeded-fast-check.cjs',
    '^@config-guardian/client$': '<rootDir>/libs/client/src/index.ts',
    // Dynamic imports name the compiled file.
    '^(\\./(?:[\\w-]+/)*[\\w-]+\\.module)\\.js$': '$1',
    '^@config-guardian/database-log$': '<rootDir>/libs/database-log/src/index.ts',
    '^@config-guardian/protocols$': '<rootDir>/libs/protocols/src/index.ts',
    '^@config-guardian/raft$': '<rootDir>/libs/raft/src/index.ts',
    '^@config-guardian/raft-node$': '<rootDir>/libs/raft-node/src/index.ts',
    '^@config-guardian/raft-node/testing$': '<rootDir>/libs/raft-node/src/testing.ts',
    '^@config-guardian/values$': '<rootDir>/libs/values/src/index.ts',
    '^@config-guardian/values/formats$': '<rootDir>/libs/values/src/formats/index.ts',
    '^@config-guardian/values/yaml$': '<rootDir>/libs/values/src/yaml/index.ts',
  },
};
const postgres = {
  globalSetup: '<rootDir>/test/support/runner/jest-global-setup.ts',
  globalTeardown: '<rootDir>/test/support/runner/jest-global-teardown.ts',
};
const nodes = {
  ...postgres,
  globalSetup: '<rootDir>/test/support/runner/e2e-global-setup.ts',
};
const setupByKind = {
  integration: postgres,
  e2e: nodes,
  slow: nodes,
  nightly: nodes,
  interop: nodes,
  cluster: {
    ...postgres,
    globalSetup: '<rootDir>/test/support/runner/cluster-global-setup.ts',
    setupFilesAfterEnv: ['<rootDir>/test/support/runner/cluster-test-timeout.cjs'],
  },
  kubelet: { setupFilesAfterEnv: ['<rootDir>/test/support/runner/cluster-test-timeout.cjs'] },
};

/** One project for each kind of test. CONTRIBUTING.md describes the kinds. */
module.exports = {
  // Only stops tests that hang: a busy machine can make a test ten times slower, and more generated cases make it longer.
  testTimeout: 900_000 * Math.max(1, Number(process.env.CASES ?? 1)),
  testSequencer: '<rootDir>/test/support/runner/jest-sequencer.cjs',
  reporters: ['default', '<rootDir>/test/support/runner/slowest-reporter.cjs'],
  // Tests of whole nodes often wait, so it takes this many to keep two cores busy.
  maxWorkers: 5,
  // A worker keeps much of each suite's memory, which slows down garbage collection in the next one.
  workerIdleMemoryLimit: '600MB',
  // On a busy machine, a worker with no open handles can need more than the default 500 ms to exit, which Jest reports as a leak.
  workerGracefulExitTimeout: 10_000,
  projects: kinds.map((kind) => ({
    ...shared,
    ...setupByKind[kind],
    displayName: kind,
    // An empty list would match every file.
    testMatch: ['<rootDir>/none', ...entriesOf(kind).map((entry) => `<rootDir>/${entry}`)],
  })),
};

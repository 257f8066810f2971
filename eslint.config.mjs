// Oxlint has the general rules (.oxlintrc.json). These rules restrict syntax in specific folders, and need no types.
import { createRequire } from 'node:module';
import { parser } from 'typescript-eslint';

const require = createRequire(import.meta.url);
require('./test/sim/register.cjs');
const frozenFiles = require('./test/golden/frozen/frozen-code.ts').findFrozenFiles();

const noClockOrRandomness = [
  {
    selector: "MemberExpression[object.name='Math'][property.name='random']",
    message: 'Inject randomness: the same input must give the same state on every node.',
  },
  {
    selector: "NewExpression[callee.name='Date'][arguments.length=0]",
    message: 'The only clock is the entry header: use ctx.at.',
  },
  {
    selector: "MemberExpression[object.name='Date'][property.name='now'], CallExpression[callee.name='Date']",
    message: 'The only clock is the entry header: use ctx.at.',
  },
  {
    selector: 'Identifier[name=/^(randomUUID|randomBytes|randomInt|getRandomValues)$/]',
    message: 'Inject randomness: the same input must give the same state on every node.',
  },
  {
    selector: "MemberExpression[object.name='Temporal'][property.name='Now']",
    message: 'The only clock is the entry header: use ctx.at.',
  },
  {
    selector: ':function[async=true]',
    message: 'This code is synchronous: an await inside a handler lets two messages interleave.',
  },
  {
    selector: 'AwaitExpression',
    message: 'This code is synchronous: an await inside a handler lets two messages interleave.',
  },
];

const noTimersOrNetwork = ['setTimeout', 'setInterval', 'setImmediate', 'process', 'fetch', 'performance'];

const noLocale = {
  selector: 'Identifier[name=/^(Intl|localeCompare|toLocale[A-Z].*)$/]',
  message: "Replay reaches this file, and the result would depend on the node's locale and its version of ICU.",
};

const noLocalTime = {
  selector:
    'MemberExpression[property.name=/^([gs]et(FullYear|Month|Date|Day|Hours|Minutes|TimezoneOffset)|to(Date|Time)String)$/]',
  message: "Replay reaches this file, and the result would depend on the node's time zone. Use the UTC method.",
};

const noSystemAccess = {
  selector: "ImportDeclaration[importKind='value'][source.value=/^node:(?!crypto$)/]",
  message: 'Replay reaches this file, so it must not depend on the machine. Pass the value in the payload.',
};

const importForSideEffects = {
  selector: 'ImportDeclaration[specifiers.length=0]',
  message: "cg's bundle runs a module only when one of its exports is used. Export a function and call it.",
};

/** React escapes user input, except through these APIs. */
const rawHtml = [
  {
    selector: "JSXAttribute[name.name='dangerouslySetInnerHTML'], Property[key.name='dangerouslySetInnerHTML']",
    message: 'User input would become markup.',
  },
  {
    selector: 'MemberExpression[property.name=/^(innerHTML|outerHTML|insertAdjacentHTML|createContextualFragment)$/]',
    message: 'User input would become markup: use textContent.',
  },
];

const sentenceName = '/^(cause|detail|message|note|problem|reason|summary|title|warning)$/';
const isSentence = (path) =>
  `:matches(${['name', 'property.name', 'expression.property.name', 'left.name', 'left.property.name'].map((name) => `[${path}.${name}=${sentenceName}]`).join(', ')})`;
const sentenceMatches = [
  `CallExpression[callee.property.name=/^(startsWith|endsWith|includes|indexOf|match|replace|replaceAll|split)$/]${isSentence('callee.object')}[arguments.0.raw=/[a-z]{3}/]`,
  `CallExpression[callee.property.name=/^(test|exec)$/]${isSentence('arguments.0')}:matches([callee.object.raw=/[a-z]{3}/], [callee.object.name])`,
  `BinaryExpression[operator=/^[!=]==$/]${isSentence('left')}[right.raw=/[a-z] [a-z]/]`,
];

const ownPolling = {
  selector: 'Property[key.name=/^refetchInterval/]',
  message: 'Queries follow the server by themselves. For data outside the replicated log, use polled().',
};

/** A separate rule, because each `no-restricted-syntax` below replaces the earlier ones for its files. */
const noSentenceMatching = {
  create: (context) => ({
    [sentenceMatches.join(', ')]: (node) =>
      context.report({ node, message: 'Rewording this text would change behavior. Use a code or a field.' }),
  }),
};

export default [
  {
    ignores: ['dist', 'node_modules', 'data', 'apps/*/src/api/api-types.ts', '**/*.cjs', '**/*.mjs', '**/*.spec.ts'],
  },
  {
    files: ['apps/*/src/**/*.{ts,tsx}', 'libs/{client,nestjs,openfeature}/src/**/*.ts'],
    ignores: [
      '**/*.spec.tsx',
      // These parse frozen text that releases have stored.
      'apps/server/src/common/problems/released-messages.ts',
      'apps/server/src/storage/audit/sentences/parse-summary.ts',
      'apps/cli/src/commands/gitops/git/commit-notes.ts',
      // These match errors of Node, OpenSSL, PostgreSQL and Redis.
      'apps/server/src/storage/{database,redis}/**',
      'apps/server/src/**/{fetch-backup,key-pair,unreadable-requests}.ts',
      'apps/cli/src/**/{listener,send-request}.ts',
      // These only shorten a message for display.
      'apps/cli/src/api/policy-errors.ts',
      'apps/console/src/api/import.ts',
    ],
    languageOptions: { parser },
    plugins: { local: { rules: { 'no-sentence-matching': noSentenceMatching } } },
    rules: { 'local/no-sentence-matching': 'error' },
  },
  {
    files: ['apps/console/src/**/*.{ts,tsx}'],
    languageOptions: { parser },
    ignores: ['apps/console/src/api/freshness.ts'],
    rules: { 'no-restricted-syntax': ['error', ...rawHtml, ownPolling] },
  },
  {
    files: ['apps/cli/src/**/*.ts', 'libs/{client,protocols,values}/src/**/*.ts'],
    languageOptions: { parser },
    rules: { 'no-restricted-syntax': ['error', importForSideEffects] },
  },
  {
    // Simulations run these on a virtual clock.
    files: ['apps/server/src/**/*.rules.ts', 'libs/raft/src/**/*.ts'],
    languageOptions: { parser },
    rules: {
      'no-restricted-syntax': ['error', ...noClockOrRandomness],
      'no-restricted-globals': ['error', ...noTimersOrNetwork],
    },
  },
  {
    // Every node must reach the same state from the same log.
    files: frozenFiles,
    languageOptions: { parser },
    rules: {
      'no-restricted-syntax': [
        'error',
        ...noClockOrRandomness,
        noLocale,
        noLocalTime,
        noSystemAccess,
        importForSideEffects,
      ],
      'no-restricted-globals': ['error', ...noTimersOrNetwork],
    },
  },
  {
    // Ticks are the only clock of the protocol, and it never waits.
    files: ['libs/raft/src/**/*.ts'],
    rules: {
      'no-restricted-globals': ['error', ...noTimersOrNetwork, 'Date', 'Promise', 'queueMicrotask', 'globalThis'],
      'no-restricted-properties': ['error', { object: 'Math', property: 'random', message: 'Inject randomness.' }],
    },
  },
];

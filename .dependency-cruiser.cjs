/**
 * The arrows of the design: each folder imports only from those to its left. A folder that is not named, such as that of a new
 * feature, imports from all of them, and nobody from it.
 */
const order = [
  'common',
  'database',
  'redis',
  'limits',
  'consensus',
  'encryption',
  'audit',
  'users',
  'auth',
  'roles',
  'projects',
  'tokens',
  'accounts',
  'approvals',
  'schemas',
  'secrets',
  'configs',
  'changesets',
  'environments',
  'requests',
  'transfer',
  'webhooks',
  'read',
  'instances',
  'mirror',
  'cluster',
  'backup',
  'console',
];
const server = '^apps/server/src';

const leftwards = order.map((folder, place) => ({
  name: `${folder}-imports-only-from-its-left`,
  comment: `${folder}/ may import from ${['libs', ...order.slice(0, place)].join(', ')}`,
  severity: 'error',
  from: { path: `${server}/${folder}/`, pathNot: '\\.spec\\.ts$' },
  to: { path: `${server}/`, pathNot: `${server}/(${order.slice(0, place + 1).join('|')})/` },
}));

/** @type {import('dependency-cruiser').IConfiguration} */
module.exports = {
  forbidden: [
    ...leftwards,
    {
      name: 'nobody-imports-the-last-folders',
      comment: 'To let others import from a folder, give it its place in the order.',
      severity: 'error',
      from: { path: `${server}/([^/]+)/` },
      to: { path: `${server}/[^/]+/`, pathNot: `${server}/($1|operator|${order.join('|')})/` },
    },
    { name: 'no-cycles', severity: 'error', from: {}, to: { circular: true } },
    {
      name: 'raft-imports-nothing',
      comment: 'The protocol core is pure: no I/O, no library, nothing outside its folder.',
      severity: 'error',
      from: { path: '^libs/raft/src/', pathNot: '\\.spec\\.ts$' },
      to: { pathNot: '^libs/raft/src/' },
    },
    {
      name: 'values-import-nothing',
      comment: 'Server, command line and browser read and write values with the same code.',
      severity: 'error',
      from: { path: '^libs/values/src/', pathNot: ['\\.spec\\.ts$', '^libs/values/src/yaml/'] },
      to: { pathNot: '^libs/values/src/(?!yaml/)' },
    },
    {
      name: 'values-in-yaml-import-one-library',
      severity: 'error',
      from: { path: '^libs/values/src/yaml/', pathNot: '\\.spec\\.ts$' },
      to: { pathNot: ['^libs/values/src/', '^node_modules/js-yaml/'] },
    },
    {
      name: 'libs-do-not-know-the-server',
      severity: 'error',
      from: { path: '^libs/' },
      to: { path: '^apps/' },
    },
    {
      name: 'raft-node-imports-only-raft',
      severity: 'error',
      from: { path: '^libs/raft-node/src/', pathNot: '\\.spec\\.ts$' },
      to: { path: '^libs/', pathNot: '^libs/(raft-node|raft)/src/' },
    },
    {
      name: 'database-log-imports-only-the-port',
      comment: 'It keeps the promises of the port in raft-node, and enters that library by its index.',
      severity: 'error',
      from: { path: '^libs/database-log/src/', pathNot: '\\.spec\\.ts$' },
      to: { path: '^libs/', pathNot: '^libs/(database-log/src/|raft-node/src/index\\.ts$)' },
    },
    {
      name: 'libs-are-entered-by-their-index',
      comment:
        'The command line reaches nodes and reads streams as the client library does, which does not export that.',
      severity: 'error',
      from: { path: '^apps/', pathNot: '\\.spec\\.ts$' },
      to: {
        path: '^libs/[^/]+/src/',
        pathNot:
          '^libs/([^/]+/src/index|values/src/yaml/index|client/src/(event-parser|outgoing-request|proxies))\\.ts$',
      },
    },
    {
      name: 'console-and-server-meet-at-the-api',
      severity: 'error',
      from: { path: '^apps/(console|server)/' },
      to: { path: '^apps/(console|server)/', pathNot: '^apps/$1/' },
    },
    {
      name: 'no-test-code-in-the-product',
      severity: 'error',
      from: { path: '^(apps|libs)/', pathNot: '(\\.spec\\.ts$|^libs/[^/]+/test/)' },
      to: { path: ['^test/', '\\.spec\\.ts$', '^libs/[^/]+/test/'] },
    },
    {
      name: 'no-development-dependency-in-the-product',
      severity: 'error',
      comment: 'The adapters have theirs as peers; console and command line are built into files of their own.',
      from: {
        path: '^(apps|libs)/',
        pathNot: '(\\.spec\\.ts$|^libs/[^/]+/test/|^libs/(nestjs|openfeature)/|^apps/(console|cli)/)',
      },
      to: { dependencyTypes: ['npm-dev'], dependencyTypesNot: ['type-only'] },
    },
    {
      name: 'command-line-and-server-meet-at-the-api',
      severity: 'error',
      from: { path: '^apps/cli/', pathNot: '\\.spec\\.ts$' },
      to: { path: '^apps/(?!cli/)' },
    },
    { name: 'resolvable', severity: 'error', from: {}, to: { couldNotResolve: true } },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    tsConfig: { fileName: 'tsconfig.json' },
    tsPreCompilationDeps: true,
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['require', 'node', 'default', 'types'],
      extensions: ['.ts', '.tsx', '.js', '.mjs', '.cjs', '.json'],
    },
    skipAnalysisNotInRules: true,
  },
};

/** The server's groups and their folders, lowest first. docs/internals/architecture.md describes them. */
const serverGroups = {
  common: [],
  storage: ['database', 'redis', 'consensus', 'encryption', 'audit'],
  access: [
    'limits',
    'users',
    'auth',
    'roles',
    'projects',
    'teams',
    'tokens',
    'password-changes',
    'cli-login',
    'sso',
    'console',
  ],
  content: ['pending-changes', 'write-gate', 'schemas', 'secret-values', 'configs', 'secrets', 'delegation', 'shares'],
  changes: [
    'changesets',
    'undo',
    'changeset-api',
    'environments',
    'change-requests',
    'transfer',
    'replace',
    'retention',
  ],
  delivery: ['read', 'mirror'],
  safety: ['instances', 'judging', 'turns', 'rollouts', 'change-health'],
  webhooks: [],
  views: ['comparison', 'activity', 'overview', 'value-table', 'access-review'],
  lifecycle: ['project-creation', 'deletions'],
  node: ['cluster', 'backup', 'health', 'telemetry', 'app', 'demo', 'operator'],
};
/** The groups of cg, lowest first. */
const cliGroups = ['terminal', 'files', 'api', 'processes', 'agent', 'commands'];
const changeRequestFolders = ['rules', 'commands', 'input', 'reading', 'publishing', 'protection', 'comments', 'api'];
/** The other ordered folders, lowest first. Their tests follow the order too. */
const orderedFolders = {
  'apps/server/src/safety/turns': ['rule', 'log', 'api'],
  'apps/server/src/safety/rollouts': ['rule', 'evidence', 'commands', 'conductor', 'api'],
  'apps/server/src/safety/change-health': ['rule', 'log', 'observation', 'api'],
  'apps/console/src': ['json', 'api', 'ui', 'editing', 'shell', 'screens'],
  'apps/console/src/editing': ['schema', 'document', 'publishing', 'secret-inputs', 'form', 'schema-table'],
  'libs/client/src': [
    'common',
    'options',
    'values',
    'http',
    'signals',
    'restarts',
    'rollouts',
    'change-health',
    'connection',
  ],
  'apps/cli/src/commands/gitops': ['directory', 'git', 'plan', 'merge-base', 'comparison', 'checks', 'pull', 'apply'],
};

/** A test may assemble whole features, such as a state machine with the commands of several folders. */
const exceptTests = { pathNot: '\\.spec\\.ts$' };

/** Each subfolder of `parent` must be listed, and may import only from those that are listed before it. */
function layerRules(parent, folders, importers = {}) {
  if (folders.length === 0) return [];
  const anyOf = (names) => `^${parent}/(${names.join('|')})/`;
  return [
    ...folders.map((folder, index) => ({
      name: `${folder}-does-not-import-upwards`,
      severity: 'error',
      from: { path: anyOf([folder]), ...importers },
      to: { path: `^${parent}/`, pathNot: anyOf(folders.slice(0, index + 1)) },
    })),
    {
      name: 'folder-is-listed-in-dependency-rules',
      severity: 'error',
      from: {},
      to: { path: `^${parent}/[^/]+/`, pathNot: anyOf(folders) },
    },
  ];
}

/** @type {import('dependency-cruiser').IConfiguration} */
module.exports = {
  forbidden: [
    ...layerRules('apps/server/src', Object.keys(serverGroups), exceptTests),
    ...Object.entries(serverGroups).flatMap(([group, folders]) =>
      layerRules(`apps/server/src/${group}`, folders, exceptTests),
    ),
    ...layerRules('apps/server/src/changes/change-requests', changeRequestFolders),
    ...layerRules('apps/cli/src', cliGroups),
    ...Object.entries(orderedFolders).flatMap(([parent, folders]) => layerRules(parent, folders)),
    {
      name: 'change-health-judges-without-rollouts',
      comment: 'Both use the rules in safety/judging. Only the code that collects reports is shared directly.',
      severity: 'error',
      from: { path: '^apps/server/src/safety/change-health/(rule|log)/' },
      to: { path: '^apps/server/src/safety/rollouts/' },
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
      comment: 'The server, the CLI and the browser share this code. The format of flags is in the self-contained SDK.',
      severity: 'error',
      from: { path: '^libs/values/src/', pathNot: ['\\.spec\\.ts$', '^libs/values/src/(yaml|formats)/'] },
      to: { pathNot: ['^libs/values/src/(?!yaml/|formats/(?!file-))', '^libs/client/src/common/flag\\.ts$'] },
    },
    {
      name: 'flag-rule-runs-in-browsers',
      severity: 'error',
      from: { path: '^libs/client/src/common/(flag|flag-rule|sha256-prefix)\\.ts$' },
      to: { pathNot: '^libs/client/src/common/(flag|sha256-prefix)\\.ts$' },
    },
    {
      name: 'values-in-formats-import-two-libraries',
      severity: 'error',
      from: { path: '^libs/values/src/formats/', pathNot: '\\.spec\\.ts$' },
      to: { pathNot: ['^libs/values/src/(?!yaml/)', '^node_modules/(toml-eslint-parser|@exodus/bytes)/'] },
    },
    {
      name: 'values-in-yaml-import-one-library',
      severity: 'error',
      from: { path: '^libs/values/src/yaml/', pathNot: '\\.spec\\.ts$' },
      to: { pathNot: ['^libs/values/src/', '^node_modules/js-yaml/'] },
    },
    {
      name: 'protocols-import-only-values',
      comment: 'The protocols are pure functions, shared by the nodes, the agent and the importers.',
      severity: 'error',
      from: { path: '^libs/protocols/src/', pathNot: '\\.spec\\.ts$' },
      to: { pathNot: '^libs/(protocols/src/|values/src/index\\.ts$)' },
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
      comment: 'It implements the log interface of raft-node, and imports only the index of that library.',
      severity: 'error',
      from: { path: '^libs/database-log/src/', pathNot: '\\.spec\\.ts$' },
      to: { path: '^libs/', pathNot: '^libs/(database-log/src/|raft-node/src/index\\.ts$)' },
    },
    {
      name: 'libs-are-entered-by-their-index',
      comment: 'The CLI and the console share some code of the SDK, which the SDK does not export.',
      severity: 'error',
      from: { path: '^apps/', pathNot: '\\.spec\\.ts$' },
      to: {
        path: '^libs/[^/]+/src/',
        pathNot:
          '^libs/([^/]+/src/index|values/src/(yaml|formats)/index|client/src/(connect|common/clock|common/flag-rule|http/event-parser|http/outgoing-request|options/instance-name|options/overrides|options/proxies|signals/channels|signals/process-signals|signals/signal-source))\\.ts$',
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
      from: { path: '^(apps|libs)/', pathNot: '(\\.spec\\.tsx?$|^libs/[^/]+/test/)' },
      to: { path: ['^test/', '\\.spec\\.ts$', '^libs/[^/]+/test/'] },
    },
    {
      name: 'no-development-dependency-in-the-product',
      severity: 'error',
      comment: 'The adapters use peer dependencies; the console and the CLI are bundled.',
      from: {
        path: '^(apps|libs)/',
        pathNot:
          '(\\.spec\\.ts$|^libs/[^/]+/test/|^libs/(nestjs|openfeature|values/src/formats)/|^apps/(console|cli)/)',
      },
      to: { dependencyTypes: ['npm-dev'], dependencyTypesNot: ['type-only'] },
    },
    {
      name: 'file-formats-are-only-bundled',
      comment: 'The TOML parser is a development dependency, so it is not installed with the server.',
      severity: 'error',
      from: { path: '^(apps/server|libs)/', pathNot: ['\\.spec\\.ts$', '^libs/values/src/formats/'] },
      to: { path: '^libs/values/src/formats/(?!file-)' },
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

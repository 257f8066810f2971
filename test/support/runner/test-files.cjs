// Finds the test files, and decides which of them share a process. Loading the application and starting a node for each
// file would take longer than most of the tests.
const { existsSync, readdirSync } = require('node:fs');
const { dirname, join } = require('node:path');

const root = join(__dirname, '..', '..', '..');

/** The file suffix of each kind of test. The first match counts. */
const suffixes = {
  integration: /\.integration\.spec\.ts$/,
  unit: /\.spec\.ts$/,
  component: /\.spec\.tsx$/,
  e2e: /\.e2e-spec\.ts$/,
  slow: /\.slow-spec\.ts$/,
  nightly: /\.nightly-spec\.ts$/,
  cluster: /\.cluster-spec\.ts$/,
  interop: /\.interop-spec\.ts$/,
  kubelet: /\.kubelet-spec\.ts$/,
};
const kinds = Object.keys(suffixes);
const kindOf = (file) => kinds.find((kind) => suffixes[kind].test(file));

/**
 * Groups of similar duration. Each has an entry file `test/KIND/NAME.group.ts`. The first match counts; `null` gives a file
 * its own process, because it changes or ends something that a group would share.
 */
const groups = {
  unit: [
    [null, /\/watched-projects\.spec/],
    ['console', /^apps\/console\//],
    ['configs', /^apps\/server\/src\/\w+\/(cluster|configs|consensus|read|schemas)\//],
    ['server', /^(apps\/server|test\/properties)\//],
    // The golden log's tests add columns to TypeORM's global metadata, which the server's tests read.
    ['raft', /^(libs\/raft|test\/(golden|sim))/],
    ['clients', /./],
  ],
  component: [['components', /./]],
  integration: [['storage', /./]],
  e2e: [['own-nodes', /^test\/e2e\//]],
  slow: [
    [null, /\/(every-dialog|guides|installed|model|released-data|secret-leaks)\.slow/],
    ['deployment', /^test\/(alert-rules|compose|helm|image|packaging)\//],
    ['generated', /^test\/(model|properties)\/|\/schema-/],
    ['rollouts', /\/(change-dependencies|rollout-|value-)/],
    ['accounts', /\/(activity|cli-expiry|invalid-settings|retention|sso-)/],
    ['databases', /postgres|database|persister|restore|backup/],
    ['faults', /\/(durability|dependencies-down|failed-|log-|lost-|operator-|shutdown|startup)/],
    ['health', /^test\/(day|slow\/safety)\//],
    ['streams', /^(libs\/client|test\/slow\/delivery)\//],
    ['processes', /./],
  ],
};

/** Set by `npm test`. Without it, as when an editor starts Jest, only the tests that share a node are grouped. */
const selectedPaths = () => process.env.TEST_PATHS?.split('\n');

/** Returns the test files at or below these paths, relative to the repository. */
function testFiles(paths = selectedPaths() ?? ['apps', 'libs', 'test']) {
  return paths
    .flatMap((path) =>
      kindOf(path) ? [path] : readdirSync(join(root, path), { recursive: true }).map((name) => join(path, name)),
    )
    .filter((file) => kindOf(file) && !file.includes('node_modules'))
    .sort();
}

/** Returns the file that Jest runs for a test file: the entry file of its group, or the file itself. */
function entryOf(file) {
  const sharedNode = `${dirname(file)}.group.ts`;
  if (existsSync(join(root, sharedNode))) return sharedNode;
  const kind = kindOf(file);
  const [name] = (selectedPaths() && groups[kind]?.find(([, pattern]) => pattern.test(file))) || [];
  if (!name) return file;
  const entry = `test/${kind}/${name}.group.ts`;
  // Jest ignores an entry file that is missing, so the whole group would silently not run.
  if (!existsSync(join(root, entry))) throw new Error(`${file} belongs to the group ${entry}, which does not exist.`);
  return entry;
}

const entriesOf = (kind) => [
  ...new Set(
    testFiles()
      .filter((file) => kindOf(file) === kind)
      .map(entryOf),
  ),
];

const membersOf = (entry) => [...new Set(testFiles())].filter((file) => join(root, entryOf(file)) === entry);

module.exports = { entriesOf, kindOf, kinds, membersOf, root, testFiles };

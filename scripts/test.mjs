// npm test [-- KIND... PATH... JEST_OPTION...]
// Without a kind or a path, runs the unit, integration and e2e tests. A path is a test file or a folder.
// The kind `kubelet` runs only if it is named.
import { existsSync, statSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { run } from 'jest';
import { kindOf, kinds, root, testFiles } from '../test/support/runner/test-files.cjs';

const args = process.argv.slice(2);
const firstOption = args.findIndex((arg) => arg.startsWith('-'));
const options = firstOption === -1 ? [] : args.splice(firstOption);
const namedKinds = args.filter((arg) => kinds.includes(arg));
const paths = args
  .filter((arg) => !kinds.includes(arg))
  .map((arg) => relative(root, resolve(process.env.INIT_CWD ?? '.', arg)));

function fail(message) {
  console.error(message);
  process.exit(2);
}

process.chdir(root);
for (const path of paths) {
  if (!existsSync(path)) fail(`${path} is neither a path nor a kind of test (${kinds.join(', ')}).`);
  if (!statSync(path).isDirectory() && !kindOf(path)) fail(`${path} is not a test file.`);
}
// The kubelet tests write to a Kubernetes cluster, so a folder that contains them does not select them.
const localKinds = kinds.filter((kind) => kind !== 'kubelet');
const defaultKinds = paths.length > 0 ? localKinds : ['unit', 'integration', 'e2e'];
const allowedKinds = namedKinds.length > 0 ? namedKinds : defaultKinds;
process.env.TEST_PATHS = (paths.length > 0 ? paths : ['apps', 'libs', 'test']).join('\n');
const foundKinds = new Set(testFiles().map(kindOf));
const selected = allowedKinds.filter((kind) => foundKinds.has(kind));
if (selected.length === 0) fail(`No tests found for: ${args.join(' ')}`);

// Each of these tests starts several servers and needs the machine to itself.
if (['cluster', 'interop', 'kubelet'].some((kind) => selected.includes(kind)))
  options.push('--runInBand', '--forceExit');
// Jest's own command sets this, and some libraries depend on it.
process.env.NODE_ENV ??= 'test';
await run([...options, '--selectProjects', ...selected]);

// Bundles the CLI into a single file without dependencies, dist/apps/cli/cg.js, alongside its package files. Run by
// `npm run build`.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join, posix, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { embedCounters } from './bundle-counters.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
const sourceDirectory = join(root, 'apps', 'cli');
const outputDirectory = join(root, 'dist', 'apps', 'cli');
const manifestPath = join(outputDirectory, 'made-from.json');

/** Does nothing if the bundle is up to date. The file is replaced atomically, so `cg` can be run during a build. */
export async function bundleCommandLine() {
  if (isUpToDate()) return;
  const { rolldown } = await import('rolldown');
  const unresolvedImports = [];
  const counterSources = [];
  const bundle = await rolldown({
    input: join(sourceDirectory, 'src', 'cg.ts'),
    // The output names its sources relative to this directory, and must be the same in every build.
    cwd: root,
    platform: 'node',
    tsconfig: join(root, 'tsconfig.json'),
    resolve: {
      // Use its ESM build: bundlers cannot follow the requires in the default one.
      alias: { 'jsonc-parser': join(root, 'node_modules', 'jsonc-parser', 'lib', 'esm', 'main.js') },
    },
    plugins: [embedCounters((sources) => counterSources.push(...sources))],
    // A module runs only when one of its exports is used (see `joinModules`), so none may rely on import side effects.
    treeshake: { moduleSideEffects: false },
    logLevel: 'warn',
    // The bundler would leave an unresolved import for run time, where no other packages are installed.
    onLog(level, log, defaultHandler) {
      if (log.code === 'UNRESOLVED_IMPORT') unresolvedImports.push(log.message);
      else defaultHandler(level, log);
    },
  });
  const { output } = await bundle.generate({
    format: 'cjs',
    exports: 'named',
    preserveModules: true,
    preserveModulesRoot: root,
    comments: false,
    // Function names are kept for stack traces, and line breaks because Node prints the line of an uncaught error.
    minify: { compress: true, mangle: { keepNames: true }, codegen: false },
  });
  await bundle.close();
  if (unresolvedImports.length > 0)
    throw new Error(`${unresolvedImports.join('\n')}\ncg was not bundled, because packages are missing: run npm ci.`);
  const files = output
    .flatMap(({ moduleIds }) => moduleIds)
    .filter((id) => existsSync(id))
    .map((id) => relative(root, id));
  mkdirSync(outputDirectory, { recursive: true });
  writeAtomically('cg.js', joinModules(output), 0o755);
  for (const name of ['package.json', 'README.md']) writeAtomically(name, readFileSync(join(sourceDirectory, name)));
  writeAtomically('LICENSE', readFileSync(join(root, 'LICENSE')));
  writeAtomically('LICENSES.txt', licencesOf(files));
  const ownFiles = files.filter((path) => !path.startsWith(`node_modules${sep}`));
  const inputs = [...ownFiles, ...counterSources, ...commonInputs];
  writeAtomically('made-from.json', JSON.stringify(hashesOf(inputs), null, 1));
}

/**
 * Joins the modules into one file. Each module, and each slow built-in, loads when one of its exports is first read, so
 * a command pays in start-up time and memory only for the code that it uses.
 *
 * The modules are stored in a comment, which V8 skips much faster than functions. Non-ASCII characters are escaped,
 * because they slow down decoding and can double the source's memory use.
 */
function joinModules(modules) {
  const ids = new Map(modules.map(({ fileName }, id) => [fileName, id]));
  const offsets = [0];
  const sources = modules.map(({ fileName, code }) => {
    const source = `// cg:${fileName}\n${code}\n`
      .replace(/require\("(\.\.?\/[^"]+)"\)/g, (_, path) => `require(${ids.get(posix.join(fileName, '..', path))})`)
      .replace(/[^\0-\x7f]/g, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)
      .replace(/\*(\\*)\//g, '*\\$1/');
    offsets.push(offsets.at(-1) + source.length);
    return source;
  });
  return String.raw`#!/usr/bin/env node
const sources = String(() => {/*${sources.join('')}*/}).slice('() => {/*'.length);
const offsets = [${offsets.join()}];
const slowBuiltIn = /^node:(child_process|crypto|https|inspector|tls|zlib|\w+\/\w+)$/;
const loaded = new Map();
function load(id) {
  if (typeof id === 'string' && !slowBuiltIn.test(id)) return require(id);
  // The proxy intercepts only the first read, because evaluation replaces the prototype.
  if (!loaded.has(id)) loaded.set(id, Object.create(new Proxy({}, { get: (_, key) => evaluate(id, loaded.get(id))[key] })));
  return loaded.get(id);
}
function evaluate(id, exports) {
  if (typeof id === 'string') return Object.setPrototypeOf(exports, require(id));
  const source = sources.slice(offsets[id], offsets[id + 1]).replace(/\*\\(\\*)\//g, '*$1/');
  const filename = source.slice('// '.length, source.indexOf('\n'));
  require('node:vm').compileFunction(source, ['require', 'exports'], { filename })(load, Object.setPrototypeOf(exports, null));
  return exports;
}
evaluate(${modules.findIndex(({ isEntry }) => isEntry)}, {});
`;
}

/** Inputs of every bundle. The lock file covers dependency changes. */
const commonInputs = [
  'package-lock.json',
  'scripts/bundle-cli.mjs',
  'scripts/bundle-counters.mjs',
  'apps/cli/package.json',
  'apps/cli/README.md',
];

function isUpToDate() {
  try {
    const recordedHashes = JSON.parse(readFileSync(manifestPath, 'utf8'));
    const currentHashes = hashesOf(Object.keys(recordedHashes));
    return (
      existsSync(join(outputDirectory, 'cg.js')) &&
      Object.keys(recordedHashes).every((path) => recordedHashes[path] === currentHashes[path])
    );
  } catch {
    return false;
  }
}

const hashesOf = (paths) =>
  Object.fromEntries(
    paths.map((path) => [
      path,
      createHash('sha256')
        .update(readFileSync(join(root, path)))
        .digest('base64url'),
    ]),
  );

function writeAtomically(name, content, mode = 0o644) {
  const temporaryPath = join(outputDirectory, `${name}.${process.pid}.new`);
  writeFileSync(temporaryPath, content, { mode });
  renameSync(temporaryPath, join(outputDirectory, name));
}

/** Collects the licences of the bundled packages, which require attribution. */
function licencesOf(files) {
  const folders = new Set(files.map((path) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path)?.[0]).filter(Boolean));
  // oxlint-disable-next-line typescript/require-array-sort-compare -- The folders are strings.
  return [...folders]
    .sort()
    .map((folder) => {
      const directory = join(root, folder);
      const { name, version, license, author, homepage } = JSON.parse(
        readFileSync(join(directory, 'package.json'), 'utf8'),
      );
      const file = readdirSync(directory).find((entry) => /^licen[cs]e/i.test(entry));
      const text = file ? readFileSync(join(directory, file), 'utf8').trim() : `${license}, ${author}, ${homepage}`;
      return `${name} ${version}\n\n${text}\n`;
    })
    .join(`\n${'-'.repeat(80)}\n\n`);
}

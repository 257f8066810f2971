// `npm run build` compiles what has changed. `node scripts/build.mjs OUT` compiles the development tools into OUT.
// Builds can run concurrently, be killed at any time, or run while a node starts: each output file depends only on its
// own source, records that source's hash, and is replaced atomically, so the output is always loadable.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

export const sourceFolders = ['apps/server/src', 'libs', 'migrations'];
/** The folders that benchmarks and other development tools are built from. */
export const toolFolders = [...sourceFolders, 'apps/cli/src/terminal', 'test'];

const root = fileURLToPath(new URL('..', import.meta.url));
const { $schema: _schema, exclude, ...options } = JSON.parse(readFileSync(join(root, '.swcrc'), 'utf8'));
const excludedPatterns = exclude.map((pattern) => new RegExp(pattern));

/** Returns the number of files compiled. Throws the first compiler error. */
export async function build(out = 'dist', folders = sourceFolders) {
  const salt = JSON.stringify([options, compilerVersion()]);
  const files = folders.flatMap((folder) => filesBelow(folder));
  const packages = files.filter((path) => /^libs\/[^/]+\/package\.json$/.test(path)).map((path) => `${dirname(path)}/`);
  const sources = files.filter(isCompiled);
  const outputs = new Set(copyPackageFiles(out, packages));
  const stale = sources
    .map((source) => ({ source, target: targetOf(out, source), marker: sourceMarker(source, salt) }))
    .filter(({ target, marker }) => !readTextOr(target, '').endsWith(marker));
  if (stale.length > 0) {
    const { transformFile } = await import('@swc/core');
    const isPackaged = ({ source }) => packages.some((folder) => source.startsWith(folder));
    // Emit declarations first: an up-to-date .js file implies that all outputs of its source exist.
    await emitDeclarations(stale.filter(isPackaged));
    await Promise.all(stale.map((item) => compile(transformFile, item)));
  }
  for (const source of sources) outputs.add(targetOf(out, source));
  removeLeftovers(out, folders, outputs);
  return stale.length;
}

function compilerVersion() {
  try {
    return createRequire(import.meta.url)('@swc/core/package.json').version;
  } catch {
    throw new Error('The build dependencies are not installed. Run `npm ci` first.');
  }
}

const filesBelow = (folder) =>
  readdirSync(join(root, folder), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(root, join(entry.parentPath ?? entry.path, entry.name)));

const isCompiled = (path) => path.endsWith('.ts') && !excludedPatterns.some((pattern) => pattern.test(path));

const targetOf = (out, source) => join(root, out, source.replace(/\.ts$/, '.js'));

const sourceMarker = (source, salt) =>
  `\n// Built from ${createHash('sha256')
    .update(salt)
    .update(readFileSync(join(root, source)))
    .digest('hex')}\n`;

function readTextOr(path, fallback) {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return fallback;
  }
}

async function compile(transformFile, { source, target, marker }) {
  const { code, map } = await transformFile(join(root, source), {
    ...options,
    jsc: { ...options.jsc, baseUrl: resolve(root, options.jsc.baseUrl) },
    swcrc: false,
    sourceFileName: relative(dirname(target), join(root, source)),
  });
  mkdirSync(dirname(target), { recursive: true });
  const name = target.slice(dirname(target).length + 1);
  writeAtomically(`${target}.map`, map);
  writeAtomically(target, `${code}\n//# sourceMappingURL=${name}.map${marker}`);
}

/** Copies each published package's metadata files, and returns their paths. */
function copyPackageFiles(out, packages) {
  const copies = packages.flatMap((folder) => [
    ...['package.json', 'README.md'].map((name) => [folder + name, folder + name]),
    ['LICENSE', `${folder}LICENSE`],
  ]);
  return copies.map(([from, to]) => {
    const [text, target] = [readFileSync(join(root, from), 'utf8'), join(root, out, to)];
    if (readTextOr(target, undefined) !== text) {
      mkdirSync(dirname(target), { recursive: true });
      writeAtomically(target, text);
    }
    return target;
  });
}

/** Emits the packages' type declarations. With `isolatedDeclarations`, each file can be processed on its own. */
async function emitDeclarations(stale) {
  if (stale.length === 0) return;
  const { default: typescript } = await import('typescript');
  const compilerOptions = { isolatedDeclarations: true, declaration: true, target: 'es2022', module: 'nodenext' };
  for (const { source, target } of stale) {
    const { outputText, diagnostics } = typescript.transpileDeclaration(readFileSync(join(root, source), 'utf8'), {
      fileName: source,
      compilerOptions,
      reportDiagnostics: true,
    });
    const [diagnostic] = diagnostics ?? [];
    if (diagnostic)
      throw new Error(`${source}: ${typescript.flattenDiagnosticMessageText(diagnostic.messageText, '\n')}`);
    mkdirSync(dirname(target), { recursive: true });
    writeAtomically(target.replace(/\.js$/, '.d.ts'), outputText);
  }
}

function writeAtomically(path, text) {
  const temporaryPath = `${path}.${process.pid}.new`;
  writeFileSync(temporaryPath, text);
  renameSync(temporaryPath, path);
}

/**
 * Removes the outputs of deleted sources, and temporary files from killed builds. A running build's temporary files are
 * less than a minute old.
 */
function removeLeftovers(out, folders, outputs) {
  const aMinuteAgo = Date.now() - 60_000;
  const isLeftover = (path) =>
    path.endsWith('.new')
      ? (statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0) < aMinuteAgo
      : !outputs.has(path.replace(/\.map$/, '').replace(/\.d\.ts$/, '.js'));
  for (const folder of folders) {
    mkdirSync(join(root, out, folder), { recursive: true });
    for (const path of filesBelow(join(out, folder)).map((item) => join(root, item)))
      if (isLeftover(path)) rmSync(path, { force: true });
  }
}

/** Builds everything that is shipped: the server, the libraries, the CLI bundle, the console and the downloads. */
export async function buildAll() {
  await build();
  // Import these builders only if their sources are present.
  if (existsSync(join(root, 'apps/cli'))) await (await import('./bundle-cli.mjs')).bundleCommandLine();
  if (existsSync(join(root, 'apps/console'))) await (await import('./build-console.mjs')).buildConsole();
  if (existsSync(join(root, 'scripts/pack-clients.mjs'))) await (await import('./pack-clients.mjs')).packClients();
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [out] = process.argv.slice(2);
  await (out === undefined ? buildAll() : build(out, toolFolders)).catch((error) => {
    // Drop the compiler's internal backtrace.
    console.error(error.message.replace(/\n+Caused by:[^]*/, ''));
    process.exitCode = 1;
  });
}

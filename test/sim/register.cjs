/**
 * Loads the TypeScript sources of the libraries and the simulator through swc, so no build is needed. A mutant replaces
 * text in one source file as it loads. The text must occur exactly once. Compiled sources are cached on disk.
 */
const { hash } = require('node:crypto');
const { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } = require('node:fs');
const Module = require('node:module');
const { join, relative } = require('node:path');
const { threadId } = require('node:worker_threads');

const root = join(__dirname, '..', '..');
const { exclude: _, $schema: __, ...options } = JSON.parse(readFileSync(join(root, '.swcrc'), 'utf8'));
options.jsc.baseUrl = root;
// The build leaves this import as it is, because the SDK's adapters get it from its package.
options.jsc.paths['@config-guardian/client'] = ['libs/client/src/index.ts'];
const cacheDirectory = join(root, 'node_modules', '.cache', 'swc-register');
const compilerKey = JSON.stringify([require('@swc/core/package.json').version, options]);
/** Caches unmodified sources, so each is read once however many mutants a thread runs. */
const compiledSources = new Map();
/** Sources to load instead of the files on disk, by path relative to the repository. */
let replacedSources = new Map();

process.setSourceMapsEnabled(true);
Module._extensions['.ts'] = (module, filename) => {
  module._compile(codeOf(filename), filename);
  // swc exports through getters, which V8 cannot inline. A copy is equivalent unless the module has `export let`.
  module.exports = Object.defineProperty({ ...module.exports }, '__esModule', { value: true });
};

function codeOf(filename) {
  const replacement = replacedSources.get(relative(root, filename));
  if (replacement !== undefined) return compile(replacement, filename);
  if (!compiledSources.has(filename)) compiledSources.set(filename, compileWithCache(filename));
  return compiledSources.get(filename);
}

function compile(source, filename) {
  return require('@swc/core').transformSync(source, { ...options, filename, swcrc: false, sourceMaps: 'inline' }).code;
}

/** Each file has one cache entry, which starts with a hash of the compiler's input. */
function compileWithCache(filename) {
  const source = readFileSync(filename, 'utf8');
  const inputHash = hash('sha256', compilerKey + source);
  const entryPath = join(cacheDirectory, hash('sha256', filename));
  const entry = existsSync(entryPath) ? readFileSync(entryPath, 'utf8') : '';
  if (entry.startsWith(inputHash)) return entry.slice(inputHash.length);
  const code = compile(source, filename);
  // Other processes and threads read the cache, so an entry must appear atomically.
  const temporaryPath = `${entryPath}.${process.pid}.${threadId}`;
  mkdirSync(cacheDirectory, { recursive: true });
  writeFileSync(temporaryPath, inputHash + code);
  renameSync(temporaryPath, entryPath);
  return code;
}

function applyMutant(mutant) {
  const parts = readFileSync(join(root, mutant.file), 'utf8').split(mutant.find);
  if (parts.length !== 2)
    throw new Error(`mutant "${mutant.name}": expected 1 match in ${mutant.file}, found ${parts.length - 1}`);
  return parts.join(mutant.replace);
}

/** Reloads a program and all its sources, some of which are replaced. Packages stay cached. */
exports.loadWithSources = (program, sources) => {
  replacedSources = sources;
  for (const filename of Object.keys(require.cache)) if (filename.endsWith('.ts')) delete require.cache[filename];
  return require(program);
};

/** Reloads a program with the given mutant or none. */
exports.load = (program, mutant) => {
  const loaded = exports.loadWithSources(program, new Map(mutant ? [[mutant.file, applyMutant(mutant)]] : []));
  if (mutant && !(join(root, mutant.file) in require.cache))
    throw new Error(`mutant "${mutant.name}": ${mutant.file} is not part of the simulation`);
  return loaded;
};

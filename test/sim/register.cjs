/**
 * Loads the TypeScript sources of the libraries and the simulator through swc, so no build is needed. A mutant replaces
 * text in one source file as it loads. The text must occur exactly once.
 */
const { readFileSync } = require('node:fs');
const Module = require('node:module');
const { join, relative } = require('node:path');
const { transformSync } = require('@swc/core');

const root = join(__dirname, '..', '..');
const { exclude: _, $schema: __, ...options } = JSON.parse(readFileSync(join(root, '.swcrc'), 'utf8'));
options.jsc.baseUrl = root;
// The build leaves this import as it is, because the SDK's adapters get it from its package.
options.jsc.paths['@config-guardian/client'] = ['libs/client/src/index.ts'];
/** Caches unmodified sources, so each is compiled once however many mutants a thread runs. */
const compiledSources = new Map();
let mutant = null;

process.setSourceMapsEnabled(true);
Module._extensions['.ts'] = (module, filename) => {
  const isMutated = mutant?.file === relative(root, filename);
  if (isMutated || !compiledSources.has(filename)) {
    const source = readFileSync(filename, 'utf8');
    const { code } = transformSync(isMutated ? applyMutant(source) : source, {
      ...options,
      filename,
      swcrc: false,
      sourceMaps: 'inline',
    });
    if (isMutated) return module._compile(code, filename);
    compiledSources.set(filename, code);
  }
  module._compile(compiledSources.get(filename), filename);
};

function applyMutant(source) {
  const parts = source.split(mutant.find);
  if (parts.length !== 2)
    throw new Error(`mutant "${mutant.name}": expected 1 match in ${mutant.file}, found ${parts.length - 1}`);
  return parts.join(mutant.replace);
}

/** Reloads a program and all its sources, with the given mutant or none. Packages stay cached. */
exports.load = (program, nextMutant) => {
  mutant = nextMutant;
  for (const filename of Object.keys(require.cache)) if (filename.endsWith('.ts')) delete require.cache[filename];
  const loaded = require(program);
  if (nextMutant && !(join(root, nextMutant.file) in require.cache))
    throw new Error(`mutant "${nextMutant.name}": ${nextMutant.file} is not part of the simulation`);
  return loaded;
};

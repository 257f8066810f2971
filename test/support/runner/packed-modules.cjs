// Halves the server's load time in tests: every package needed at startup comes from one file, with V8's code cache.
// `pack-modules.ts` writes that file. Modules stay as isolated as on disk, and worker threads load theirs normally.
const Module = require('node:module');
const { existsSync, readFileSync, writeFileSync } = require('node:fs');
const { dirname, join } = require('node:path');
const { deserialize, serialize } = require('node:v8');
const vm = require('node:vm');
const { isMainThread } = require('node:worker_threads');

const importModuleDynamically = vm.constants.USE_MAIN_CONTEXT_DEFAULT_LOADER;
/**
 * `npm run build` ends each file with the hash of its source. V8 alone would accept cached code for any source of the
 * same length.
 */
const sourceHashOf = (text) => text.slice(-66);

/** If `directory` has no code cache yet, the process writes one when it exits. */
exports.use = (directory) => {
  if (!isMainThread) return;
  // V8 rejects code that was cached under other flags, and the server changes this one while it loads.
  require('../../../dist/apps/server/src/common/garbage-collection.js').disablePretenuring();
  const codeFile = join(directory, 'code');
  const hasCodeCache = existsSync(codeFile);
  const code = hasCodeCache ? deserialize(readFileSync(codeFile)) : new Map();
  const compiled = new Map();
  const compile = (text, filename, sourceHash) => {
    const cacheEntry = code.get(filename);
    const cachedData = cacheEntry !== undefined && cacheEntry.mark === sourceHash ? cacheEntry.data : undefined;
    const script = new vm.Script(text, { filename, cachedData, importModuleDynamically });
    if (!hasCodeCache) compiled.set(filename, { script, mark: sourceHash });
    return script.runInThisContext();
  };
  const { links, own } = JSON.parse(readFileSync(join(directory, 'links.json'), 'utf8'));
  const projectFiles = new Set(own);
  // The names are relative, because the directory is renamed after its code cache is written.
  const compileBundle = (name, encoding) => compile(readFileSync(join(directory, name), encoding), name);
  const packages = { ...compileBundle('packages.js', 'latin1'), ...compileBundle('packages-in-unicode.js', 'utf8') };

  const resolveFilename = Module._resolveFilename;
  Module._resolveFilename = function (request, parent, isMain, options) {
    const recordedPath = options === undefined ? links[parent?.filename]?.[request] : undefined;
    return recordedPath ?? resolveFilename.call(this, request, parent, isMain, options);
  };
  const loadFromDisk = Module._extensions['.js'];
  const load = (module, filename) => {
    let body = packages[filename];
    if (body === undefined) {
      if (!projectFiles.has(filename)) return loadFromDisk(module, filename);
      const text = readFileSync(filename, 'utf8');
      body = compile(Module.wrap(text.replace(/^#!.*/, '')), filename, sourceHashOf(text));
    }
    body.call(module.exports, module.exports, requireOf(module, links[filename]), module, filename, dirname(filename));
  };
  for (const extension of ['.js', '.cjs', '.mjs']) Module._extensions[extension] = load;
  if (hasCodeCache) return;
  process.on('exit', () => {
    const entries = [...compiled].map(([name, { script, mark: sourceHash }]) => [
      name,
      { data: script.createCachedData(), mark: sourceHash },
    ]);
    writeFileSync(codeFile, serialize(new Map(entries)));
  });
};

function requireOf(module, resolvedPaths = {}) {
  const require = (request) => {
    const cached = Module._cache[resolvedPaths[request]];
    return cached?.loaded ? cached.exports : module.require(request);
  };
  require.resolve = (request, options) => Module._resolveFilename(request, module, false, options);
  require.main = process.mainModule;
  require.extensions = Module._extensions;
  require.cache = Module._cache;
  return require;
}

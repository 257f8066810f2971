// Records which modules a process loads and how they resolve, and writes the result for `packed-modules.cjs` on exit.
// ES modules are converted to CommonJS, as they are under Jest.
const { transformSync } = require('@swc/core');
const Module = require('node:module');
const { readFileSync, writeFileSync } = require('node:fs');
const { dirname, join, sep } = require('node:path');
const { isMainThread } = require('node:worker_threads');

const options = {
  swcrc: false,
  configFile: false,
  module: { type: 'commonjs' },
  jsc: { target: 'es2022', parser: { syntax: 'ecmascript' } },
};
const packageTypes = new Map();

exports.into = (directory) => {
  if (!isMainThread) return;
  const links = {};
  const texts = new Map();
  const resolveFilename = Module._resolveFilename;
  Module._resolveFilename = function (request, parent, isMain, resolveOptions) {
    const resolvedPath = resolveFilename.call(this, request, parent, isMain, resolveOptions);
    if (resolveOptions === undefined && parent?.filename && !Module.isBuiltin(request))
      (links[parent.filename] ??= {})[request] = resolvedPath;
    return resolvedPath;
  };
  const load = (module, filename) => {
    const text = readFileSync(filename, 'utf8').replace(/^#!.*/, '');
    const commonJs = isEsModule(filename) ? transformSync(text, { ...options, filename }).code : text;
    texts.set(filename, commonJs);
    module._compile(commonJs, filename, 'commonjs');
  };
  for (const extension of ['.js', '.cjs', '.mjs']) Module._extensions[extension] = load;

  process.on('exit', () => {
    const isPackaged = (filename) => filename.includes(`${sep}node_modules${sep}`);
    // V8 stores an ASCII-only string in half the memory.
    const isAscii = (filename) => /^[\0-\x7f]*$/.test(texts.get(filename));
    const toProperty = (filename) =>
      `${JSON.stringify(filename)}: function (exports, require, module, __filename, __dirname) {${texts.get(filename)}\n}`;
    const toObject = (filenames) => `({\n${filenames.map(toProperty).join(',\n')}\n})`;
    const packaged = [...texts.keys()].filter(isPackaged);
    const own = [...texts.keys()].filter((filename) => !isPackaged(filename));
    writeFileSync(join(directory, 'packages.js'), toObject(packaged.filter(isAscii)));
    writeFileSync(join(directory, 'packages-in-unicode.js'), toObject(packaged.filter((each) => !isAscii(each))));
    writeFileSync(join(directory, 'links.json'), JSON.stringify({ links, own }));
  });
};

function isEsModule(filename) {
  if (filename.endsWith('.mjs')) return true;
  return !filename.endsWith('.cjs') && findPackageType(dirname(filename)) === 'module';
}

/** Returns the `type` field of the nearest package.json. */
function findPackageType(folder) {
  if (!packageTypes.has(folder)) {
    const parent = dirname(folder);
    try {
      packageTypes.set(folder, JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')).type);
    } catch {
      packageTypes.set(folder, parent === folder ? undefined : findPackageType(parent));
    }
  }
  return packageTypes.get(folder);
}

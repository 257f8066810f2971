// Runs the built `cg` once for each message from `warm-cg.ts`. Each run evaluates the bundle again, so no module state
// survives, but Node's startup and V8's compilation are paid only once.
const { readFileSync } = require('node:fs');
const { createRequire } = require('node:module');
const { dirname, join } = require('node:path');
const { Readable } = require('node:stream');
const vm = require('node:vm');

const [endMarker] = process.argv.slice(2);
const bundle = join(__dirname, '..', '..', '..', 'dist', 'apps', 'cli', 'cg.js');
const main = vm.compileFunction(readFileSync(bundle, 'utf8').replace(/^#!.*/, ''), [
  'exports',
  'require',
  'module',
  '__filename',
  '__dirname',
]);

// The bundle compiles each of its chunks on first use.
const { compileFunction } = vm;
const chunks = new Map();
vm.compileFunction = (code, ...rest) => {
  if (!chunks.has(code)) chunks.set(code, compileFunction(code, ...rest));
  return chunks.get(code);
};

// Packages patch these on every evaluation.
const { chdir, cwd, emit, reallyExit } = process;

process.on('message', ({ args, input, cwd: directory, env }) => {
  Object.assign(process, { chdir, cwd, emit, reallyExit, argv: [process.execPath, bundle, ...args] });
  process.chdir(directory);
  for (const name of Object.keys(process.env)) delete process.env[name];
  Object.assign(process.env, env);
  Object.defineProperty(process, 'stdin', { value: Readable.from([Buffer.from(input)]), configurable: true });

  // A command ends as a process does: when nothing keeps the event loop alive.
  process.channel.unref();
  process.once('beforeExit', () => {
    // Tests clean up by killing the processes that run in their folder.
    chdir(__dirname);
    for (const event of process.eventNames()) if (/^SIG/.test(String(event))) process.removeAllListeners(event);
    for (const stream of [process.stdout, process.stderr])
      stream.removeAllListeners('error').write(`${endMarker}${process.exitCode ?? 0}\n`);
    process.exitCode = undefined;
    process.channel.ref();
  });
  const module = { exports: {} };
  main(module.exports, createRequire(bundle), module, bundle, dirname(bundle));
});

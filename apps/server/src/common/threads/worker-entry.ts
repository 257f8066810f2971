import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Returns a worker's entry point: the compiled `<name>.js` or, when running from source, a loader that compiles
 * TypeScript.
 */
export function workerEntry(directory: string, name: string): { source: string; eval: boolean } {
  if (__filename.endsWith('.js')) return { source: join(directory, `${name}.js`), eval: false };
  return { source: typeScriptLoader(join(directory, `${name}.ts`)), eval: true };
}

interface SwcOptions {
  readonly $schema?: string;
  readonly exclude?: readonly string[];
  readonly jsc: object;
}

/** Only tests and tools run from source. The loader is a string because a worker must start from plain JavaScript. */
function typeScriptLoader(file: string): string {
  const root = join(__dirname, '../../../../..');
  const {
    $schema: _,
    exclude: __,
    jsc,
    ...options
  } = JSON.parse(readFileSync(join(root, '.swcrc'), 'utf8')) as SwcOptions;
  const swcOptions = { ...options, swcrc: false, sourceMaps: 'inline', jsc: { ...jsc, baseUrl: root } };
  return `
    const load = require('node:module').createRequire(${JSON.stringify(file)});
    const fs = load('node:fs');
    const options = ${JSON.stringify(swcOptions)};
    const cache = ${JSON.stringify(join(root, 'node_modules/.cache/config-guardian/workers'))};
    // Without a cache, every worker that a test starts would compile the same files again.
    load.extensions['.ts'] = (module, path) => {
      const changeTimes = [path, ${JSON.stringify(join(root, '.swcrc'))}].map((each) => fs.statSync(each).ctimeMs);
      const compiled = cache + path + changeTimes.join();
      if (!fs.existsSync(compiled)) {
        const draft = compiled + Math.random();
        fs.mkdirSync(load('node:path').dirname(draft), { recursive: true });
        fs.writeFileSync(draft, load('@swc/core').transformFileSync(path, options).code);
        fs.renameSync(draft, compiled);
      }
      module._compile(fs.readFileSync(compiled, 'utf8'), path);
    };
    load(${JSON.stringify(file)});
  `;
}

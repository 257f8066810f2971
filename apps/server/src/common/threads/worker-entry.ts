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
    const swc = load('@swc/core');
    const options = ${JSON.stringify(swcOptions)};
    load.extensions['.ts'] = (module, path) => module._compile(swc.transformFileSync(path, options).code, path);
    load(${JSON.stringify(file)});
  `;
}

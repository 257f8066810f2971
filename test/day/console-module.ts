import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { compileFunction } from 'node:vm';
import { transformSync } from '@swc/core';
import * as values from '@config-guardian/values';

type Exports = Record<string | symbol, unknown>;

const sources = join(__dirname, '..', '..', 'apps', 'console', 'src');
const loaded = new Map<string, Exports>();

/**
 * Loads a module of the console, which is written for a bundler and a browser. An import is loaded only when one of its
 * exports is used, so a pure function can be called without React.
 */
export function loadConsoleModule<Module>(path: string): Module {
  return load(resolve(sources, path)) as Module;
}

function load(path: string): Exports {
  const known = loaded.get(path);
  if (known) return known;
  const filename = existsSync(`${path}.ts`) ? `${path}.ts` : `${path}.tsx`;
  const { code } = transformSync(readFileSync(filename, 'utf8'), {
    filename,
    swcrc: false,
    module: { type: 'commonjs', noInterop: true },
    jsc: { target: 'es2022', parser: { syntax: 'typescript', tsx: filename.endsWith('x') } },
  });
  const exports: Exports = {};
  loaded.set(path, exports);
  const importLazily = (name: string): object =>
    new Proxy({}, { get: (_target, member) => importFrom(dirname(path), name)[member] });
  compileFunction(code, ['exports', 'require'], { filename })(exports, importLazily);
  return exports;
}

function importFrom(folder: string, name: string): Exports {
  if (name === '@config-guardian/values') return values;
  if (name.startsWith('.')) return load(resolve(folder, name));
  throw new Error(`the console's function uses ${name}, which the random day does not load`);
}

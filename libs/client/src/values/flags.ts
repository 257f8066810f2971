import type { ConfigValue } from '../common/config-value';
import { type Flag, type FlagPath, parseFlag, parseFlagPath } from '../common/flag';
import { evaluateFlag, type FlagResult } from '../common/flag-rule';

/** A service may build paths from its callers' input, so both are limited. */
const maxCachedPaths = 10_000;
const maxWarnings = 1_000;

interface CachedFlag {
  readonly path: FlagPath;
  readonly config: ConfigValue | undefined;
  readonly flag: Flag | undefined;
}

/** Evaluates flags, and parses each of them once for each change of its config. */
export class Flags {
  readonly #cache = new Map<string, CachedFlag>();
  readonly #warnedPaths = new Set<string>();

  constructor(
    private readonly read: (key: string) => ConfigValue | undefined,
    private readonly warn: (message: string) => void,
  ) {}

  evaluate(pathText: string, id: string): FlagResult {
    let cached = this.#cache.get(pathText);
    const path = cached?.path ?? parseFlagPath(pathText);
    if (!path) return this.#reportInvalid(pathText);
    const config = this.read(path.key);
    if (!cached || cached.config !== config) {
      cached = { path, config, flag: parseFlag(valueAt(config?.value, path.tokens)) };
      if (this.#cache.size >= maxCachedPaths) this.#cache.clear();
      this.#cache.set(pathText, cached);
    }
    return cached.flag ? evaluateFlag(cached.flag, path.name, id) : this.#reportInvalid(path.name);
  }

  #reportInvalid(path: string): FlagResult {
    if (!this.#warnedPaths.has(path) && this.#warnedPaths.size < maxWarnings) {
      this.#warnedPaths.add(path);
      this.warn(`The flag ${JSON.stringify(path)} is missing or malformed, so it is off. Check it with cg flag check.`);
    }
    return evaluateFlag(undefined, path, '');
  }
}

function valueAt(content: unknown, tokens: readonly string[]): unknown {
  let value = content;
  for (const token of tokens) {
    if (typeof value !== 'object' || value === null || !Object.hasOwn(value, token)) return undefined;
    value = (value as Readonly<Record<string, unknown>>)[token];
  }
  return value;
}

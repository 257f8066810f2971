import { ConfigError } from '../common/config-error';
import { jsonFields } from '../common/json-text';
import { type Patch, readOverridesFile } from './overrides-file';

/** Local changes to configs, which the SDK, the agent and `cg run` apply on reading. */
export class Overrides {
  readonly #patches: ReadonlyMap<string, Patch>;
  readonly #lastResults = new Map<string, { readonly text: string; readonly patched: string }>();

  constructor(
    private readonly file: string,
    private readonly warn: (message: string) => void,
  ) {
    try {
      this.#patches = readOverridesFile(file);
    } catch (error) {
      throw new ConfigError('invalid-option', `Cannot read the overrides in ${file}: ${(error as Error).message}.`);
    }
  }

  /** Checks the patches against the configs at startup, and warns about the paths that they override. */
  check(textOf: (key: string) => string | undefined): void {
    const paths: string[] = [];
    for (const [key, patch] of this.#patches) {
      const text = textOf(key);
      if (text === undefined) this.warn(`${this.file} overrides ${key}, but no such config is loaded.`);
      else if (!fits(patch, text)) throw new ConfigError('invalid-option', this.#describeMismatch(key));
      else paths.push(...describePaths(key, patch, text));
    }
    this.warn(`Using local overrides from ${this.file}: ${paths.join(', ') || 'none'}.`);
  }

  /** Whether the value at this path is replaced, removed or patched. */
  affects(key: string, tokens: readonly string[] = []): boolean {
    let patch = this.#patches.get(key);
    for (const token of tokens) if (typeof patch === 'object') patch = patch.get(token);
    return patch !== undefined;
  }

  /** Patches a config's JSON text. A change on the server must not crash a service, so a mismatch only warns. */
  apply(key: string, text: string): string {
    const patch = this.#patches.get(key);
    if (patch === undefined) return text;
    const last = this.#lastResults.get(key);
    if (last?.text === text) return last.patched;
    if (!fits(patch, text)) this.warn(`${this.#describeMismatch(key)} Using the server's value.`);
    const patched = fits(patch, text) ? merge(patch, text) : text;
    this.#lastResults.set(key, { text, patched });
    return patched;
  }

  #describeMismatch(key: string): string {
    return `${this.file} overrides fields of ${key}, which is not an object. Give its whole value, such as a string for a text.`;
  }
}

const fits = (patch: Patch, text: string): boolean => typeof patch === 'string' || text.startsWith('{');

/** Works on JSON text, because parsing would round large numbers and reorder numeric field names. */
function merge(patch: Patch, text = '{}'): string {
  if (typeof patch === 'string') return patch;
  const fields = fieldsOf(text);
  for (const [name, field] of patch)
    if (field === 'null') fields.delete(name);
    else fields.set(name, merge(field, fields.get(name)));
  return `{${Array.from(fields, ([name, value]) => `${JSON.stringify(name)}:${value}`).join(',')}}`;
}

/** Lists the patched paths, and marks likely mistakes. `text` is the current value at the pointer, if there is one. */
function describePaths(key: string, patch: Patch, text: string | undefined, pointer = ''): readonly string[] {
  const path = pointer === '' ? key : `${key}#${pointer}`;
  if (text === undefined) return [`${path} (${patch === 'null' ? 'not found' : 'new'})`];
  if (typeof patch === 'string') return [path];
  if (text.startsWith('[')) return [`${path} (replaces a list)`];
  if (patch.size === 0) return [path];
  const fields = fieldsOf(text);
  return [...patch].flatMap(([name, field]) =>
    describePaths(key, field, fields.get(name), `${pointer}/${name.replaceAll('~', '~0').replaceAll('/', '~1')}`),
  );
}

function fieldsOf(text: string): Map<string, string> {
  if (!text.startsWith('{')) return new Map();
  return new Map(Array.from(jsonFields(text), ({ name, start, end }) => [name, text.slice(start, end)]));
}

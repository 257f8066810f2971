import type { ImportNote } from './import-result';

/** Leaves room for the project's name in the schema name `PROJECT.KEY`, and for a file extension. */
const maxKeyLength = 120;

/** Turns names from another system into valid config keys that are unique, even on a file system that ignores case. */
export class ConfigKeys {
  readonly #sourcesByKey = new Map<string, string>();

  constructor(private readonly notes: ImportNote[]) {}

  /** Slashes become dots, and other invalid characters become dashes. A key that is taken gets a number. */
  claim(name: string, source: string): string {
    const preferred =
      name
        .replaceAll('/', '.')
        .replace(/[^\w.-]+/g, '-')
        .replace(/^[^A-Za-z0-9]+/, '')
        .slice(0, maxKeyLength)
        .replace(/[.-]+$/, '') || 'config';
    let key = preferred;
    for (let number = 2; this.#sourcesByKey.has(key.toLowerCase()); number++) key = `${preferred}-${number}`;
    const owner = this.#sourcesByKey.get(preferred.toLowerCase());
    if (owner !== undefined)
      this.notes.push({
        kind: 'warning',
        subject: source,
        message: `Imported as ${key}, because its name collides with that of ${owner}.`,
      });
    this.#sourcesByKey.set(key.toLowerCase(), source);
    return key;
  }
}

/** A service may look up keys that its callers supply, so the missing ones are limited. */
const maxMissingKeys = 1_000;
const maxKeyLength = 255;

/** The configs that the service has ever read, including those that did not exist. */
export class ReadKeys {
  readonly #found = new Set<string>();
  readonly #missing = new Set<string>();

  add(key: string, exists: boolean): void {
    if (exists) this.#found.add(key);
    else if (this.#missing.size < maxMissingKeys && String(key).length <= maxKeyLength) this.#missing.add(key);
  }

  has(key: string): boolean {
    return this.#found.has(key) || this.#missing.has(key);
  }
}

const unparsed = Symbol('unparsed');

/**
 * A config value that is kept in memory only once: as text until it is first read, then as a frozen object. The text is
 * retained only if the object cannot reproduce it, such as for numbers that JavaScript rounds.
 */
export class ConfigValue {
  #text: string | undefined;
  #value: unknown = unparsed;
  /** Whether `StartupReads` has recorded a read of this value. While it is set, reads skip that bookkeeping. */
  isRecorded = false;

  /** `version` is null for a default. */
  constructor(
    text: string,
    readonly version: number | null,
    /** Whether the content includes secrets. The agent keeps those out of files that every user can read. */
    public hasSecrets = false,
  ) {
    this.#text = text;
  }

  get value(): unknown {
    return this.#value === unparsed ? this.#parse() : this.#value;
  }

  /** The canonical JSON text, as stored on the server. */
  get text(): string {
    return this.#text ?? JSON.stringify(this.#value);
  }

  equals(other: ConfigValue | undefined): boolean {
    return other !== undefined && other.version === this.version && other.text === this.text;
  }

  #parse(): unknown {
    const value = deepFreeze(JSON.parse(this.text));
    if (JSON.stringify(value) === this.#text) this.#text = undefined;
    this.#value = value;
    return value;
  }
}

function deepFreeze(value: unknown): unknown {
  const stack = [value];
  while (stack.length > 0) {
    const current = stack.pop();
    if (typeof current !== 'object' || current === null) continue;
    Object.freeze(current);
    for (const child of Object.values(current)) stack.push(child);
  }
  return value;
}

const unread = Symbol('unread');

/**
 * A config value that is kept in memory only once: as text until it is first read, then as a frozen object. The text is
 * retained only if the object cannot reproduce it, such as for numbers that JavaScript rounds.
 */
export class HeldValue {
  #text: string | undefined;
  #value: unknown = unread;

  /** `version` is null for a default. */
  constructor(
    text: string,
    readonly version: number | null,
  ) {
    this.#text = text;
  }

  get value(): unknown {
    return this.#value === unread ? this.#read() : this.#value;
  }

  /** The canonical JSON text, as stored on the server. */
  get text(): string {
    return this.#text ?? JSON.stringify(this.#value);
  }

  isLike(other: HeldValue | undefined): boolean {
    return other !== undefined && other.version === this.version && other.text === this.text;
  }

  #read(): unknown {
    const value = frozen(JSON.parse(this.text));
    if (JSON.stringify(value) === this.#text) this.#text = undefined;
    this.#value = value;
    return value;
  }
}

function frozen(value: unknown): unknown {
  const waiting = [value];
  while (waiting.length > 0) {
    const one = waiting.pop();
    if (typeof one !== 'object' || one === null) continue;
    Object.freeze(one);
    for (const member of Object.values(one)) waiting.push(member);
  }
  return value;
}

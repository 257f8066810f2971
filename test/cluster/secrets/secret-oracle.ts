import { canonicalText, type JsonValue } from '@config-guardian/values';

export interface SeenConfig {
  readonly key: string;
  readonly version: number;
  readonly content: JsonValue;
}

/** The configs that a service saw in one response or event. */
export interface Observation {
  /** The reader. Each reader's requests are sequential. */
  readonly reader: string;
  readonly configs: readonly SeenConfig[];
}

/** A new value of a secret, and the log index at which it took effect. */
export interface SecretWrite {
  readonly name: string;
  readonly value: string;
  readonly index: number;
}

/** A config version from the history, with unresolved secret references. */
export interface Revision {
  readonly version: number;
  readonly modIndex: number;
  readonly content: Readonly<Record<string, JsonValue>>;
}

interface ExpectedVersion {
  /** The log index at which this version took effect. */
  readonly from: number;
  /** The index of the next version, or `Infinity` for the latest one. */
  readonly until: number;
  readonly text: string;
}

/** The content that services should see for each key and version, with secrets resolved as of that version. */
export class SecretOracle {
  readonly #versions = new Map<string, ExpectedVersion>();

  constructor(histories: ReadonlyMap<string, readonly Revision[]>, puts: readonly SecretWrite[]) {
    const latest = [...puts].sort((a, b) => b.index - a.index);
    const valueAt = (index: number, field: JsonValue): JsonValue => {
      const name = (field as { readonly $secret?: string } | null)?.$secret;
      return name === undefined
        ? field
        : (latest.find((put) => put.name === name && put.index <= index)?.value ?? null);
    };
    for (const [key, revisions] of histories)
      for (const { version, modIndex: from, content } of revisions) {
        const next = revisions.find((other) => other.version === version + 1);
        const resolved = Object.entries(content).map(([name, field]) => [name, valueAt(from, field)] as const);
        const text = canonicalText(Object.fromEntries(resolved));
        this.#versions.set(`${key} ${version}`, { from, until: next?.modIndex ?? Infinity, text });
      }
  }

  /**
   * Returns all violations: a config with the wrong secret value, configs that never coexisted, and versions that go
   * back in time.
   */
  findViolations(seen: readonly Observation[]): readonly string[] {
    const newest = new Map<string, number>();
    return seen.flatMap(({ reader, configs }) => {
      const violations: string[] = [];
      let [from, until] = [0, Infinity];
      for (const { key, version, content } of configs) {
        const expected = this.#versions.get(`${key} ${version}`);
        const text = canonicalText(content);
        if (expected?.text !== text)
          violations.push(`${reader}: ${key} ${version} was ${expected?.text ?? 'never written'}, not ${text}`);
        from = Math.max(from, expected?.from ?? 0);
        until = Math.min(until, expected?.until ?? Infinity);
        const before = newest.get(`${reader} ${key}`) ?? 0;
        if (version < before) violations.push(`${reader}: ${key} went back from ${before} to ${version}`);
        newest.set(`${reader} ${key}`, version);
      }
      if (from >= until)
        violations.push(
          `${reader}: never existed together: ${configs.map((config) => `${config.key} ${config.version}`).join()}`,
        );
      return violations;
    });
  }
}

import { canonicalText } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';

export interface SeenConfig {
  readonly key: string;
  readonly version: number;
  readonly content: JsonValue;
}

/** The configs that a service saw in one response or event. */
export interface Seen {
  /** The reader. Each reader's requests are sequential. */
  readonly by: string;
  readonly configs: readonly SeenConfig[];
}

/** A new value of a secret, and the log index at which it took effect. */
export interface Put {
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

interface TrueVersion {
  /** The log index at which this version took effect. */
  readonly from: number;
  /** The index of the next version, or `Infinity` for the latest one. */
  readonly until: number;
  readonly text: string;
}

/** The content that services should see for each key and version, with secrets resolved as of that version. */
export class Truth {
  readonly #versions = new Map<string, TrueVersion>();

  constructor(histories: ReadonlyMap<string, readonly Revision[]>, puts: readonly Put[]) {
    const latest = [...puts].sort((a, b) => b.index - a.index);
    const valueAt = (index: number, member: JsonValue): JsonValue => {
      const name = (member as { readonly $secret?: string } | null)?.$secret;
      return name === undefined
        ? member
        : (latest.find((put) => put.name === name && put.index <= index)?.value ?? null);
    };
    for (const [key, revisions] of histories)
      for (const { version, modIndex: from, content } of revisions) {
        const next = revisions.find((other) => other.version === version + 1);
        const filled = Object.entries(content).map(([name, member]) => [name, valueAt(from, member)] as const);
        const text = canonicalText(Object.fromEntries(filled));
        this.#versions.set(`${key} ${version}`, { from, until: next?.modIndex ?? Infinity, text });
      }
  }

  /**
   * Returns all violations: a config with the wrong secret value, configs that never coexisted, and versions that go
   * back in time.
   */
  faultsIn(seen: readonly Seen[]): readonly string[] {
    const newest = new Map<string, number>();
    return seen.flatMap(({ by, configs }) => {
      const faults: string[] = [];
      let [from, until] = [0, Infinity];
      for (const { key, version, content } of configs) {
        const wanted = this.#versions.get(`${key} ${version}`);
        const text = canonicalText(content);
        if (wanted?.text !== text)
          faults.push(`${by}: ${key} ${version} was ${wanted?.text ?? 'never written'}, not ${text}`);
        from = Math.max(from, wanted?.from ?? 0);
        until = Math.min(until, wanted?.until ?? Infinity);
        const before = newest.get(`${by} ${key}`) ?? 0;
        if (version < before) faults.push(`${by}: ${key} went back from ${before} to ${version}`);
        newest.set(`${by} ${key}`, version);
      }
      if (from >= until)
        faults.push(`${by}: never existed together: ${configs.map((each) => `${each.key} ${each.version}`).join()}`);
      return faults;
    });
  }
}

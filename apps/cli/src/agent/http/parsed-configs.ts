import { type Flag, type JsonValue, parseStored, targetedFlagOf } from '@config-guardian/values';
import type { AgentValues } from '../agent-values';
import { etagOf } from './reply';
import type { ServedConfig } from './served-configs';

/** One version of a config. Each part is computed when a request first needs it. */
export class ParsedConfig {
  readonly #flags = new Map<JsonValue, Flag | undefined>();
  #content: JsonValue | undefined;
  #digest: string | undefined;
  #mayHaveFlags: boolean | undefined;

  constructor(readonly text: string) {}

  get content(): JsonValue {
    return (this.#content ??= parseStored(this.text));
  }

  get digest(): string {
    return (this.#digest ??= etagOf([this.text]));
  }

  get mayHaveFlags(): boolean {
    return (this.#mayHaveFlags ??= this.text.includes('"$flag"'));
  }

  /** `value` is a `$flag` object in `content`. Returns undefined if it is malformed. */
  flagOf(value: JsonValue): Flag | undefined {
    if (!this.#flags.has(value)) this.#flags.set(value, targetedFlagOf(value));
    return this.#flags.get(value);
  }
}

/** Keeps the served version of each config parsed, because a flag with many IDs takes milliseconds to parse. */
export class ParsedConfigs {
  readonly #byKey = new Map<string, ParsedConfig>();
  #sizeAfterCleanup = 0;

  constructor(private readonly values: Pick<AgentValues, 'keys'>) {}

  /** Compares texts, because a candidate or a local override changes the content without changing the version. */
  of({ key, text }: ServedConfig): ParsedConfig {
    const known = this.#byKey.get(key);
    if (known?.text === text) return known;
    // Waiting until the size has doubled keeps the cleanup linear in the number of configs.
    if (this.#byKey.size > 2 * this.#sizeAfterCleanup) this.#forgetDeletedConfigs();
    const parsed = new ParsedConfig(text);
    this.#byKey.set(key, parsed);
    return parsed;
  }

  #forgetDeletedConfigs(): void {
    const currentKeys = new Set(this.values.keys());
    for (const key of this.#byKey.keys()) if (!currentKeys.has(key)) this.#byKey.delete(key);
    this.#sizeAfterCleanup = this.#byKey.size;
  }
}

/**
 * A placeholder that `jsonText` replaces. It is unambiguous, because `parseJson` rejects strings with a lone
 * surrogate.
 */
const placeholder = '\ud800';
const serializedPlaceholder = JSON.stringify(placeholder);

/**
 * The texts that `toJSON` has replaced with placeholders during the current `jsonText` call. Undefined outside such a
 * call.
 */
let pendingTexts: string[] | undefined;

/** Raw JSON text that is serialized verbatim, such as stored content inside a response. */
export class JsonText {
  constructor(readonly text: string) {}

  /** Other serializers, such as the logger, get the parsed value. */
  toJSON(): unknown {
    if (!pendingTexts) return JSON.parse(this.text);
    pendingTexts.push(this.text);
    return placeholder;
  }
}

/** A number that JavaScript would print differently or round: `1.0`, `9223372036854775807`. */
export class RawNumber extends JsonText {}

/** Like `JSON.stringify`, but writes each `JsonText` verbatim. */
export function jsonText(value: unknown): string {
  const outer = pendingTexts;
  const collected = (pendingTexts = [] as string[]);
  try {
    const serialized = JSON.stringify(value);
    if (collected.length === 0) return serialized;
    let result = '';
    let from = 0;
    for (const text of collected) {
      const at = serialized.indexOf(serializedPlaceholder, from);
      result += serialized.slice(from, at) + text;
      from = at + serializedPlaceholder.length;
    }
    return result + serialized.slice(from);
  } finally {
    pendingTexts = outer;
  }
}

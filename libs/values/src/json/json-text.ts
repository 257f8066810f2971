/** A placeholder that `jsonText` replaces. It is unambiguous, because no other string is a lone surrogate. */
const mark = '\ud800';
const writtenMark = JSON.stringify(mark);

let texts: string[] | undefined;

/** Raw JSON text that is serialized verbatim, such as stored content inside a response. */
export class JsonText {
  constructor(readonly text: string) {}

  /** Other serializers, such as the logger, get the parsed value. */
  toJSON(): unknown {
    if (!texts) return JSON.parse(this.text);
    texts.push(this.text);
    return mark;
  }
}

/** A number that JavaScript would print differently or round: `1.0`, `9223372036854775807`. */
export class KeptNumber extends JsonText {}

/** Like `JSON.stringify`, but writes each `JsonText` verbatim. */
export function jsonText(value: unknown): string {
  const outer = texts;
  const own = (texts = [] as string[]);
  try {
    const written = JSON.stringify(value);
    if (own.length === 0) return written;
    let result = '';
    let from = 0;
    for (const text of own) {
      const at = written.indexOf(writtenMark, from);
      result += written.slice(from, at) + text;
      from = at + writtenMark.length;
    }
    return result + written.slice(from);
  } finally {
    texts = outer;
  }
}

import { randomBytes } from 'node:crypto';

/** Bytes of context to report around a match. */
const contextBytes = 60;

/** Returns a word's encodings: plain, hexadecimal, and Base64 at each of its three alignments. */
function encodingsOf(word: string): readonly Buffer[] {
  const base64 = [0, 1, 2].map((offset) => {
    const text = Buffer.from(' '.repeat(offset) + word).toString('base64');
    // Trim the characters at both ends, which depend on the surrounding bytes.
    return text.slice(Math.ceil((offset * 8) / 6), Math.floor(((offset + word.length) * 8) / 6));
  });
  return [word, Buffer.from(word).toString('hex'), ...base64].map((text) => Buffer.from(text));
}

/** A unique word to plant in values and search for later. */
export class Canary {
  readonly word = randomBytes(6).toString('hex');
  readonly #encodings = encodingsOf(this.word);

  /**
   * Builds a value with the word at both ends and in the middle, so that partial leaks are found too. It includes
   * characters that JSON and URLs escape.
   */
  value(name: string): string {
    return `${this.word}-${name}"\\ü ${this.word}\n${this.word}`;
  }

  /** Returns the context of the first match for each encoding. */
  foundIn(haystack: Buffer | string): readonly string[] {
    const bytes = typeof haystack === 'string' ? Buffer.from(haystack) : haystack;
    return this.#encodings.flatMap((encoding) => {
      const index = bytes.indexOf(encoding);
      return index < 0
        ? []
        : [bytes.subarray(Math.max(0, index - contextBytes), index + contextBytes).toString('latin1')];
    });
  }
}

import { randomBytes } from 'node:crypto';

/** Bytes of context to report around a match. */
const around = 60;

/** Returns a word's encodings: plain, hexadecimal, and Base64 at each of its three alignments. */
function writingsOf(word: string): readonly Buffer[] {
  const base64 = [0, 1, 2].map((before) => {
    const text = Buffer.from(' '.repeat(before) + word).toString('base64');
    // Trim the characters at both ends, which depend on the surrounding bytes.
    return text.slice(Math.ceil((before * 8) / 6), Math.floor(((before + word.length) * 8) / 6));
  });
  return [word, Buffer.from(word).toString('hex'), ...base64].map((text) => Buffer.from(text));
}

/** A unique word to plant in values and search for later. */
export class Mark {
  readonly word = randomBytes(6).toString('hex');
  readonly #writings = writingsOf(this.word);

  /**
   * Builds a value with the word at both ends and in the middle, so that partial leaks are found too. It includes
   * characters that JSON and URLs escape.
   */
  value(name: string): string {
    return `${this.word}-${name}"\\ü ${this.word}\n${this.word}`;
  }

  /** Returns the context of the first match for each encoding. */
  foundIn(where: Buffer | string): readonly string[] {
    const bytes = typeof where === 'string' ? Buffer.from(where) : where;
    return this.#writings.flatMap((writing) => {
      const at = bytes.indexOf(writing);
      return at < 0 ? [] : [bytes.subarray(Math.max(0, at - around), at + around).toString('latin1')];
    });
  }
}

import {
  assertValidSyntax,
  endOfString,
  type Expected,
  malformedAt,
  positionOf,
  startPosition,
  type TextPosition,
} from '@config-guardian/values';
import { reject } from '../../common/problems/rejected';
import { type FilePart, maxPartChars, sections } from './file-part';

/** Characters of context kept around a syntax error to explain it. */
const errorContextChars = 1_000;
const minDiscardChars = 64_000;

/** Splits streaming JSON into top-level fields, schemas and configs, without parsing them. Throws `MalformedJson`. */
export async function* jsonParts(chunks: AsyncIterable<string>): AsyncGenerator<FilePart, void> {
  const reader = new JsonStreamReader(chunks);
  for await (const name of reader.fieldNames()) {
    const hasEntries = sections.has(name) && (await reader.peek()) === '{';
    if (hasEntries) for await (const entryName of reader.fieldNames()) yield await reader.readPart([name, entryName]);
    else yield await reader.readPart([name]);
  }
  if ((await reader.peek()) !== undefined) await reader.failExpecting('the end of the text');
}

/** Reads JSON from a stream one field at a time, buffering little more than the current value. */
class JsonStreamReader {
  readonly #chunks: AsyncIterator<string>;
  #text = '';
  #offset = 0;
  #bufferStart: TextPosition = startPosition;
  /** The last offset that was converted to a line and column. Counting resumes from there. */
  #lastLocated = { at: 0, position: startPosition };

  constructor(chunks: AsyncIterable<string>) {
    this.#chunks = chunks[Symbol.asyncIterator]();
  }

  /** Yields the field names of an object. The caller must read each value before requesting the next name. */
  async *fieldNames(): AsyncGenerator<string, void> {
    await this.#expect('{', 'a config file in JSON (starting with {) or YAML,');
    if ((await this.peek()) === '}') return this.#advance();
    for (;;) {
      if ((await this.peek()) !== '"') await this.failExpecting('a member name in double quotes');
      // A field name is a JSON string, so it is read like a value.
      const { text, position } = await this.readPart([]);
      await this.#expect(':', "':'");
      assertValidSyntax(text, position);
      yield JSON.parse(text) as string;
      if ((await this.peek()) === '}') return this.#advance();
      await this.#expect(',', "',' or '}'");
    }
  }

  /** Reads the text of the next value. */
  async readPart(path: readonly string[]): Promise<FilePart> {
    const first = await this.peek();
    if (first === undefined || first === '}' || first === ',') await this.failExpecting('a value');
    this.#discardConsumed();
    const [position, from] = [this.#locate(), this.#offset];
    const scan: ValueScan = { at: from, depth: 0 };
    let isComplete = scanToEnd(this.#text, scan);
    while (!isComplete && (await this.#doubleFrom(from))) {
      if (this.#text.length - from > maxPartChars)
        reject('payload-too-large', `/${path.join('/')} is longer than ${maxPartChars} characters.`);
      isComplete = scanToEnd(this.#text, scan);
    }
    this.#offset = isComplete ? scan.at : this.#text.length;
    const text = this.#text.slice(from, this.#offset);
    // The value is unterminated, so let the parser report the exact error.
    if (!isComplete) assertValidSyntax(text, position);
    return { path, text, position };
  }

  /** Returns the next non-whitespace character without consuming it, or undefined at the end. */
  async peek(): Promise<string | undefined> {
    for (;;) {
      for (; this.#offset < this.#text.length; this.#offset++) {
        const char = this.#text.charAt(this.#offset);
        if (char !== ' ' && char !== '\n' && char !== '\r' && char !== '\t') return char;
      }
      this.#discardConsumed();
      if (!(await this.#readChunk())) return undefined;
    }
  }

  async failExpecting(expected: Expected): Promise<never> {
    // Read ahead, because the following text helps to diagnose the error.
    while (this.#text.length - this.#offset < errorContextChars && (await this.#readChunk()));
    throw malformedAt(this.#text, this.#offset, expected, this.#bufferStart);
  }

  async #expect(char: string, expected: Expected): Promise<void> {
    if ((await this.peek()) !== char) await this.failExpecting(expected);
    this.#advance();
  }

  #locate(): TextPosition {
    const { at, position: previous } = this.#lastLocated;
    const position = positionOf(this.#text.slice(at, this.#offset), this.#offset - at, previous);
    this.#lastLocated = { at: this.#offset, position };
    return position;
  }

  #advance(): void {
    this.#offset += 1;
  }

  async #readChunk(): Promise<boolean> {
    const { done, value } = await this.#chunks.next();
    if (done === true) return false;
    this.#text += value;
    return true;
  }

  /** Doubles the text buffered after `from`, so that a long value is rescanned only a few times, not once per chunk. */
  async #doubleFrom(from: number): Promise<boolean> {
    const targetLength = 2 * (this.#text.length - from);
    if (!(await this.#readChunk())) return false;
    while (this.#text.length - from < targetLength && (await this.#readChunk()));
    return true;
  }

  #discardConsumed(): void {
    if (this.#offset < minDiscardChars) return;
    const from = this.#offset - errorContextChars;
    this.#bufferStart = positionOf(this.#text, from, this.#bufferStart);
    this.#text = this.#text.slice(from);
    this.#offset = errorContextChars;
    this.#lastLocated = { at: 0, position: this.#bufferStart };
  }
}

/** The state of the scan for the end of a value. */
interface ValueScan {
  at: number;
  depth: number;
}

const whiteSpace = new Set([' ', '\n', '\r', '\t']);

/** Advances to just after the value. Returns false if the buffered text ends first. */
function scanToEnd(text: string, scan: ValueScan): boolean {
  for (; scan.at < text.length; scan.at++) {
    const char = text.charAt(scan.at);
    const isClosing = char === '}' || char === ']';
    if (char === '"') {
      const end = endOfString(text, scan.at);
      // The string will be scanned again when more text has arrived.
      if (end >= text.length) return false;
      scan.at = end;
    }
    // A number, boolean or null ends before a delimiter. Any other value ends after its closing character.
    if (scan.depth === 0 && (isClosing || char === ',' || whiteSpace.has(char))) return true;
    if (char === '{' || char === '[') scan.depth += 1;
    if (isClosing) scan.depth -= 1;
    if (scan.depth === 0 && (isClosing || char === '"')) {
      scan.at += 1;
      return true;
    }
  }
  return false;
}

import { endOfString, firstPlace, malformedAt, placeIn, requireGrammar } from '@config-guardian/values';
import type { TextPlace } from '@config-guardian/values';
import { reject } from '../common/problems/rejected';
import type { FilePart } from './file-part';
import { mostCharacters, sections } from './file-part';

/** Characters of context kept around a syntax error to explain it. */
const lookAround = 1_000;

/**
 * Splits streaming JSON into its parts. It only finds where each part ends; the parts are parsed later. Throws
 * `MalformedJson`.
 */
export async function* jsonParts(chunks: AsyncIterable<string>): AsyncGenerator<FilePart, void> {
  const text = new ArrivingText(chunks);
  for await (const name of text.members()) {
    if (!sections.has(name) || (await text.peek()) !== '{') yield { path: [name], ...(await text.value([name])) };
    else for await (const own of text.members()) yield { path: [name, own], ...(await text.value([name, own])) };
  }
  if ((await text.peek()) !== undefined) await text.fail('the end of the text');
}

class ArrivingText {
  readonly #chunks: AsyncIterator<string>;
  #text = '';
  #at = 0;
  #start: TextPlace = firstPlace;
  /** The last offset that was converted to a line and column. Counting resumes from there. */
  #known = { at: 0, place: firstPlace };

  constructor(chunks: AsyncIterable<string>) {
    this.#chunks = chunks[Symbol.asyncIterator]();
  }

  /** Yields the field names of an object. The caller must read each value before requesting the next name. */
  async *members(): AsyncGenerator<string, void> {
    await this.#expect('{', 'a config file in JSON (starting with {) or YAML,');
    if ((await this.peek()) === '}') return this.#advance();
    for (;;) {
      if ((await this.peek()) !== '"') await this.fail('a member name in double quotes');
      const { text, place } = await this.value([]);
      await this.#expect(':', "':'");
      requireGrammar(text, place);
      yield JSON.parse(text) as string;
      if ((await this.peek()) === '}') return this.#advance();
      await this.#expect(',', "',' or '}'");
    }
  }

  /** Reads the text of the next value. */
  async value(path: readonly string[]): Promise<Omit<FilePart, 'path'>> {
    const first = await this.peek();
    if (first === undefined || first === '}' || first === ',') await this.fail('a value');
    this.#forget();
    const [place, from] = [this.#place(), this.#at];
    const walk: ValueWalk = { at: from, depth: 0 };
    let isWhole = reachesEnd(this.#text, walk);
    while (!isWhole && (await this.#doubleFrom(from))) {
      if (this.#text.length - from > mostCharacters)
        reject('payload-too-large', `/${path.join('/')} is longer than ${mostCharacters} characters.`);
      isWhole = reachesEnd(this.#text, walk);
    }
    this.#at = isWhole ? walk.at : this.#text.length;
    const text = this.#text.slice(from, this.#at);
    // The value is unterminated, so let the parser report the exact error.
    if (!isWhole) requireGrammar(text, place);
    return { text, place };
  }

  /** Returns the next non-whitespace character without consuming it, or undefined at the end. */
  async peek(): Promise<string | undefined> {
    for (;;) {
      for (; this.#at < this.#text.length; this.#at++) {
        const char = this.#text.charAt(this.#at);
        if (char !== ' ' && char !== '\n' && char !== '\r' && char !== '\t') return char;
      }
      this.#forget();
      if (!(await this.#more())) return undefined;
    }
  }

  async fail(expected: string): Promise<never> {
    // Read ahead, because the following text helps to diagnose the error.
    while (this.#text.length - this.#at < lookAround && (await this.#more()));
    throw malformedAt(this.#text, this.#at, expected, this.#start);
  }

  async #expect(char: string, expected: string): Promise<void> {
    if ((await this.peek()) !== char) await this.fail(expected);
    this.#advance();
  }

  #place(): TextPlace {
    const { at, place } = this.#known;
    const found = placeIn(this.#text.slice(at, this.#at), this.#at - at, place);
    this.#known = { at: this.#at, place: found };
    return found;
  }

  #advance(): void {
    this.#at += 1;
  }

  async #more(): Promise<boolean> {
    const { done, value } = await this.#chunks.next();
    if (done === true) return false;
    this.#text += value;
    return true;
  }

  /** Doubles the text buffered after `from`, so that a long value is rescanned only a few times, not once per chunk. */
  async #doubleFrom(from: number): Promise<boolean> {
    const wanted = 2 * (this.#text.length - from);
    if (!(await this.#more())) return false;
    while (this.#text.length - from < wanted && (await this.#more()));
    return true;
  }

  #forget(): void {
    if (this.#at < 64 * lookAround) return;
    const from = this.#at - lookAround;
    this.#start = placeIn(this.#text, from, this.#start);
    this.#text = this.#text.slice(from);
    this.#at = lookAround;
    this.#known = { at: 0, place: this.#start };
  }
}

/** The state of the scan for the end of a value. */
interface ValueWalk {
  at: number;
  depth: number;
}

const whiteSpace = new Set([0x20, 0x0a, 0x0d, 0x09]);

/** Advances to just after the value. Returns false if the buffered text ends first. */
function reachesEnd(text: string, walk: ValueWalk): boolean {
  for (; walk.at < text.length; walk.at++) {
    const char = text.charCodeAt(walk.at);
    const isClosing = char === 0x7d || char === 0x5d;
    if (char === 0x22) {
      const end = endOfString(text, walk.at);
      // The string will be scanned again when more text has arrived.
      if (end >= text.length) return false;
      walk.at = end;
    } else if (char === 0x7b || char === 0x5b) walk.depth += 1;
    else if (walk.depth === 0 && (isClosing || char === 0x2c || whiteSpace.has(char))) return true;
    else if (isClosing) walk.depth -= 1;
    if (walk.depth === 0 && (isClosing || char === 0x22)) {
      walk.at += 1;
      return true;
    }
  }
  return false;
}

/// <reference lib="es2024.string" />
import { syntaxHintAt, explainInvalidString, type Expected } from './syntax-hints';
import { pointerOf } from './json-pointer';
import { shorten } from '../text/shorten';

/** A JSON syntax error. The message says what is wrong and where. */
export class MalformedJson extends Error {
  constructor(
    /** A sentence without a full stop. */
    readonly reason: string,
    readonly position?: TextPosition,
  ) {
    super(
      position
        ? `${reason}, at line ${position.line}, column ${position.column} (offset ${position.offset}).`
        : `${reason}.`,
    );
  }
}

/** A value that JavaScript would change, or that is nested too deeply. */
export interface JsonProblem {
  /** A JSON Pointer into the text. */
  readonly pointer: string;
  /** Completes a sentence that starts with the pointer. */
  readonly message: string;
}

/** A position in the original input, even if only part of it is being read. */
export interface TextPosition {
  readonly line: number;
  readonly column: number;
  readonly offset: number;
}

export const startPosition: TextPosition = { line: 1, column: 1, offset: 0 };

/** The position of an offset in a text that begins at `start`. */
export function positionOf(text: string, offset: number, start: TextPosition = startPosition): TextPosition {
  const before = text.slice(0, offset);
  const lines = before.split('\n').length - 1;
  const column = lines === 0 ? start.column + offset : offset - before.lastIndexOf('\n');
  return { line: start.line + lines, column, offset: start.offset + offset };
}

/** Builds the syntax error for an offset, with a hint if one applies. */
export function malformedAt(text: string, offset: number, expected: Expected, start?: TextPosition): MalformedJson {
  const char = text.codePointAt(offset);
  const token = char === undefined ? 'the end of the text' : JSON.stringify(String.fromCodePoint(char));
  const message = syntaxHintAt(text, offset, expected) ?? `Expected ${expected} but found ${token}`;
  return new MalformedJson(message, positionOf(text, offset, start));
}

interface Container {
  /** The field names seen so far; undefined for an array. */
  readonly names: Set<string> | undefined;
  /** The name or index of the current element. */
  token: string | number;
}

const maxProblems = 20;
const numberPattern = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y;
/** RFC 8259 section 7: control characters must be escaped. */
// oxlint-disable-next-line no-control-regex -- JSON strings cannot contain raw control characters.
const stringPattern = /"[^"\\\x00-\x1f]*(?:\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})[^"\\\x00-\x1f]*)*"/y;
const literalPattern = /true|false|null/y;
const whitespacePattern = /[ \t\n\r]*/y;

/**
 * Finds the values in well-formed JSON that JavaScript would change. Stops after 20, or at the first one that is nested
 * too deeply.
 */
export function locateProblems(text: string, maxDepth: number, outerLevels = 0): JsonProblem[] {
  return new JsonScanner(text, maxDepth, outerLevels, maxProblems).scan();
}

/** Throws `MalformedJson` at the first syntax error (RFC 8259), if there is one. */
export function assertValidSyntax(text: string, start?: TextPosition): void {
  new JsonScanner(text, Infinity, 0, 0, start).scan();
}

/**
 * Checks JSON syntax and finds values that JavaScript would change. Uses an explicit stack, so that deep nesting
 * cannot overflow the call stack.
 */
class JsonScanner {
  private readonly stack: Container[] = [];
  private readonly problems: JsonProblem[] = [];
  private offset = 0;
  private isTooDeep = false;

  constructor(
    private readonly text: string,
    private readonly maxDepth: number,
    private readonly outerLevels: number,
    /** How many problems to collect. With 0, only the syntax is checked. */
    private readonly limit: number,
    private readonly start?: TextPosition,
  ) {}

  scan(): JsonProblem[] {
    this.skipWhitespace();
    if (this.offset === this.text.length) throw new MalformedJson('The text is empty: a JSON value is expected');
    do {
      this.readValue();
      if (!this.isTooDeep) this.closeContainers();
    } while (this.stack.length > 0 && !this.isTooDeep && !this.isFull());
    if (this.stack.length === 0 && !this.isTooDeep && this.offset < this.text.length) this.fail('the end of the text');
    return this.problems;
  }

  /** Reads a scalar or opens a container, leaving the position at the next value or a closing bracket. */
  private readValue(): void {
    const char = this.text[this.offset];
    if (char === '{' || char === '[') return this.open(char);
    if (char === '"') this.checkSurrogates(this.readString('a string'));
    else if (char === '-' || (char !== undefined && char >= '0' && char <= '9')) this.match(numberPattern, 'a number');
    else this.match(literalPattern, 'a value');
    this.skipWhitespace();
    this.readSeparator();
  }

  private open(char: '{' | '['): void {
    this.offset++;
    this.stack.push(char === '{' ? { names: new Set(), token: '' } : { names: undefined, token: 0 });
    if (this.stack.length > this.maxDepth + this.outerLevels) {
      this.stack.length--;
      const origin = this.outerLevels > 0 ? 'the content' : 'the outermost bracket';
      this.report(`is nested more than ${this.maxDepth} levels deep, counted from ${origin}`);
      this.isTooDeep = true;
      return;
    }
    this.skipWhitespace();
    if (this.text[this.offset] === (char === '{' ? '}' : ']')) return;
    if (char === '{') this.readName();
  }

  /** Closes the containers that end here. */
  private closeContainers(): void {
    for (let top = this.stack.at(-1); top !== undefined; top = this.stack.at(-1)) {
      if (this.text[this.offset] !== (top.names ? '}' : ']')) return;
      this.offset++;
      this.stack.pop();
      this.skipWhitespace();
      this.readSeparator();
    }
  }

  /**
   * After a value, consumes a comma and any field name that follows. A closing bracket is left for `closeContainers`.
   */
  private readSeparator(): void {
    const top = this.stack.at(-1);
    if (top === undefined) return;
    const char = this.text[this.offset];
    if (char === (top.names ? '}' : ']')) return;
    if (char !== ',') this.fail(top.names ? "',' or '}'" : "',' or ']'");
    this.offset++;
    this.skipWhitespace();
    if (top.names) this.readName();
    else {
      top.token = (top.token as number) + 1;
      if (this.text[this.offset] === ']') this.fail('a value');
    }
  }

  private readName(): void {
    const top = this.stack.at(-1);
    const name = this.readString('a member name in double quotes');
    if (top?.names) {
      top.token = name;
      if (top.names.has(name)) this.report('is a duplicate field name');
      top.names.add(name);
      this.checkSurrogates(name);
    }
    this.skipWhitespace();
    if (this.text[this.offset] !== ':') this.fail("':'");
    this.offset++;
    this.skipWhitespace();
    if (this.text[this.offset] === '}') this.fail('a value');
  }

  private readString(expected: Expected): string {
    return JSON.parse(this.match(stringPattern, expected)) as string;
  }

  private match(pattern: RegExp, expected: Expected): string {
    pattern.lastIndex = this.offset;
    const token = pattern.exec(this.text)?.[0];
    if (token === undefined || token === '') this.fail(expected);
    this.offset += token.length;
    return token;
  }

  private skipWhitespace(): void {
    whitespacePattern.lastIndex = this.offset;
    this.offset += whitespacePattern.exec(this.text)?.[0].length ?? 0;
  }

  private checkSurrogates(value: string): void {
    if (!value.isWellFormed()) this.report('contains a lone surrogate, which is not valid Unicode');
  }

  private isFull(): boolean {
    return this.limit > 0 && this.problems.length >= this.limit;
  }

  private report(message: string): void {
    if (this.limit === 0 || this.isFull()) return;
    this.problems.push({ pointer: this.pointer().toWellFormed(), message });
  }

  /** The current JSON Pointer, shortened as in an API response, because field names can be megabytes long. */
  private pointer(): string {
    let pointer = '';
    for (const { token } of this.stack) {
      pointer += pointerOf([typeof token === 'string' ? shorten(token, 1000) : token]);
      if (pointer.length > 1000) break;
    }
    return shorten(pointer);
  }

  private fail(expected: Expected): never {
    if (this.text[this.offset] === '"' && (expected === 'a string' || expected === 'a member name in double quotes')) {
      const { at: offset, message } = explainInvalidString(this.text, this.offset);
      throw new MalformedJson(message, positionOf(this.text, offset, this.start));
    }
    throw malformedAt(this.text, this.offset, expected, this.start);
  }
}

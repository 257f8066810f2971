export interface IndentedText {
  readonly indented: string;
  /** The number of spaces added to each line, by 1-based line number. */
  readonly addedSpacesByLine: ReadonlyMap<number, number>;
}

/**
 * Indents the continuation lines of flow collections and quoted scalars past their key, and replaces the tabs around
 * them with spaces. Neither indentation nor tabs are significant there and most parsers accept any, but js-yaml does
 * not. Values and line numbers are unchanged.
 */
export function indentFlows(text: string): IndentedText {
  return new FlowIndenter(text).indent();
}

const blank = /[ \t]*/y;
const restOfLine = /[^\r\n]*(?:\r\n|\n|\r|$)/y;
const marker = /(?:---|\.\.\.)(?=[ \t\r\n]|$)/y;
/** A sequence item, or an explicit key or value. */
const indicator = /[-?:](?=[ \t\r\n]|$)/y;
const property = /[&!][^\s,[\]{}]*/y;
const blockHeader = /[|>][-+\d]*(?=[ \t\r\n]|$)/y;
const quoted = /"[^"\\]*(?:\\[^][^"\\]*)*"|'[^']*'/y;

const isSpace = (char: string | undefined): boolean => char === undefined || ' \t\r\n'.includes(char);

/** Parses just enough YAML to find where flow collections and quoted scalars start and end. */
class FlowIndenter {
  readonly #addedSpacesByLine = new Map<number, number>();
  readonly #outputChunks: string[] = [];
  #copiedUpTo = 0;
  #offset = 0;
  #lineStart = 0;
  #line = 1;
  /** The indentation of the sequence or mapping that contains the current entry. */
  #parentIndent = -1;

  constructor(private readonly text: string) {}

  indent(): IndentedText {
    while (this.#offset < this.text.length) this.#readEntry();
    return {
      indented: this.#outputChunks.join('') + this.text.slice(this.#copiedUpTo),
      addedSpacesByLine: this.#addedSpacesByLine,
    };
  }

  /** Reads one line of a mapping or sequence, plus the continuation lines of its last value. */
  #readEntry(): void {
    if (this.#match(marker)) this.#parentIndent = -1;
    for (;;) {
      const blankStart = this.#offset;
      this.#match(blank);
      const from = this.#offset;
      const char = this.text[from] ?? '\n';
      if ('"\'[{'.includes(char)) {
        if (blankStart !== this.#lineStart) this.#replaceTabs(blankStart, from);
        if (char === '[' || char === '{') this.#readFlow();
        else this.#readQuoted(from - this.#lineStart);
        this.#enterIfKey(from);
      } else if (this.#match(indicator)) this.#parentIndent = from - this.#lineStart;
      else if (this.#match(blockHeader)) return this.#skipIndented();
      else if (!this.#match(property)) {
        this.#skipPlain('');
        if (this.#offset === from) return this.#skipLine();
        if (!this.#enterIfKey(from)) return this.#skipIndented();
      }
    }
  }

  /** A scalar followed by a colon is a key. */
  #enterIfKey(from: number): boolean {
    this.#match(blank);
    if (this.text[this.#offset] !== ':') return false;
    this.#parentIndent = from - this.#lineStart;
    this.#offset++;
    return true;
  }

  #readFlow(): void {
    const column = this.#offset - this.#lineStart;
    for (let depth = 0; this.#offset < this.text.length; this.#skipSpace(column)) {
      const char = this.text[this.#offset] ?? '';
      if (char === '"' || char === "'") this.#readQuoted(column);
      else if ('[]{},:'.includes(char)) {
        this.#offset++;
        if (char === '[' || char === '{') depth++;
        if ((char === ']' || char === '}') && --depth === 0) return;
      } else this.#skipPlain(',[]{}');
    }
  }

  /** Skips whitespace, comments and line breaks inside a flow collection. */
  #skipSpace(column: number): void {
    for (;;) {
      const from = this.#offset;
      this.#match(blank);
      this.#replaceTabs(from, this.#offset);
      const char = this.text[this.#offset] ?? '';
      const isComment = char === '#' && isSpace(this.text[this.#offset - 1]);
      if (!isComment && char !== '\n' && char !== '\r') return;
      this.#skipLine();
      this.#indentLine(column);
    }
  }

  #readQuoted(column: number): void {
    const from = this.#offset;
    const isClosed = this.#match(quoted);
    const end = isClosed ? this.#offset : this.text.length;
    this.#offset = from;
    // If the quote is unclosed, indent to the end, so that the library reports the end of the text rather than bad
    // indentation.
    while (this.#nextLine() < end || (!isClosed && this.#offset < end)) {
      this.#skipLine();
      this.#indentLine(column);
    }
    this.#offset = end;
  }

  /** Skips a plain scalar, up to a comment, the end of the line, a key's colon, or one of `ends`. */
  #skipPlain(ends: string): void {
    const { text } = this;
    for (; this.#offset < text.length; this.#offset++) {
      const char = text[this.#offset] ?? '';
      const next = text[this.#offset + 1];
      if (char === '\n' || char === '\r' || ends.includes(char)) return;
      if (char === ':' && (isSpace(next) || ends.includes(next ?? ''))) return;
      if (char === '#' && isSpace(text[this.#offset - 1])) return;
    }
  }

  /** Skips the lines that belong to a value because they are indented further than its key. */
  #skipIndented(): void {
    const indented = new RegExp(` {${this.#parentIndent + 1}}|[ \\t]*(?:[\\r\\n]|$)`, 'y');
    do {
      this.#skipLine();
      marker.lastIndex = indented.lastIndex = this.#offset;
    } while (this.#offset < this.text.length && !marker.test(this.text) && indented.test(this.text));
  }

  #nextLine(): number {
    restOfLine.lastIndex = this.#offset;
    return this.#offset + (restOfLine.exec(this.text)?.[0].length ?? 0);
  }

  #skipLine(): void {
    this.#offset = this.#nextLine();
    this.#lineStart = this.#offset;
    this.#line++;
  }

  #indentLine(column: number): void {
    this.#copyTo(this.#offset);
    this.#outputChunks.push(' '.repeat(column));
    this.#addedSpacesByLine.set(this.#line, column);
  }

  #replaceTabs(from: number, to: number): void {
    for (let at = from; at < to; at++) {
      if (this.text[at] !== '\t') continue;
      this.#copyTo(at);
      this.#outputChunks.push(' ');
      this.#copiedUpTo = at + 1;
    }
  }

  #copyTo(at: number): void {
    this.#outputChunks.push(this.text.slice(this.#copiedUpTo, at));
    this.#copiedUpTo = at;
  }

  #match(pattern: RegExp): boolean {
    pattern.lastIndex = this.#offset;
    const length = pattern.exec(this.text)?.[0].length ?? 0;
    this.#offset += length;
    return length > 0;
  }
}

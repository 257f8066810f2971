export interface IndentedText {
  readonly indented: string;
  /** The number of spaces added to each line, by 1-based line number. */
  readonly added: ReadonlyMap<number, number>;
}

/**
 * Indents the continuation lines of flow collections and quoted scalars past their key, and replaces the tabs around
 * them with spaces. Neither is significant there and most parsers accept both, but the library does not. Values and
 * line numbers are unchanged.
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
  readonly #added = new Map<number, number>();
  readonly #parts: string[] = [];
  #copied = 0;
  #at = 0;
  #lineStart = 0;
  #line = 1;
  /** The indentation of the sequence or mapping that contains the current entry. */
  #parent = -1;

  constructor(private readonly text: string) {}

  indent(): IndentedText {
    while (this.#at < this.text.length) this.#entry();
    return { indented: this.#parts.join('') + this.text.slice(this.#copied), added: this.#added };
  }

  /** Reads one line of a mapping or sequence, plus the continuation lines of its last value. */
  #entry(): void {
    if (this.#match(marker)) this.#parent = -1;
    for (;;) {
      const space = this.#at;
      this.#match(blank);
      const from = this.#at;
      const char = this.text[from] ?? '\n';
      if ('"\'[{'.includes(char)) {
        if (space !== this.#lineStart) this.#replaceTabs(space, from);
        if (char === '[' || char === '{') this.#brackets();
        else this.#quotes(from - this.#lineStart);
        this.#parentIfName(from);
      } else if (this.#match(indicator)) this.#parent = from - this.#lineStart;
      else if (this.#match(blockHeader)) return this.#leaveFurther();
      else if (!this.#match(property)) {
        this.#plain('');
        if (this.#at === from) return this.#leaveLine();
        if (!this.#parentIfName(from)) return this.#leaveFurther();
      }
    }
  }

  /** A scalar followed by a colon is a key. */
  #parentIfName(from: number): boolean {
    this.#match(blank);
    if (this.text[this.#at] !== ':') return false;
    this.#parent = from - this.#lineStart;
    this.#at++;
    return true;
  }

  #brackets(): void {
    const column = this.#at - this.#lineStart;
    for (let depth = 0; this.#at < this.text.length; this.#space(column)) {
      const char = this.text[this.#at] ?? '';
      if (char === '"' || char === "'") this.#quotes(column);
      else if ('[]{},:'.includes(char)) {
        this.#at++;
        if (char === '[' || char === '{') depth++;
        if ((char === ']' || char === '}') && --depth === 0) return;
      } else this.#plain(',[]{}');
    }
  }

  /** Skips whitespace, comments and line breaks inside a flow collection. */
  #space(column: number): void {
    for (;;) {
      const from = this.#at;
      this.#match(blank);
      this.#replaceTabs(from, this.#at);
      const char = this.text[this.#at] ?? '';
      const isComment = char === '#' && isSpace(this.text[this.#at - 1]);
      if (!isComment && char !== '\n' && char !== '\r') return;
      this.#leaveLine();
      this.#push(column);
    }
  }

  #quotes(column: number): void {
    const from = this.#at;
    const isClosed = this.#match(quoted);
    const end = isClosed ? this.#at : this.text.length;
    this.#at = from;
    // If the quote is unclosed, indent to the end, so that the library reports the end of the text rather than bad
    // indentation.
    while (this.#nextLine() < end || (!isClosed && this.#at < end)) {
      this.#leaveLine();
      this.#push(column);
    }
    this.#at = end;
  }

  /** Skips a plain scalar, up to a comment, the end of the line, a key's colon, or one of `ends`. */
  #plain(ends: string): void {
    const { text } = this;
    for (; this.#at < text.length; this.#at++) {
      const char = text[this.#at] ?? '';
      const next = text[this.#at + 1];
      if (char === '\n' || char === '\r' || ends.includes(char)) return;
      if (char === ':' && (isSpace(next) || ends.includes(next ?? ''))) return;
      if (char === '#' && isSpace(text[this.#at - 1])) return;
    }
  }

  /** Skips the lines that belong to a value because they are indented further than its key. */
  #leaveFurther(): void {
    const further = new RegExp(` {${this.#parent + 1}}|[ \\t]*(?:[\\r\\n]|$)`, 'y');
    do {
      this.#leaveLine();
      marker.lastIndex = further.lastIndex = this.#at;
    } while (this.#at < this.text.length && !marker.test(this.text) && further.test(this.text));
  }

  #nextLine(): number {
    restOfLine.lastIndex = this.#at;
    return this.#at + (restOfLine.exec(this.text)?.[0].length ?? 0);
  }

  #leaveLine(): void {
    this.#at = this.#nextLine();
    this.#lineStart = this.#at;
    this.#line++;
  }

  #push(column: number): void {
    this.#copyTo(this.#at);
    this.#parts.push(' '.repeat(column));
    this.#added.set(this.#line, column);
  }

  #replaceTabs(from: number, to: number): void {
    for (let at = from; at < to; at++) {
      if (this.text[at] !== '\t') continue;
      this.#copyTo(at);
      this.#parts.push(' ');
      this.#copied = at + 1;
    }
  }

  #copyTo(at: number): void {
    this.#parts.push(this.text.slice(this.#copied, at));
    this.#copied = at;
  }

  #match(pattern: RegExp): boolean {
    pattern.lastIndex = this.#at;
    const length = pattern.exec(this.text)?.[0].length ?? 0;
    this.#at += length;
    return length > 0;
  }
}

// Parses the lines of Prometheus's text format and of OpenMetrics. A sample is a line such as:
//   http_requests_total{method="GET",code="200"} 1027

export type Labels = ReadonlyMap<string, string>;

export interface Sample {
  readonly labels: Labels;
  readonly value: number;
}

const noLabels: Labels = new Map();
const namePattern = /\s*([a-zA-Z_:][\w:]*)/y;
const openingPattern = /\s*\{/y;
/** Matches `name="value"` and its comma. The last label needs no comma. The value may contain backslash escapes. */
const labelPattern = /\s*[a-zA-Z_]\w*\s*=\s*"[^"\\]*(?:\\.[^"\\]*)*"\s*(?:,|(?=\}))/y;
const closingPattern = /\s*\}/y;
/** Captures the sign, and then the number or NaN. `Inf` has no second capture. Anything after the value is ignored. */
const valuePattern = /\s*([+-]?)(?:((?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?|nan)|inf(?:inity)?)(?:\s|$)/iy;

/** Returns undefined for a comment or an empty line. */
export const metricNameOf = (line: string): string | undefined => new Scanner(line).take(namePattern)?.[1];

/**
 * Parses the samples of one page. Adjacent lines often have the same labels, so it reuses those of the previous line.
 */
export class SampleParser {
  /** `text` is the part of the line after `{`, up to and including `}`. It starts as that of an empty label set. */
  #previous: { readonly text: string; readonly labels: Labels } = { text: '}', labels: noLabels };

  /** Returns undefined if the line is not a valid sample. */
  parse(line: string): Sample | undefined {
    const scanner = new Scanner(line);
    if (!scanner.skip(namePattern)) return undefined;
    const labels = scanner.skip(openingPattern) ? this.#parseLabels(line, scanner) : noLabels;
    const value = scanner.take(valuePattern);
    if (!labels || !value) return undefined;
    const sign = value[1];
    const digits = value[2];
    const magnitude = digits === undefined ? Infinity : Number(digits);
    return { labels, value: sign === '-' ? -magnitude : magnitude };
  }

  #parseLabels(line: string, scanner: Scanner): Labels | undefined {
    const from = scanner.position;
    const previous = this.#previous;
    if (line.slice(from, from + previous.text.length) === previous.text) {
      scanner.position += previous.text.length;
      return previous.labels;
    }
    const labels = new Map<string, string>();
    for (let start = from; scanner.skip(labelPattern); start = scanner.position) {
      const name = line.slice(start, line.indexOf('=', start)).trim();
      const openingQuote = line.indexOf('"', start);
      const closingQuote = line.lastIndexOf('"', scanner.position - 1);
      labels.set(name, unescapeLabel(line.slice(openingQuote + 1, closingQuote)));
    }
    if (!scanner.skip(closingPattern)) return undefined;
    this.#previous = { text: line.slice(from, scanner.position), labels };
    return labels;
  }
}

/** Returns the value of the first of these labels that is set, or the empty string. */
export function findLabel(labels: Labels, names: readonly string[]): string {
  for (const name of names) {
    const value = labels.get(name);
    if (value) return value;
  }
  return '';
}

export function unescapeLabel(text: string): string {
  if (!text.includes('\\')) return text;
  return text.replace(/\\([\\"n])/g, (_, character: string) => (character === 'n' ? '\n' : character));
}

/** Consumes a string from left to right, with sticky patterns. */
export class Scanner {
  position = 0;

  constructor(private readonly text: string) {}

  skip(pattern: RegExp): boolean {
    pattern.lastIndex = this.position;
    if (!pattern.test(this.text)) return false;
    this.position = pattern.lastIndex;
    return true;
  }

  take(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.position;
    const match = pattern.exec(this.text);
    this.position += match?.[0].length ?? 0;
    return match;
  }
}

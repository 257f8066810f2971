// Parses the lines of Prometheus's text format and of OpenMetrics.

export type Labels = ReadonlyMap<string, string>;

export interface Sample {
  readonly labels: Labels;
  readonly value: number;
}

const namePattern = /^\s*([a-zA-Z_:][\w:]*)/;
const openingPattern = /\s*\{/y;
const labelPattern = /\s*([a-zA-Z_]\w*)\s*=\s*"([^"\\]*(?:\\.[^"\\]*)*)"\s*(?:,|(?=\}))/y;
const closingPattern = /\s*\}/y;
/** A timestamp and an exemplar may follow the value. */
const valuePattern = /\s*([+-]?)(?:((?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?|nan)|inf(?:inity)?)(?:\s|$)/iy;

/** Returns undefined for a comment or an empty line. */
export const metricNameOf = (line: string): string | undefined => namePattern.exec(line)?.[1];

/** Returns undefined if the line is not a valid sample. */
export function parseSample(line: string): Sample | undefined {
  const scanner = new Scanner(line);
  if (!scanner.take(namePattern)) return undefined;
  const labels = new Map<string, string>();
  if (scanner.take(openingPattern)) {
    for (let label = scanner.take(labelPattern); label; label = scanner.take(labelPattern))
      labels.set(label[1] ?? '', unescapeLabel(label[2] ?? ''));
    if (!scanner.take(closingPattern)) return undefined;
  }
  const value = scanner.take(valuePattern);
  if (!value) return undefined;
  const [, sign, magnitude = 'Infinity'] = value;
  return { labels, value: Number(`${sign}${magnitude}`) };
}

export function unescapeLabel(text: string): string {
  if (!text.includes('\\')) return text;
  return text.replace(/\\([\\"n])/g, (_, character: string) => (character === 'n' ? '\n' : character));
}

/** Consumes a string from left to right, with sticky patterns. */
export class Scanner {
  position = 0;

  constructor(private readonly text: string) {}

  take(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.position;
    const match = pattern.exec(this.text);
    this.position += match?.[0].length ?? 0;
    return match;
  }
}

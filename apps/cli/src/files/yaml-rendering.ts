import { type Document, isScalar, parseDocument, type Scalar, visit } from 'yaml';
import { isJsonArray, isJsonObject, jsonText, type JsonValue } from '@config-guardian/values';
import { yamlText } from '@config-guardian/values/yaml';

/** The formatting of new lines, detected from the existing file. */
export interface Style {
  readonly indent: number;
  /** Whether sequence items are indented relative to their key. */
  readonly indentSeq: boolean;
  /** Whether multi-line strings may be written as block scalars, which can absorb the lines that follow them. */
  readonly allowsBlockScalars: boolean;
}

export function detectStyle(text: string): Pick<Style, 'indent' | 'indentSeq'> {
  const step = /^( +)[^\s#-]/m.exec(text)?.[1]?.length ?? 2;
  const hasUnindentedSequences = /^( *)[^ #-][^\n]*:[ \t]*(?:#[^\n]*)?\n(?:[ \t]*(?:#[^\n]*)?\n)*\1- /m.test(text);
  return { indent: Math.min(Math.max(step, 2), 8), indentSeq: !hasUnindentedSequences };
}

export const isScalarValue = (value: JsonValue): boolean => !isJsonArray(value) && !isJsonObject(value);

const isEmpty = (value: JsonValue): boolean => !isScalarValue(value) && Object.keys(value as object).length === 0;

/**
 * Renders what follows a colon or dash at this column: ` 8080`, or a line break and a nested mapping. After a dash, a
 * mapping starts on the same line.
 */
export function renderAfterIndicator(indicator: ':' | '-', value: JsonValue, column: number, style: Style): string {
  if (isEmpty(value) || (isScalarValue(value) && !(typeof value === 'string' && value.includes('\n'))))
    return ` ${renderScalar(value, 'PLAIN', false)}`;
  const lines = renderDocument(indicator === ':' ? { k: value } : [value], style).slice(indicator === ':' ? 2 : 1);
  return lines.replace(/\n$/, '').replace(/\n(?=[^\n])/g, `\n${' '.repeat(column)}`);
}

/** Renders a whole document, ending with a line break. */
export function renderDocument(value: JsonValue, { allowsBlockScalars, ...style }: Style): string {
  const document = parseDocument(yamlText(value), { schema: 'failsafe', uniqueKeys: false });
  if (!allowsBlockScalars) quoteBlocks(document);
  return escapeLegacyLineBreaks(document.toString({ lineWidth: 0, ...style }));
}

function quoteBlocks(document: Document): void {
  visit(document, {
    Scalar: (_, node) => {
      if (node.type?.startsWith('BLOCK')) node.type = 'QUOTE_DOUBLE';
    },
  });
}

/** Renders a value in flow style on one line. */
export function renderFlow(value: JsonValue): string {
  if (isScalarValue(value) || isEmpty(value)) return renderScalar(value, 'PLAIN', true);
  const document = parseDocument(yamlText(value), { schema: 'failsafe', uniqueKeys: false });
  // Block scalars are not allowed in flow style.
  quoteBlocks(document);
  const options = { lineWidth: 0, collectionStyle: 'flow', flowCollectionPadding: false } as const;
  return escapeLegacyLineBreaks(document.toString(options)).trimEnd();
}

/**
 * Renders a scalar in the quoting style of the value that it replaces. Omits quotes only if every parser reads the same
 * string.
 */
export function renderScalar(value: JsonValue, previousType: Scalar['type'], isFlow: boolean): string {
  if (typeof value !== 'string') return isEmpty(value) ? jsonText(value) : yamlText(value).trimEnd();
  const isPlain = (previousType === 'PLAIN' || previousType === undefined) && !(isFlow && /[,[\]{}]/.test(value));
  if (isPlain && yamlText(value).replace(/\n$/, '') === value) return value;
  if (previousType === 'QUOTE_SINGLE' && /^[\x20-\x7e]*$/.test(value)) return `'${value.replaceAll("'", "''")}'`;
  return doubleQuote(value);
}

const escapeChar = (char: string): string => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;
/** Escapes the characters that only YAML 1.1 treats as line breaks. They only occur inside double quotes. */
const escapeLegacyLineBreaks = (text: string): string => text.replace(/[\u0085\u2028\u2029]/g, escapeChar);

/** Characters that are invisible, or that some parsers reject. */
const unprintable = /[\u007f-\u009f\u00ad\u200b-\u200f\u2028-\u202f\u2060\ufeff\ufffe\uffff]/g;
const doubleQuote = (text: string): string => JSON.stringify(text).replace(unprintable, escapeChar);

/** Renders a mapping key. */
export function renderKey(name: string, isFlow: boolean): string {
  const [, rendered] = /^(.*): 1\n$/.exec(yamlText({ [name]: 1 })) ?? [];
  const isPlain = rendered !== undefined && !/^[?"'|>]/.test(rendered);
  return isPlain && !(isFlow && /[,[\]{}]/.test(name)) ? rendered : doubleQuote(name);
}

/** Whether the node is a scalar with non-empty source text. */
export const hasScalarSource = (node: unknown): node is Scalar & { range: [number, number, number] } =>
  isScalar(node) && node.range != null && node.range[0] < node.range[1];

import type { Document, Scalar } from 'yaml';
import { isScalar, parseDocument, visit } from 'yaml';
import { isJsonArray, isJsonObject, jsonText } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import { yamlText } from '@config-guardian/values/yaml';

/** The formatting of new lines, detected from the existing file. */
export interface Style {
  readonly indent: number;
  /** Whether sequence items are indented relative to their key. */
  readonly indentSeq: boolean;
  /** Whether multi-line strings may be written as block scalars, which can absorb the lines that follow them. */
  readonly hasBlocks: boolean;
}

export function styleOf(text: string): Omit<Style, 'hasBlocks'> {
  const step = /^( +)[^\s#-]/m.exec(text)?.[1]?.length ?? 2;
  const isFlush = /^( *)[^ #-][^\n]*:[ \t]*(?:#[^\n]*)?\n(?:[ \t]*(?:#[^\n]*)?\n)*\1- /m.test(text);
  return { indent: Math.min(Math.max(step, 2), 8), indentSeq: !isFlush };
}

export const isSingle = (value: JsonValue): boolean => !isJsonArray(value) && !isJsonObject(value);

const isEmpty = (value: JsonValue): boolean => !isSingle(value) && Object.keys(value as object).length === 0;

/**
 * Renders what follows a colon or dash at this column: ` 8080`, or a line break and a nested mapping. After a dash, a
 * mapping starts on the same line.
 */
export function writeBehind(sign: ':' | '-', value: JsonValue, column: number, style: Style): string {
  if (isEmpty(value) || (isSingle(value) && !(typeof value === 'string' && value.includes('\n'))))
    return ` ${writeSingle(value, 'PLAIN', false)}`;
  const lines = writeWhole(sign === ':' ? { k: value } : [value], style).slice(sign === ':' ? 2 : 1);
  return lines.replace(/\n$/, '').replace(/\n(?=[^\n])/g, `\n${' '.repeat(column)}`);
}

/** Renders a whole document, ending with a line break. */
export function writeWhole(value: JsonValue, { hasBlocks, ...style }: Style): string {
  const document = parseDocument(yamlText(value), { schema: 'failsafe' });
  if (!hasBlocks) quoteBlocks(document);
  return withoutOldBreaks(document.toString({ lineWidth: 0, ...style }));
}

function quoteBlocks(document: Document): void {
  visit(document, {
    Scalar: (_, node) => {
      if (node.type?.startsWith('BLOCK')) node.type = 'QUOTE_DOUBLE';
    },
  });
}

/** Renders a value in flow style on one line. */
export function writeInBrackets(value: JsonValue): string {
  if (isSingle(value) || isEmpty(value)) return writeSingle(value, 'PLAIN', true);
  const document = parseDocument(yamlText(value), { schema: 'failsafe' });
  // Block scalars are not allowed in flow style.
  quoteBlocks(document);
  const options = { lineWidth: 0, collectionStyle: 'flow', flowCollectionPadding: false } as const;
  return withoutOldBreaks(document.toString(options)).trimEnd();
}

/**
 * Renders a scalar in the quoting style of the value that it replaces. Omits quotes only if every parser reads the same
 * string.
 */
export function writeSingle(value: JsonValue, before: Scalar['type'], isInBrackets: boolean): string {
  if (typeof value !== 'string') return isEmpty(value) ? jsonText(value) : yamlText(value).trimEnd();
  const isPlain = (before === 'PLAIN' || before === undefined) && !(isInBrackets && /[,[\]{}]/.test(value));
  if (isPlain && yamlText(value).replace(/\n$/, '') === value) return value;
  if (before === 'QUOTE_SINGLE' && /^[\x20-\x7e]*$/.test(value)) return `'${value.replaceAll("'", "''")}'`;
  return quoted(value);
}

const escaped = (char: string): string => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;
/** Escapes the extra line breaks of YAML 1.1. They only occur inside double quotes. */
const withoutOldBreaks = (text: string): string => text.replace(/[\u0085\u2028\u2029]/g, escaped);

/** Characters that are invisible, or that some parsers reject. */
const unprintable = /[\u007f-\u009f\u00ad\u200b-\u200f\u2028-\u202f\u2060\ufeff\ufffe\uffff]/g;
const quoted = (text: string): string => JSON.stringify(text).replace(unprintable, escaped);

/** Renders a mapping key. */
export function writeName(name: string, isInBrackets: boolean): string {
  const [, written] = /^(.*): 1\n$/.exec(yamlText({ [name]: 1 })) ?? [];
  const isPlain = written !== undefined && !/^[?"'|>]/.test(written);
  return isPlain && !(isInBrackets && /[,[\]{}]/.test(name)) ? written : quoted(name);
}

/** Whether the node is a scalar with non-empty source text. */
export const isWrittenScalar = (node: unknown): node is Scalar & { range: [number, number, number] } =>
  isScalar(node) && node.range != null && node.range[0] < node.range[1];

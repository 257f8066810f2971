import {
  getOwnField,
  indentJson,
  isJsonArray,
  isJsonObject,
  isSecretOrTemplate,
  type JsonObject,
  jsonText,
  type JsonValue,
  shortenPair,
  truncate,
} from '@config-guardian/values';
import { yamlText } from '@config-guardian/values/yaml';
import { toEnvVariables, writeEnv } from '../../files/env-variables';
import type { outputFormatNames } from '../../terminal/formats';
import { abortCommand } from '../../terminal/command-error';
import { formatCsv } from '../../terminal/csv';
import { formatTable } from '../../terminal/table';
import { type Lines, printMessage, terminalText } from '../../terminal/terminal-text';

export type Format = (typeof outputFormatNames)[number];

/** Maps each column heading to a function that returns an item's cell. */
export type Columns<Item> = Readonly<Record<string, (item: Item) => string | number | null>>;

/**
 * ANSI colors by diff marker: green for added, red for removed, yellow for changed, magenta for anything that needs
 * attention.
 */
const colors: Readonly<Record<string, number>> = { '+': 32, '-': 31, '~': 33, '<': 36, '!': 35 };

/** Writes data to stdout and everything else to stderr. */
export class Output {
  constructor(readonly format: Format | undefined) {}

  /** Prints data verbatim. Use `print` or `message` for human-readable text. */
  raw(text: string): void {
    if (text !== '') process.stdout.write(text.endsWith('\n') ? text : `${text}\n`);
  }

  /** Like `raw`, but does not add a missing last newline. */
  exact(text: string): void {
    if (text !== '') process.stdout.write(text);
  }

  /** Prints a human-readable result to stdout. */
  print(lines: Lines): void {
    if (lines !== '') this.raw(terminalText(lines));
  }

  /** On a terminal, escapes the C1 and bidirectional control characters that JSON allows in strings. */
  json(text: string): void {
    if (process.stdout.isTTY === true) this.print(text.trimEnd().split('\n'));
    else this.raw(text);
  }

  /** Prints a message to stderr. */
  message(lines: Lines): void {
    printMessage(lines);
  }

  /** Prints a value in the `--output` format, or as indented JSON by default. */
  value(value: JsonValue): void {
    const { format = 'json' } = this;
    if (format === 'yaml') this.raw(yamlText(value));
    else if (format === 'env') this.#printEnv(value);
    else this.json(indentJson(jsonText(value)));
  }

  /** Prints the fields that `cg run` would pass as environment variables. */
  #printEnv(value: JsonValue): void {
    const object = isJsonObject(value) ? value : {};
    const secrets = Object.keys(object).filter((name) => containsSecret(getOwnField(object, name)));
    const fields = Object.entries(object).filter(([name]) => !secrets.includes(name));
    const { texts, invalidNames } = toEnvVariables(Object.fromEntries(fields));
    // If no field is usable, pass the whole value to `writeEnv`, which rejects it and reports why.
    this.raw(writeEnv(Object.keys(texts).length === 0 ? value : texts));
    if (secrets.length > 0) this.message(`Skipped fields that are secret references: ${secrets.join(', ')}.`);
    if (invalidNames.length > 0)
      this.message(`Skipped fields that are not valid variable names: ${invalidNames.join(', ')}.`);
  }

  /** Prints the text by default, or the object if `--output` selects a data format. */
  object(object: object, text: Lines): void {
    if (this.format === undefined || this.format === 'table') this.print(text);
    else this.value(object as JsonObject);
  }

  /** Like `object`, but colors each line by its diff marker. */
  differences(object: object, diffLines: Lines): void {
    if (this.format !== undefined && this.format !== 'table') return this.value(object as JsonObject);
    // `hasColors` respects NO_COLOR and FORCE_COLOR.
    const hasColors = process.stdout.isTTY === true && process.stdout.hasColors();
    const colored = (line: string): string => `\x1b[${colors[line.charAt(0)] ?? 0}m${line}\x1b[0m`;
    const text = terminalText(diffLines);
    this.raw(hasColors ? text.replace(/^[-+~<!] .*$/gm, colored) : text);
  }

  list<Item extends object>(items: readonly Item[], columns: Columns<Item>): void {
    if (this.format === 'env') abortCommand('failed', '-o env only works for a single config: cg get KEY -o env');
    if (this.format === 'json' || this.format === 'yaml') return this.value(items as unknown as readonly JsonValue[]);
    const cells = items.map((item) => Object.values(columns).map((cell) => cell(item)));
    if (this.format === 'csv') return this.exact(formatCsv([Object.keys(columns), ...cells]));
    const rows = cells.map((row) => row.map((cell) => String(cell ?? '')));
    if (rows.length > 0) this.print(formatTable([Object.keys(columns), ...rows]));
  }
}

/** Formats a value on one line, truncated. */
export const formatShortValue = (value: JsonValue | undefined): string =>
  truncate(jsonText(value ?? null), maxLengthOf(value));

/** Formats two values for a one-line comparison, truncated around their difference. */
export const formatShortValuePair = (
  left: JsonValue | undefined,
  right: JsonValue | undefined,
  keepDifference = false,
): readonly [string, string] =>
  shortenPair(jsonText(left ?? null), jsonText(right ?? null), maxLengthOf(left), { keepDifference });

const maxLengthOf = (value: JsonValue | undefined): number => (isJsonObject(value) ? 200 : 120);

function containsSecret(value: JsonValue | undefined): boolean {
  if (isSecretOrTemplate(value)) return true;
  if (isJsonArray(value)) return value.some(containsSecret);
  return isJsonObject(value) && Object.values(value).some(containsSecret);
}

import {
  type FormatName,
  formatOfFileName,
  type JsonValue,
  placeholderNames,
  specialSpaceInName,
  textOf,
  tooLargeMessage,
} from '@config-guardian/values';
import { type EnvReference, findEnvReferences, parseEnv } from '@config-guardian/values/formats';
import type { ExpandOptions } from '../shared/expand-options';
import { abortCommand } from '../../terminal/command-error';
import { printMessage, toLines } from '../../terminal/terminal-text';
import {
  createLineFinder,
  decodeConfigFile,
  fileFormats,
  type FileValue,
  readConfigFile,
  textAdvice,
} from '../../files/file-formats';
import { FormatError } from '../../files/file-format';
import { describeInput, readInput, requireStorableSize } from '../../files/input-file';
import { findLostSyntax } from '../../files/lost-syntax';

export interface InputValue extends FileValue {
  /** Set if the file is read as text only because of its name. */
  readonly isImpliedText?: boolean;
  /** The references of a .env file that were expanded. */
  readonly expanded?: readonly EnvReference[];
  /** Returns where the value at a path is written, such as `app.toml, line 3`. Only for files of values. */
  readonly locate?: ((tokens: readonly string[]) => string) | undefined;
  /** Returns a warning if the file has comments or types that its values do not keep. */
  readonly describeLostSyntax?: () => readonly string[];
}

interface ReadOptions extends ExpandOptions {
  readonly format?: FormatName | undefined;
  /** Reads the input as text unless it has a known format, and returns it as a template. */
  readonly template?: true | undefined;
  /** Set if the file has passwords, which errors must not quote. */
  readonly secrets?: string | true | undefined;
  /** Whether the value replaces a multiline string. Called only for a file whose name implies no format. */
  readonly replacesText?: () => Promise<boolean>;
}

/** Reads a value from an argument or a file. */
export async function readValue(
  text: string | undefined,
  file: string | undefined,
  options: ReadOptions = {},
): Promise<InputValue> {
  if (file !== undefined && text !== undefined) abortCommand('failed', 'Specify either a value or a file, not both.');
  const defaultFormat = options.template ? (formatOfFileName(file ?? '') ?? 'text') : undefined;
  const format = options.format ?? defaultFormat;
  const input = file === undefined ? readArgument(text, format, options) : await readFile(file, { ...options, format });
  if (!options.template) return input;
  const $template = textOf(input.value);
  if ($template === undefined)
    abortCommand(
      'failed',
      '--template needs text, but the input was read as values. To store the whole file as a template, add --format ' +
        'text. For a single field, write {"$template": "..."}.',
    );
  return { value: { $template }, isUntyped: false };
}

function readArgument(text: string | undefined, format: FormatName | undefined, { expand }: ExpandOptions): InputValue {
  if (text === undefined) return abortCommand('failed', 'Specify a value, or a file with -f.');
  if (text === '') abortCommand('failed', 'The value is empty. For an empty string, use \'""\'.');
  if (format === undefined) return { value: parseArgument(text), isUntyped: false };
  return parseFile('the value', Buffer.from(text), format, { expand });
}

async function readFile(file: string, options: ReadOptions): Promise<InputValue> {
  const { format, replacesText } = options;
  const name = describeInput(file);
  const bytes = await readInput(file);
  const hasUnknownFormat = file !== '-' && (format ?? formatOfFileName(file)) === undefined;
  const isText = hasUnknownFormat && !holdsEncodedText(name, bytes) && (await replacesText?.());
  return parseFile(name, bytes, isText ? 'text' : format, options);
}

/** Whether the file holds a multiline text in JSON or YAML syntax, as the output of `cg get` does. */
function holdsEncodedText(name: string, bytes: Buffer): boolean {
  try {
    return textOf(readConfigFile(name, bytes).value)?.includes('\n') === true;
  } catch (error) {
    if (error instanceof FormatError) return false;
    throw error;
  }
}

function parseFile(
  name: string,
  bytes: Buffer,
  requestedFormat: FormatName | undefined,
  { secrets, expand }: ReadOptions,
): InputValue {
  const hasPasswords = secrets !== undefined;
  const atLine = (line: number | undefined): string => (line ? `${name}, line ${line}` : name);
  try {
    const { value, isUntyped, format, warnings } = readConfigFile(name, bytes, requestedFormat, expand);
    requireStorableSize(value);
    for (const { line, message } of warnings) printMessage(`Warning: ${atLine(line)}: ${message}`);
    if (format === 'text') return { value, isUntyped, isImpliedText: requestedFormat === undefined };
    const findLine = createLineFinder(format, bytes);
    const locate = (tokens: readonly string[]): string => atLine(findLine(tokens));
    const describeLostSyntax = (): readonly string[] => {
      const losses = findLostSyntax(format, decodeConfigFile(format, bytes).text).join(', and ');
      if (losses === '') return [];
      return [`Warning: ${name} is read as ${format}, so ${losses}.${hasPasswords ? '' : ` ${textAdvice}`}`];
    };
    const expanded =
      expand && format === 'env' ? findEnvReferences(parseEnv(decodeConfigFile(format, bytes).text)) : [];
    return { value, isUntyped, expanded, locate, describeLostSyntax };
  } catch (error) {
    if (!(error instanceof FormatError)) throw error;
    // The errors of .env files quote only names, but those of other parsers may quote a value.
    if (hasPasswords && error.message !== tooLargeMessage && (requestedFormat ?? formatOfFileName(name)) !== 'env')
      abortCommand(
        'differs',
        `${atLine(error.line)}: Invalid syntax. With --secrets, cg hides the details, which may quote a password.`,
      );
    const [first, ...rest] = toLines(error.lines);
    return abortCommand('differs', [`${atLine(error.line)}: ${first}`, ...rest]);
  }
}

/** A commit hash such as 72044e0 stays a string, although JSON would parse it as the number 72044. */
const commitLikeNumber = /^(?=.{7,64}$)\d+e\d+$/;

/** Shells strip quotes, so anything that is not JSON is treated as a string. */
function parseArgument(text: string): JsonValue {
  if (commitLikeNumber.test(text)) return text;
  const mustBeJson = /^\s*[{["]/.test(text);
  // 1.2.3 and 2026-01-31 match too, and become strings when parsing fails.
  const mayBeJson = /^(?:-?\d[\d.eE+-]*|true|false|null)$/.test(text);
  if (mustBeJson || mayBeJson) {
    try {
      return fileFormats.json.read(text);
    } catch (error) {
      if (!(error instanceof FormatError)) throw error;
      if (mustBeJson)
        abortCommand('differs', [
          `The value is not valid JSON: ${error.message}`,
          ...(placeholderNames(text).length > 0 ? ['To store it as a template, add --template.'] : []),
        ]);
    }
  }
  const space = specialSpaceInName(text.charAt(0) + text.slice(-1));
  if (space !== undefined)
    abortCommand(
      'failed',
      `The value starts or ends with the special space character ${space}. Use a regular space, or pass a JSON ` +
        'string to keep it: \'"..."\'',
    );
  // Most languages treat a non-empty string as true, so "False" would switch a flag on.
  if (/^(?:true|false)$/i.test(text))
    printMessage(`${text} is treated as the string "${text}". For a boolean, use ${text.toLowerCase()}.`);
  return text;
}

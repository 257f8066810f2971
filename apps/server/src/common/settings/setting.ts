import { readFileSync } from 'node:fs';
import { parseDuration } from '@config-guardian/values';
import { parseSize } from './units';

/** An environment variable: how to parse it, and how to describe it in errors and in the reference. */
export interface Setting<Value> {
  readonly name: string;
  /** The default, written as an operator would. Null means that the setting is optional and has no default. */
  readonly fallback: string | null;
  /** Describes the valid values, in error messages and in the reference. */
  readonly expected: string;
  readonly description: string;
  readonly secret?: boolean;
  /** Log and ignore an invalid value instead of failing. Used for OpenTelemetry's variables. */
  readonly isLenient?: boolean;
  /** `file` is the path in NAME_FILE, if the text came from there. */
  readonly parse: (text: string, file?: string | null) => Value | undefined;
}

/** Aborts startup with a one-line message. */
export class InvalidSettingError extends Error {
  constructor(name: string, actual: string, expected: string) {
    super(`${name}: got ${actual}; expected ${expected}`);
    this.name = 'InvalidSettingError';
  }
}

interface RawValue {
  readonly text: string | null;
  readonly file: string | null;
}

type Variables = Readonly<Record<string, string | undefined>>;

/** Returns the value of NAME, or the contents of the file at NAME_FILE without trailing newlines. */
function readRawValue(setting: Setting<unknown>, variables: Variables): RawValue {
  const { name, expected } = setting;
  const directValue = variables[name];
  const file = variables[`${name}_FILE`];
  if (directValue !== undefined && directValue !== '' && file !== undefined && file !== '') {
    throw new InvalidSettingError(`${name}_FILE`, `a value, but ${name} is also set`, 'only one of them');
  }
  if (file !== undefined && file !== '') {
    try {
      const text = new TextDecoder('utf-8', { fatal: true }).decode(readFileSync(file));
      return { text: text.replace(/[\r\n]+$/, ''), file };
    } catch (error) {
      throw new InvalidSettingError(
        `${name}_FILE`,
        `"${file}" (${(error as NodeJS.ErrnoException).code ?? 'unreadable'})`,
        `the path of a readable UTF-8 file that contains ${expected}`,
      );
    }
  }
  return { text: directValue === undefined || directValue === '' ? setting.fallback : directValue, file: null };
}

const maxEchoedLength = 200;

/** Matches base64 runs long enough to be a key, and longer than any ordinary name or path. */
const keyLike = /[A-Za-z0-9+/=]{60,}/g;

/**
 * Redacts a value for an error message: it may be a key pasted instead of a path, or a URL with a password. In an
 * invalid URL the password could end anywhere, because it may contain any of `/?#@`.
 */
function describeValue(text: string): string {
  if (text.length > maxEchoedLength) return `a string of ${text.length} characters`;
  const withoutUser = /:[^]*@/.test(text) ? text.replace(/^([a-z][a-z0-9+.-]*:\/\/)?[^]*$/i, '$1***') : text;
  const withoutQuery = text.includes('://') ? withoutUser.replace(/([?#])[^]*$/, '$1***') : withoutUser;
  return JSON.stringify(withoutQuery.replace(keyLike, '***'));
}

/** `warn` is called when a lenient setting's invalid value is ignored. */
export function readSetting<Value>(
  setting: Setting<Value>,
  variables: Variables,
  warn: (warning: string) => void,
): Value | null {
  const { text, file } = readRawValue(setting, variables);
  if (text === null) return null;
  const value = setting.parse(text, file);
  if (value !== undefined) return value;
  const error = new InvalidSettingError(
    setting.name,
    setting.secret ? 'an invalid secret value' : describeValue(text),
    setting.expected,
  );
  if (!setting.isLenient) throw error;
  warn(`${error.message}. The value is ignored.`);
  return setting.fallback === null ? null : (setting.parse(setting.fallback) ?? null);
}

export const text = (expected: string, pattern: RegExp) => ({
  expected,
  parse: (value: string) => (pattern.test(value) ? value : undefined),
});
export const integer = (min: number, max: number) => ({
  expected: `an integer from ${min} to ${max}`,
  parse: (value: string) =>
    /^\d{1,15}$/.test(value) && Number(value) >= min && Number(value) <= max ? Number(value) : undefined,
});
export const duration = (minMs: number, maxMs: number, range: string) => ({
  expected: `a duration such as 500ms, 10s, 15m, 12h or 30d, ${range}`,
  parse: (value: string) => {
    const ms = parseDuration(value);
    return ms !== undefined && ms >= minMs && ms <= maxMs ? ms : undefined;
  },
});
export const size = (min: number, max: number, range: string) => ({
  expected: `a size such as 4096, 512KiB or 1MiB, ${range}`,
  parse: (value: string) => {
    const bytes = parseSize(value);
    return bytes !== undefined && bytes >= min && bytes <= max ? bytes : undefined;
  },
});
export const trueOrFalse = {
  expected: 'true or false',
  parse: (value: string) => ({ true: true, false: false })[value],
};

/** Defines a setting that has a default, and so always has a value. */
export const required = <Value>(
  setting: Omit<Setting<Value>, 'fallback'> & { readonly fallback: string },
): Setting<Value> & { readonly fallback: string } => setting;
/** Defines a setting that has no default, and so may be null. */
export const optional = <Value>(
  setting: Omit<Setting<Value>, 'fallback'>,
): Setting<Value> & { readonly fallback: null } => ({ ...setting, fallback: null });

type ValueOf<S> = S extends Setting<infer Value> & { readonly fallback: infer Fallback }
  ? Value | (Fallback extends null ? null : never)
  : never;
export type ValuesOf<Settings> = { readonly [Name in keyof Settings]: ValueOf<Settings[Name]> };

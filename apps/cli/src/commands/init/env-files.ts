// Turns the arguments of `cg init` into parsed files. No message in this folder may quote a value.
import { basename } from 'node:path';
import type { EnvReference } from '@config-guardian/values/formats';
import { toVariables } from '../../files/env-variables';
import { toConfigVariables } from '../../processes/config-variables';
import { abortCommand } from '../../terminal/command-error';
import { readValue } from '../configs/read-value';
import type { ExpandOptions } from '../shared/expand-options';

/** The key of the config that holds the variables. */
export const configKey = 'env';

export interface FileArgument {
  readonly path: string;
  /** Undefined for the single file of a project without environments. */
  readonly environment: string | undefined;
}

export interface EnvFile extends FileArgument {
  readonly variables: Readonly<Record<string, string>>;
  readonly expanded: readonly EnvReference[];
  /** Returns where a variable is defined, such as `staging.env, line 3`. */
  readonly locate: (name: string) => string;
}

/** The names of the project and its environments become parts of file names and of `.gitignore`. */
export function requirePortableName(name: string, noun: 'project' | 'environment'): void {
  if (/^[A-Za-z\d][\w.-]{0,99}$/.test(name)) return;
  abortCommand(
    'failed',
    `"${name}" cannot name the ${noun}. Use up to 100 letters, digits, ".", "_" and "-", and start with a letter or digit.`,
  );
}

function parseFileArgument(argument: string): FileArgument {
  const [, environment, path] = /^([^=/\\]+)=(.+)$/.exec(argument) ?? [];
  if (path !== undefined) return { path, environment };
  const fileName = basename(argument);
  if (fileName === '.env') return { path: argument, environment: undefined };
  const match = /^\.env\.(.+)$/.exec(fileName) ?? /^\.?(.+)\.env$/.exec(fileName);
  if (/^(?:example|sample|template|dist)$/.test(match?.[1] ?? ''))
    abortCommand(
      'failed',
      `${argument} looks like a template. Leave it out, or specify its environment, as in development=${argument}`,
    );
  if (match) return { path: argument, environment: match[1] };
  return abortCommand(
    'failed',
    `${argument} is not named ENV.env or .env.ENV. Specify its environment, as in production=${argument}`,
  );
}

export function parseFileArguments(args: readonly string[]): readonly FileArgument[] {
  const files = args.map(parseFileArgument);
  for (const file of files) {
    const { path, environment } = file;
    if (environment !== undefined) requirePortableName(environment, 'environment');
    else if (files.length > 1)
      abortCommand(
        'failed',
        `${path} names no environment, and files are not merged: each must have all variables of its environment. ` +
          `Leave it out, or specify its environment, as in development=${path}`,
      );
    // Many file systems ignore case, so the two would share a key file.
    const first = files.find((other) => other.environment?.toLowerCase() === environment?.toLowerCase());
    if (first !== file)
      abortCommand('failed', `${first?.path} and ${path} are both for ${environment}. Specify one file for it.`);
  }
  return files;
}

export async function readEnvFile(argument: FileArgument, { expand }: ExpandOptions): Promise<EnvFile> {
  const input = await readValue(undefined, argument.path, { format: 'env', expand, secrets: true });
  const locate = (name: string): string => input.locate?.([name]) ?? argument.path;
  const variables = toVariables(input.value);
  const { tooLong, fieldsWithNul } = toConfigVariables([{ key: configKey, content: variables }]);
  const name = [...tooLong, ...fieldsWithNul][0]?.slice(`${configKey}#/`.length);
  if (name !== undefined)
    abortCommand('differs', `${locate(name)}: ${name} cannot be a variable. It is too long, or has a NUL character.`);
  return { ...argument, variables, expanded: input.expanded ?? [], locate };
}

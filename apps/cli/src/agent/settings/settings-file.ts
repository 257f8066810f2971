import { isJsonArray, isJsonObject, type JsonObject, type JsonValue } from '@config-guardian/values';
import { abortCommand } from '../../terminal/command-error';
import { FormatError } from '../../files/file-format';
import { decodeFile } from '../../files/file-text';
import { readConfigBytes } from '../../files/input-file';
import { systemErrorReason } from '../../files/system-error';
import { yamlFile } from '../../files/yaml-file';
import { agentOptions, type OptionName } from './agent-options';
import { type RawOption, type RawOptions, rejectOption } from './raw-option';

const projectOptions: readonly OptionName[] = ['url', 'apiKeyFile', 'keys', 'optionalKeys', 'fallback'];

/** Reads the options in the config file. The entries of `projects` are flattened to `projects/0/url` and so on. */
export function readOptionsFile(path: string): RawOptions {
  const { text, value } = readSettings(path);
  const findLine = yamlFile.indexLines(text);
  const describeSource = (tokens: readonly string[]): string => `${path}:${findLine(tokens)}: ${tokens.at(-1)}`;
  const options: Record<string, RawOption> = {};
  const collect = (fields: JsonObject, names: readonly string[], parentPath: readonly string[]): void => {
    for (const [name, field] of Object.entries(fields)) {
      const tokens = [...parentPath, name];
      if (!names.includes(name))
        abortCommand(
          'failed',
          `${path}:${findLine(tokens)}: unknown option ${name}. Valid options: ${names.join(', ')}.`,
        );
      options[tokens.join('/')] = { value: field, source: describeSource(tokens) };
    }
  };
  collect(value, [...Object.keys(agentOptions), 'projects', 'consulKeys'], []);
  const { consulKeys } = options;
  for (const [n, entry] of (isJsonArray(consulKeys?.value) ? consulKeys.value : []).entries())
    options[`consulKeys/${n}`] = {
      value: entry,
      source: `${path}:${findLine(['consulKeys', String(n)])}: consulKeys`,
    };
  const { projects } = options;
  if (!projects) return options;
  if (!Array.isArray(projects.value) || projects.value.length === 0)
    rejectOption(projects, 'a list of projects, each with an apiKeyFile');
  for (const [n, project] of (projects.value as readonly JsonValue[]).entries()) {
    if (!isJsonObject(project))
      rejectOption({ ...projects, value: project }, `a list of projects, each with ${projectOptions.join(', ')}`);
    collect(project, projectOptions, ['projects', String(n)]);
  }
  return options;
}

function readSettings(path: string): { readonly text: string; readonly value: JsonObject } {
  let text: string;
  try {
    text = decodeFile(readConfigBytes(path)).text;
  } catch (error) {
    return abortCommand('failed', `Cannot read ${path}: ${systemErrorReason(error as Error)}.`);
  }
  try {
    const value = yamlFile.read(text);
    if (isJsonObject(value)) return { text, value };
  } catch (error) {
    if (!(error instanceof FormatError)) throw error;
    abortCommand('failed', `${path}${error.line === undefined ? '' : `:${error.line}`}: ${error.message}`);
  }
  return abortCommand('failed', `${path} must contain a mapping of options, such as "app: checkout".`);
}

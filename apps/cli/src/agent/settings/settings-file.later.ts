import { readFileSync } from 'node:fs';
import { isJsonObject } from '@config-guardian/values';
import type { JsonObject, JsonValue } from '@config-guardian/values';
import { stop } from '../../command-line/stopped';
import { Mistake } from '../../files/file-format';
import { reasonOf } from '../../files/system-error';
import { yamlFile } from '../../files/yaml-file';
import type { OptionName } from './agent-options';
import { agentOptions } from './agent-options';
import type { GivenOption, GivenOptions } from './given';
import { refuse } from './given';

const ofProject: readonly OptionName[] = ['url', 'apiKeyFile', 'keys'];

/** Reads the options in the config file. The entries of `projects` are flattened to `projects/0/url` and so on. */
export function membersOf(path: string): GivenOptions {
  const { text, value } = readSettings(path);
  const place = (tokens: readonly string[]): string => `${path}:${yamlFile.lineOf(text, tokens)}: ${tokens.at(-1)}`;
  const given: Record<string, GivenOption> = {};
  const collect = (members: JsonObject, names: readonly string[], above: readonly string[]): void => {
    for (const [name, member] of Object.entries(members)) {
      const tokens = [...above, name];
      if (!names.includes(name))
        stop(
          'failed',
          `${path}:${yamlFile.lineOf(text, tokens)}: unknown option ${name}. Valid options: ${names.join(', ')}.`,
        );
      given[tokens.join('/')] = { value: member, place: place(tokens) };
    }
  };
  collect(value, [...Object.keys(agentOptions), 'projects'], []);
  const { projects } = given;
  if (!projects) return given;
  if (!Array.isArray(projects.value) || projects.value.length === 0)
    refuse(projects, 'a list of projects, each with an apiKeyFile');
  for (const [n, project] of (projects.value as readonly JsonValue[]).entries()) {
    if (!isJsonObject(project))
      refuse({ ...projects, value: project }, `a list of projects, each with ${ofProject.join(', ')}`);
    collect(project, ofProject, ['projects', String(n)]);
  }
  return given;
}

function readSettings(path: string): { readonly text: string; readonly value: JsonObject } {
  let text: string;
  try {
    text = readFileSync(path, 'utf8').replace(/^\ufeff/, '');
  } catch (error) {
    return stop('failed', `Cannot read ${path}: ${reasonOf(error as Error)}.`);
  }
  try {
    const value = yamlFile.read(text);
    if (isJsonObject(value)) return { text, value };
  } catch (error) {
    if (!(error instanceof Mistake)) throw error;
    stop('failed', `${path}${error.line === undefined ? '' : `:${error.line}`}: ${error.message}`);
  }
  return stop('failed', `${path} must contain a mapping of options, such as "app: checkout".`);
}

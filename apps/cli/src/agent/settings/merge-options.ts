import { type AgentOption, agentOptions, fileOption } from './agent-options';
import type { RawOption, RawOptions } from './raw-option';
import { readOptionsFile } from './settings-file';

export type Flags = Readonly<Record<string, string | boolean | readonly string[] | undefined>>;

export const flagOf = ({ flag }: Pick<AgentOption, 'flag'>): string => flag.replace(/ .*/, '');

/** Merges the options. Precedence: flags, then environment variables, then the config file. */
export function mergeOptions(flags: Flags, variables: NodeJS.ProcessEnv): RawOptions {
  const file = flags['config'] ?? (variables[fileOption.variable] || undefined);
  const merged: Record<string, RawOption> = typeof file === 'string' ? { ...readOptionsFile(file) } : {};
  for (const [name, option] of Object.entries<AgentOption>(agentOptions)) {
    const text = variables[option.variable];
    if (text) merged[name] = { value: text, source: option.variable };
    const flag = flags[name];
    if (flag !== undefined) merged[name] = { value: flag, source: flagOf(option) };
  }
  return merged;
}

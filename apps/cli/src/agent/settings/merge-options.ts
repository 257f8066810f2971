import type { AgentOption } from './agent-options';
import { agentOptions, fileOption } from './agent-options';
import type { RawOption, RawOptions } from './raw-option';

export type Flags = Readonly<Record<string, string | boolean | readonly string[] | undefined>>;

export const flagOf = ({ flag }: Pick<AgentOption, 'flag'>): string => flag.replace(/ .*/, '');

/** Merges the options. Precedence: flags, then environment variables, then the config file. */
export async function mergeOptions(flags: Flags, variables: NodeJS.ProcessEnv): Promise<RawOptions> {
  const file = flags['config'] ?? (variables[fileOption.variable] || undefined);
  const merged: Record<string, RawOption> =
    typeof file === 'string' ? { ...(await import('./settings-file.later.js')).readOptionsFile(file) } : {};
  for (const [name, option] of Object.entries<AgentOption>(agentOptions)) {
    const text = variables[option.variable];
    if (text) merged[name] = { value: text, source: option.variable };
    const flag = flags[name];
    if (flag !== undefined) merged[name] = { value: flag, source: flagOf(option) };
  }
  return merged;
}

import type { AgentOption } from './agent-options';
import { agentOptions, fileOption } from './agent-options';
import type { GivenOption, GivenOptions } from './given';

export type Flags = Readonly<Record<string, string | boolean | readonly string[] | undefined>>;

export const flagOf = ({ flag }: Pick<AgentOption, 'flag'>): string => flag.replace(/ .*/, '');

/** Merges the options. Precedence: flags, then environment variables, then the config file. */
export async function givenOptions(flags: Flags, variables: NodeJS.ProcessEnv): Promise<GivenOptions> {
  const file = flags['config'] ?? (variables[fileOption.variable] || undefined);
  const given: Record<string, GivenOption> =
    typeof file === 'string' ? { ...(await import('./settings-file.later.js')).membersOf(file) } : {};
  for (const [name, option] of Object.entries<AgentOption>(agentOptions)) {
    const text = variables[option.variable];
    if (text) given[name] = { value: text, place: option.variable };
    const flag = flags[name];
    if (flag !== undefined) given[name] = { value: flag, place: flagOf(option) };
  }
  return given;
}

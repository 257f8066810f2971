import type { Validation } from '../file-sync';
import type { AgentSettings } from '../settings/agent-settings';
import { CommandAction } from './command-action';

/** Runs the commands of `--validate` in order, up to the first that fails. Returns undefined if there are none. */
export function createValidation(
  { validateCommands, reloadTimeoutMs }: Pick<AgentSettings, 'validateCommands' | 'reloadTimeoutMs'>,
  signal: AbortSignal,
): Validation | undefined {
  if (validateCommands.length === 0) return undefined;
  const actions = validateCommands.map(
    (command) => new CommandAction(command, reloadTimeoutMs, { shutdownGraceMs: 0 }),
  );
  return async () => {
    for (const action of actions) await action.run(performance.now(), signal);
  };
}

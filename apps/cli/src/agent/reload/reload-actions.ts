import type { HealthCheck } from '../health-check';
import type { Service } from '../service';
import type { AgentSettings } from '../settings/agent-settings';
import { CommandAction } from './command-action';
import type { ReloadAction } from './reload-scheduler';
import { SignalAction } from './signal-action';

interface Parts {
  readonly service: Service | undefined;
  readonly health: HealthCheck | undefined;
  /** Whether the service has finished starting. Until then, a failed `--reload` says nothing about the values. */
  isServiceUp(): boolean;
  /** Called for a failure that counts against the latest values. */
  onFailure(message: string): void;
}

/** Returns the actions of `--signal`, `--reload` and `--restart`, in the order in which they run. */
export function createReloadActions(settings: AgentSettings, parts: Parts): readonly ReloadAction[] {
  const { signals, reloadCommands, reloadTimeoutMs, restart } = settings;
  const { service } = parts;
  const isNeeded = (changedAt: number): boolean => !service?.hasStartedSince(changedAt);
  const restarts = [
    ...reloadCommands.map((command) => new CommandAction(command, reloadTimeoutMs, { isNeeded })),
    ...(restart && service ? [service] : []),
  ];
  return [...signals.map((target) => new SignalAction(target)), ...restarts.map((action) => supervise(action, parts))];
}

/** Wraps an action that may restart the service. */
function supervise(action: ReloadAction, parts: Parts): ReloadAction {
  const { service, health } = parts;
  return {
    run: async (...args) => {
      const blamesValues = action === service || parts.isServiceUp();
      try {
        const run = (): Promise<string> => action.run(...args);
        if (!health) return await run();
        return await (action === service ? health.duringRestart(run) : health.duringReload(run));
      } catch (error) {
        if (blamesValues) parts.onFailure((error as Error).message);
        throw error;
      }
    },
  };
}

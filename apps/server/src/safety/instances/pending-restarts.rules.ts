// Decides which instances wait for a restart, for the list of a project's instances. A process reports the configs that
// it read only at startup, and whose value has changed since. An instance can have several processes, such as web
// workers and a cron job.
import { groupBy } from '../../common/group-by';
import { instanceKeyOf, type SeenInstance } from './instance';
import type { PendingRestartDto } from './instances.dto';

export interface ReportingProcess {
  /** The pending configs: the process read them only at startup, and their values have changed since. */
  readonly unreadKeys?: readonly string[] | undefined;
  /** Whether it has served a request or run a job. */
  readonly doesWork: boolean;
  /** False if it may be a cron job. */
  readonly isService: boolean;
  /** True for an agent that restarts the instance's service, and so knows which values the service runs with. */
  readonly takesTurns?: boolean | undefined;
  /** The configs that the process receives. Undefined if it receives all, or if that is not known. */
  readonly watched?: { has(key: string): boolean } | undefined;
}

/** A process in the list of instances. `presence` is the state of its connection: `lost` means that it broke off. */
export type FollowingProcess = ReportingProcess & Pick<SeenInstance, 'app' | 'instance' | 'presence'>;

type InstanceName = Pick<SeenInstance, 'app' | 'instance'>;

interface Instance extends InstanceName {
  readonly processes: readonly FollowingProcess[];
  readonly pendingKeys: ReadonlySet<string>;
}

export interface PendingRestarts {
  /** One entry for each app and config, with the number of instances that wait for a restart. */
  readonly restarts: readonly PendingRestartDto[];
  /** Returns the pending configs of an instance, or undefined if it has none. */
  readonly pendingKeysIn: (name: InstanceName) => readonly string[] | undefined;
}

const maxListedInstances = 10;

const watches = ({ watched }: ReportingProcess, key: string): boolean => watched?.has(key) ?? true;

export function findPendingRestarts(all: readonly FollowingProcess[]): PendingRestarts {
  const running = all.filter(({ presence }) => presence !== 'lost');
  const instances = new Map<string, Instance>();
  for (const [instanceKey, processes] of groupBy(running, instanceKeyOf)) {
    const [{ app, instance }] = processes;
    instances.set(instanceKey, { app, instance, processes, pendingKeys: new Set(pendingKeysOf(processes)) });
  }
  return {
    restarts: [...groupBy(instances.values(), ({ app }) => app)].flatMap(([app, ofApp]) => summarizeApp(app, ofApp)),
    pendingKeysIn: (name) => {
      const keys = [...(instances.get(instanceKeyOf(name))?.pendingKeys ?? [])];
      return keys.length > 0 ? keys : undefined;
    },
  };
}

/** Takes the processes of one instance, and returns the configs for which the instance as a whole needs a restart. */
export function pendingKeysOf(processes: readonly ReportingProcess[]): readonly string[] {
  const reports = processes.map((process) => ({ ...process, pending: new Set(process.unreadKeys) }));
  const isPending = (key: string): boolean => {
    const watchers = reports.filter((process) => process.pending.has(key) || watches(process, key));
    // One pending process is enough if it does the instance's work, or is the agent that restarts the service.
    const serving = watchers.filter(({ doesWork, takesTurns }) => doesWork || takesTurns);
    if (serving.some(({ pending }) => pending.has(key))) return true;
    // Otherwise, the config must be pending in all services. A cron job may have the new value while the service does
    // not, so it decides only if the instance has no service.
    const services = watchers.filter(({ isService }) => isService);
    const deciding = services.length > 0 ? services : watchers;
    return deciding.every(({ pending }) => pending.has(key));
  };
  const reportedKeys = new Set(processes.flatMap(({ unreadKeys = [] }) => unreadKeys));
  return [...reportedKeys].filter(isPending).sort();
}

function summarizeApp(app: string, instances: readonly Instance[]): readonly PendingRestartDto[] {
  const keys = new Set(instances.flatMap(({ pendingKeys }) => [...pendingKeys]));
  return [...keys].sort().map((key) => {
    const watchers = instances.filter(
      ({ processes, pendingKeys }) => pendingKeys.has(key) || processes.some((process) => watches(process, key)),
    );
    const pending = watchers.filter(({ pendingKeys }) => pendingKeys.has(key));
    const names = pending.slice(0, maxListedInstances).map(({ instance }) => instance);
    return { key, app, pendingCount: pending.length, instanceCount: watchers.length, instances: names };
  });
}

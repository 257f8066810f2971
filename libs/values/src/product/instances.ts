import { formatCount } from '../text/plurals';

/** An item of the API's list of instances, which has one for each process. */
interface Process extends App {
  readonly instance: string;
}

interface App {
  readonly app: string;
  /** The name of its project, if it reads a linked copy of a shared config. */
  readonly consumer?: string | undefined;
}

/** Names an app as the server's sentences do, such as `checkout/production:web` for the app of a consumer. */
export const formatApp = ({ app, consumer }: App): string => (consumer === undefined ? app : `${consumer}:${app}`);

/** Processes that share an app and an instance name, such as the workers of one host, are one instance. */
export function groupByInstance<Item extends Process>(
  processes: readonly Item[],
): readonly (readonly [Item, ...Item[]])[] {
  const groups = new Map<string, [Item, ...Item[]]>();
  for (const item of processes) {
    const id = JSON.stringify([formatApp(item), item.instance]);
    const group = groups.get(id);
    if (group) group.push(item);
    else groups.set(id, [item]);
  }
  return [...groups.values()];
}

export const countInstances = (processes: readonly Process[]): number => groupByInstance(processes).length;

interface PendingRestart extends App {
  readonly pendingCount: number;
  readonly instanceCount: number;
}

/** Takes the pending restarts of one project. An app that waits for several configs counts once, with its largest entry. */
export function describePendingRestarts(restarts: readonly PendingRestart[]): string {
  const smallestFirst = [...restarts].sort((a, b) => a.pendingCount - b.pendingCount);
  const apps = [...new Map(smallestFirst.map((restart) => [formatApp(restart), restart])).values()];
  const pendingCount = apps.reduce((sum, app) => sum + app.pendingCount, 0);
  const instanceCount = apps.reduce((sum, app) => sum + app.instanceCount, 0);
  return `Waiting for a restart on ${pendingCount} of ${formatCount(instanceCount, 'instance')}`;
}

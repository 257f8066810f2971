import { PermittedConfigs } from '../../access/projects/api-key-grant';
import { identityKeyOf, type InstanceIdentity, type SeenInstance } from './instance';
import type { LimitedWatchers } from './instance-registry';

/** A running process that gets the changes of a project. */
export interface Receiver extends InstanceIdentity {
  /** The keys that it names, or else the patterns of its API key. Undefined if it gets the whole project. */
  readonly watched: PermittedConfigs | undefined;
}

/** The running processes of one project, as far as the nodes know them. */
export interface Audience {
  readonly receivers: readonly Receiver[];
  /** The nodes whose processes may be missing from `receivers`. */
  readonly unknownNodes: readonly string[];
}

/** Returns the configs of each process that watches only some, by its identity key. */
export function indexWatchedConfigs(limited: readonly LimitedWatchers[]): ReadonlyMap<string, PermittedConfigs> {
  const watchedBy = new Map<string, PermittedConfigs>();
  for (const { patterns, identityKeys } of limited) {
    const watched = new PermittedConfigs(patterns);
    for (const identityKey of identityKeys) watchedBy.set(identityKey, watched);
  }
  return watchedBy;
}

/** Omits the processes that are lost, or whose API key is no longer valid. */
export function findReceivers(
  processes: readonly SeenInstance[],
  limited: readonly LimitedWatchers[],
): readonly Receiver[] {
  const watchedBy = indexWatchedConfigs(limited);
  return processes
    .filter(({ presence }) => presence === 'streaming' || presence === 'polling')
    .map((process) => {
      const { app, instance, client } = process;
      return { app, instance, client, watched: watchedBy.get(identityKeyOf(process)) };
    });
}

// Finds the consumers of shared configs, and names their apps. The owner is the project that shares a config. A
// consumer is a project that links it, and so has a read-only copy under the same key.
//
// The owner sees its own apps and those of all consumers in one list. To keep them apart, a consumer's app gets a
// qualified name: the app `web` of the consumer `checkout/production` is `checkout/production:web`.
import { groupBy } from '../../common/group-by';
import { copiesFrom, copiesOf, describeProject } from '../../content/configs/copies/copy.rules';
import { secretSources } from '../../content/secret-values/secrets.table';
import type { StateView } from '../../storage/consensus/state/state';

export interface Consumer {
  readonly projectId: string;
  /** A name such as `checkout/production`, made unique among the owner's consumers. It never contains a colon. */
  readonly name: string;
  /** The owner's configs that it links. */
  readonly keys: readonly string[];
}

/** A qualified name split into its parts, as the API returns it. An app of the owner has only `app`. */
export interface LocatedApp {
  readonly app: string;
  /** The consumer's ID. */
  readonly projectId?: string;
  /** The consumer's `name`. */
  readonly consumer?: string;
}

const separator = ':';

/** Returns the projects that link one of these configs of the owner, or by default any of its configs. */
export function findConsumers(state: StateView, ownerId: string, keys?: readonly string[]): readonly Consumer[] {
  const copies = keys
    ? keys.flatMap((key) => copiesOf(state, { projectId: ownerId, key }))
    : copiesFrom(state, ownerId);
  const consumers: Consumer[] = [];
  const takenNames = new Set<string>();
  for (const [projectId, linkedCopies] of groupBy(copies, (copy) => copy.projectId)) {
    const label = describeProject(state, projectId).replaceAll(separator, ' ');
    const name = takenNames.has(label) ? `${label} (${projectId})` : label;
    takenNames.add(name);
    consumers.push({ projectId, name, keys: linkedCopies.map(({ key }) => key) });
  }
  return consumers;
}

/** Returns the projects that link configs of these owners, or once did. Some of them may be deleted. */
export function findPastConsumerIds(state: StateView, ownerIds: ReadonlySet<string>): readonly string[] {
  // `secretSources` has a row for each owner from which a project has ever linked a config. The row outlives the link,
  // because running services can still hold the owner's secrets.
  const links = [...state.withDeleted(secretSources).all()];
  const linksToOwners = links.filter(({ sourceProjectId }) => ownerIds.has(sourceProjectId));
  return [...new Set(linksToOwners.map(({ projectId }) => projectId))];
}

/** Returns the qualified name of a consumer's app. For an app of the owner, `consumerName` is undefined. */
export const qualifyApp = (consumerName: string | undefined, app: string): string =>
  consumerName === undefined ? app : consumerName + separator + app;

/**
 * Takes the qualified name of an app, or of an instance, such as `checkout/production:web/pod-1`. Returns the consumer
 * that its prefix names, or undefined if it is the owner's or the consumer is unknown.
 */
export function findConsumerOf(consumers: readonly Consumer[], qualifiedName: string): Consumer | undefined {
  const end = qualifiedName.indexOf(separator);
  if (end < 0) return undefined;
  const prefix = qualifiedName.slice(0, end);
  return consumers.find(({ name }) => name === prefix);
}

/** Reverses `qualifyApp`. */
export function locateApp(consumers: readonly Consumer[], qualifiedApp: string): LocatedApp {
  const consumer = findConsumerOf(consumers, qualifiedApp);
  if (!consumer) return { app: qualifiedApp };
  const { projectId, name } = consumer;
  return { app: qualifiedApp.slice(name.length + separator.length), projectId, consumer: name };
}

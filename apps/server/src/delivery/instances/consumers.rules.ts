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
  /** The project's display name, made unique among the owner's consumers. It never contains the separator. */
  readonly name: string;
  /** The owner's configs that it links. */
  readonly keys: readonly string[];
}

/** A qualified name split into its parts, as the API returns it. An app of the owner has only `app`. */
export interface LocatedApp {
  readonly app: string;
  readonly projectId?: string;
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
  // A consumer gets a `secretSources` row with its first link to an owner, and keeps it after unlinking.
  const links = [...state.withDeleted(secretSources).all()];
  const linksToOwners = links.filter(({ sourceProjectId }) => ownerIds.has(sourceProjectId));
  return [...new Set(linksToOwners.map(({ projectId }) => projectId))];
}

/** Returns the qualified name of a consumer's app. For an app of the owner, `consumerName` is undefined. */
export const qualifyApp = (consumerName: string | undefined, app: string): string =>
  consumerName === undefined ? app : consumerName + separator + app;

/** Returns the consumer that the prefix of a qualified name refers to, as in `checkout/production:web/pod-1`. */
export function findConsumerOf(consumers: readonly Consumer[], text: string): Consumer | undefined {
  const end = text.indexOf(separator);
  if (end < 0) return undefined;
  const prefix = text.slice(0, end);
  return consumers.find(({ name }) => name === prefix);
}

/** Reverses `qualifyApp`. */
export function locateApp(consumers: readonly Consumer[], qualifiedApp: string): LocatedApp {
  const consumer = findConsumerOf(consumers, qualifiedApp);
  if (!consumer) return { app: qualifiedApp };
  const { projectId, name } = consumer;
  return { app: qualifiedApp.slice(name.length + separator.length), projectId, consumer: name };
}

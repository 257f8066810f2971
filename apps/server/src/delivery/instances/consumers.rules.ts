// A consumer is a project that links another project's configs. The owner sees the apps of all its consumers side by
// side, so an app of a consumer gets a qualified name, such as `checkout/production:web`.
import { groupBy } from '../../common/group-by';
import { copiesFrom, copiesOf, describeProject } from '../../content/configs/copies/copy.rules';
import { secretSources } from '../../content/secret-values/secrets.table';
import type { StateView } from '../../storage/consensus/state/state';

export interface Consumer {
  readonly projectId: string;
  /** Unique among the consumers of one list, and without a colon. */
  readonly name: string;
  /** The owner's configs that it links. */
  readonly keys: readonly string[];
}

/** An app as the API returns it. `consumer` is set unless the app belongs to the owner. */
export interface LocatedApp {
  readonly app: string;
  readonly projectId?: string;
  readonly consumer?: string;
}

const separator = ':';

/** Returns the projects that link one of these configs of the owner, or by default any of its configs. */
export function findConsumers(state: StateView, ownerId: string, keys?: readonly string[]): readonly Consumer[] {
  const copies = keys?.flatMap((key) => copiesOf(state, { projectId: ownerId, key })) ?? copiesFrom(state, ownerId);
  const consumers: Consumer[] = [];
  const takenNames = new Set<string>();
  for (const [projectId, own] of groupBy(copies, (copy) => copy.projectId)) {
    const label = describeProject(state, projectId).replaceAll(separator, ' ');
    const name = takenNames.has(label) ? `${label} (${projectId})` : label;
    takenNames.add(name);
    consumers.push({ projectId, name, keys: own.map(({ key }) => key) });
  }
  return consumers;
}

/** Returns the projects that link configs of these owners, or once did. Some of them may be deleted. */
export function findPastConsumerIds(state: StateView, ownerIds: ReadonlySet<string>): readonly string[] {
  const rows = [...state.withDeleted(secretSources).all()].filter(({ sourceProjectId }) =>
    ownerIds.has(sourceProjectId),
  );
  return [...new Set(rows.map(({ projectId }) => projectId))];
}

/** The apps of the owner, which is no consumer, keep their names. */
export const qualifyApp = (consumerName: string | undefined, app: string): string =>
  consumerName === undefined ? app : consumerName + separator + app;

/** Finds the consumer whose app is named at the start of the text. */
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

// Keeps a rollout of shared configs correct when a project stops using them in the middle of it.
//
// The project that shares a config is its owner. A consumer is another project that links the config, and so has a
// read-only copy of it. The owner's rollout also runs in the apps of its consumers.
//
// At its start, the rollout stores each consumer with its name and linked keys. The name prefixes the consumer's apps,
// as in `checkout:web`, and is stored so that renaming the project does not rename apps during the rollout. A consumer
// has lost a link if one of its stored keys is no longer a copy, because it was unlinked or the project was deleted.
import { findCopy } from '../../../content/configs/copies/copy.rules';
import type { Rollout } from '../../../content/pending-changes/rollout.entity';
import type { StateView } from '../../../storage/consensus/state/state';
import { type Consumer, findConsumerOf } from '../../instances/consumers.rules';
import { appsOf } from './progress.rules';

export const consumersOf = ({ consumers }: Pick<Rollout, 'consumers'>): readonly Consumer[] =>
  consumers ? (JSON.parse(consumers) as Consumer[]) : [];

/** Returns those of the consumer's stored keys that are still copies of the owner's configs. */
const linkedKeysOf = (state: StateView, ownerId: string, { projectId, keys }: Consumer): readonly string[] =>
  keys.filter((key) => findCopy(state, { projectId, key })?.sourceProjectId === ownerId);

export const hasAllLinks = (state: StateView, ownerId: string, consumer: Consumer): boolean =>
  linkedKeysOf(state, ownerId, consumer).length === consumer.keys.length;

export const hasLostLinks = (state: StateView, rollout: Rollout): boolean =>
  consumersOf(rollout).some((consumer) => !hasAllLinks(state, rollout.projectId, consumer));

/**
 * Returns the rollout without the lost links, and without the apps of each consumer that has lost one. Their instances
 * are no longer offered the unlinked config, so they stop reporting, and would otherwise count as crashed. If the
 * consumer has other links, the rollout later finds its apps again, and treats them as new.
 */
export function withoutLostLinks<Row extends Rollout>(state: StateView, rollout: Row): Row {
  const ownerId = rollout.projectId;
  const storedConsumers = consumersOf(rollout);
  const consumersWithLostLinks = storedConsumers.filter((consumer) => !hasAllLinks(state, ownerId, consumer));
  if (consumersWithLostLinks.length === 0) return rollout;

  const remainingConsumers = storedConsumers
    .map((consumer) => ({ ...consumer, keys: linkedKeysOf(state, ownerId, consumer) }))
    .filter(({ keys }) => keys.length > 0);
  const hasLostLink = (appName: string): boolean => findConsumerOf(consumersWithLostLinks, appName) !== undefined;
  const remainingApps = appsOf(rollout).filter(({ app }) => !hasLostLink(app));
  // The row stores both lists as JSON.
  return { ...rollout, consumers: JSON.stringify(remainingConsumers), apps: JSON.stringify(remainingApps) };
}

// A rollout of shared configs also runs in the projects that link them. It stores these consumers at its start, with the
// names that qualify their apps, so that renaming a project does not turn its holders into strangers.
import { findCopy } from '../../../content/configs/copies/copy.rules';
import type { Rollout } from '../../../content/write-gate/tables/rollout.entity';
import type { StateView } from '../../../storage/consensus/state/state';
import { findConsumerOf } from '../../instances/consumers.rules';
import type { Consumer } from '../../instances/consumers.rules';
import { appsOf } from './progress.rules';

export const consumersOf = ({ consumers }: Pick<Rollout, 'consumers'>): readonly Consumer[] =>
  consumers ? (JSON.parse(consumers) as Consumer[]) : [];

/** The copies of a deleted project are not found either. */
const linkedKeysOf = (state: StateView, ownerId: string, { projectId, keys }: Consumer): readonly string[] =>
  keys.filter((key) => findCopy(state, { projectId, key })?.sourceProjectId === ownerId);

export const hasAllLinks = (state: StateView, ownerId: string, consumer: Consumer): boolean =>
  linkedKeysOf(state, ownerId, consumer).length === consumer.keys.length;

export const hasLostLinks = (state: StateView, rollout: Rollout): boolean =>
  consumersOf(rollout).some((consumer) => !hasAllLinks(state, rollout.projectId, consumer));

/**
 * Drops the apps of each consumer that has lost a link, whose holders would otherwise count as crashed. If it has other
 * links, its apps join again as new ones.
 */
export function withoutLostLinks<Row extends Rollout>(state: StateView, rollout: Row): Row {
  const stored = consumersOf(rollout);
  const changed = stored.filter((consumer) => !hasAllLinks(state, rollout.projectId, consumer));
  if (changed.length === 0) return rollout;
  const consumers = stored
    .map((consumer) => ({ ...consumer, keys: linkedKeysOf(state, rollout.projectId, consumer) }))
    .filter(({ keys }) => keys.length > 0);
  const apps = appsOf(rollout).filter(({ app }) => !findConsumerOf(changed, app));
  return { ...rollout, consumers: JSON.stringify(consumers), apps: JSON.stringify(apps) };
}

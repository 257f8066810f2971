import { Pick } from '../../properties/pick';
import { sinceOf, type Step } from './replay-log';

const announcedVersionOf = ({ clusterVersion = 0 }: { readonly clusterVersion?: number }): number => clusterVersion;

/** Returns the log of a cluster that never passed this version. */
export const limitToVersion = (log: readonly Step[], maxVersion: number): readonly Step[] =>
  log
    .filter(({ envelope }) => sinceOf(envelope) <= maxVersion && announcedVersionOf(envelope.payload) <= maxVersion)
    .map((step) => ({ ...step, clusterVersion: Math.min(step.clusterVersion, maxVersion) }));

/** Repeats a step with other IDs and names in place of those that it introduces, as if it created many items. */
function copiesOf(step: Step, earlierSteps: readonly Step[], count: number): readonly Step[] {
  const earlierText = JSON.stringify(earlierSteps.map(({ envelope }) => envelope.payload));
  const newNames = Object.entries(step.envelope.payload).filter(
    ([field, value]) =>
      /(Id|^name|^key|^email|^group|[hH]ash)$/.test(field) &&
      typeof value === 'string' &&
      (field === 'name' || !earlierText.includes(JSON.stringify(value))),
  );
  return Array.from({ length: count }, (_, copy) => {
    const renamed = Object.fromEntries(newNames.map(([field, value]) => [field, `${value}-${copy}`]));
    const { id, payload } = step.envelope;
    return { ...step, envelope: { ...step.envelope, id: `${id} copy ${copy}`, payload: { ...payload, ...renamed } } };
  });
}

/** These counts lead to the limits of lists in messages, and of items in a project. */
const copyCounts = [1, 1, 1, 1, 2, 2, 9, 10, 11, 21, 51, 101];
const delaysMs = [1_000, 60_000, 3_600_000, 86_400_000, 30 * 86_400_000];

/**
 * Returns the log as it could also have happened: a few commands are lost, late, repeated or sent by another user, and
 * sometimes the cluster version is older. This reaches the rejections and limits of rare states.
 */
export function varyLog(log: readonly Step[], seed: number): readonly Step[] {
  const pick = new Pick(seed);
  const steps = [...log];
  const actors = log.flatMap(({ envelope }) => envelope.actor ?? []);
  for (let edits = 1 + pick.below(2 + log.length / 20); edits > 0 && steps.length > 1; edits--) {
    // Later steps are favored, because the first ones create what all others need.
    const position = Math.max(pick.below(steps.length), pick.below(steps.length));
    const step = steps[position]!;
    const { envelope } = step;
    const later = position + 1 + pick.below(8);
    pick.of<() => unknown>([
      () => steps.splice(position, 1),
      () => steps.splice(later, 0, ...steps.splice(position, 1)),
      () => steps.splice(later, 0, { ...step, envelope: { ...envelope, id: `${envelope.id} again ${edits}` } }),
      () => steps.splice(position + 1, 0, ...copiesOf(step, steps.slice(0, position), pick.of(copyCounts))),
      () => envelope.actor && steps.splice(position, 1, { ...step, envelope: { ...envelope, actor: pick.of(actors) } }),
      () => steps.splice(position, 1, { ...step, at: step.at + pick.of(delaysMs) }),
    ])();
  }
  // Payloads refer to indexes, so a step keeps its own if that is still free.
  const ordered: Step[] = [];
  for (const step of steps) ordered.push({ ...step, index: Math.max((ordered.at(-1)?.index ?? 0) + 1, step.index) });
  const newestVersion = log.at(-1)?.clusterVersion ?? 1;
  return pick.chance(0.2) ? limitToVersion(ordered, 1 + pick.below(newestVersion)) : ordered;
}

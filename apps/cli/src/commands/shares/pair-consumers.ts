// Finds the pairs of owner and consumer that `cg link add KEY OWNER` connects.
import { isId } from '../../api/api';
import type { Context } from '../shared/command';
import type { Connection } from './connect-pairs';
import { candidatesOf, isNamedBy, loadProjectTree, ProjectFinder, type ProjectTree, toLinkEnd } from './link-ends';
import { type Candidates, mergePairings, onlyCandidate, pairUp } from './pairs';
import { listLinks } from './shares';

type OwnerPairing = Pick<Connection, 'pairing' | 'hiddenOwner'>;

/** The consumer is the current project. `--project` may be a pattern, which can also match the owner. */
export async function pairConsumers(context: Context, key: string, ownerName: string): Promise<OwnerPairing> {
  const finder = await ProjectFinder.load(context);
  const ownerProject = await finder.findProject(ownerName);
  // An ID stands for exactly one project, and a name also for its environments.
  const namedOwner = ownerProject && !isId(ownerName) ? candidatesOf(await finder.treeOf(ownerProject)) : undefined;
  const pairWithOwner = async (consumer: ProjectTree): Promise<OwnerPairing> => {
    if (!ownerProject) return pairWithHiddenOwner(context, key, consumer, ownerName);
    if (namedOwner) return { pairing: pairUp(namedOwner, candidatesOf(consumer)) };
    return { pairing: pairUp(onlyCandidate(finder.findById(ownerName)), onlyCandidate(consumer.project)) };
  };

  const matches = finder.findByPattern(context.projectFlag);
  if (!matches) return pairWithOwner(await loadProjectTree(context, await context.currentProject()));
  const results: OwnerPairing[] = [];
  for (const match of matches) results.push(await pairWithOwner(await finder.treeOf(match)));
  const merged = mergePairings(results.map(({ pairing }) => pairing));
  const pairs = merged.pairs.filter(({ owner, consumer }) => owner.id !== consumer.id);
  return { ...results[0], pairing: { ...merged, pairs, isProposed: true } };
}

/** Without a role in the owner, the user knows only those of its environments that share the config with the consumer. */
async function pairWithHiddenOwner(
  context: Context,
  key: string,
  consumer: ProjectTree,
  ownerName: string,
): Promise<OwnerPairing> {
  const links = await listLinks(context, consumer, key);
  const sources = links.items.map(({ source }) => source);
  const knownEnds = sources.filter((source) => isNamedBy(ownerName, source)).map(toLinkEnd);
  if (isId(ownerName)) {
    const owner = knownEnds[0] ?? { id: ownerName, label: ownerName, environment: null };
    return { pairing: pairUp(onlyCandidate(owner), onlyCandidate(consumer.project)) };
  }
  const exactMatch = knownEnds.find(({ label }) => label === ownerName);
  const owners: Candidates = exactMatch ? onlyCandidate(exactMatch) : { ends: knownEnds, hasEnvironments: true };
  return { pairing: pairUp(owners, candidatesOf(consumer)), hiddenOwner: ownerName };
}

import type { Command } from 'commander';
import { isId } from '../../api/api';
import { requireKey } from '../../api/config-path';
import { abortCommand } from '../../terminal/command-error';
import { quoteForShell } from '../../terminal/shell-quoting';
import { type Context, defineCommand, defineGroup, withContext } from '../shared/command';
import { listSecrets } from '../shared/secrets';
import { connectPairs } from './connect-pairs';
import { type Pairing, mergePairings, pairUp, onlyCandidate } from './pairs';
import {
  type ProjectTree,
  ProjectFinder,
  isNamedBy,
  loadProjectTree,
  projectsOf,
  toLinkEnd,
  candidatesOf,
} from './link-ends';
import { type Removal, finishRemoval, removeCopies } from './remove-copies';
import { consumerOf, describeHidden, listShares, sharePath } from './shares';
import { acceptOption } from '../shared/risky-changes';

export const shareCommand = (): Command =>
  defineGroup('share', "Let other projects link this project's configs", [
    listCommand(),
    addCommand(),
    removeCommand(),
  ]);

const listCommand = (): Command =>
  defineCommand('list', 'List the configs that a project and its environments share, and their consumers', [
    'cg share list -p platform',
    'cg share list kafka -p platform/production',
  ])
    .argument('[key]', 'Only this config')
    .action(
      withContext(async (context, key: string | undefined) => {
        const owner = await loadProjectTree(context, await context.currentProject());
        const listing = await listShares(context, owner, key && requireKey(key));
        context.out.message(describeHidden(listing));
        if (listing.items.length === 0)
          context.out.message(`${owner.project.label} does not share ${key ?? 'any config'}.`);
        context.out.list(listing.items, {
          KEY: (share) => share.key,
          OWNER: (share) => share.owner.label,
          CONSUMER: (share) => `${toLinkEnd(consumerOf(share)).label}${share.isConsumerDeleted ? ' (deleted)' : ''}`,
          STATE: ({ isLinked }) => (isLinked ? 'linked' : 'shared'),
        });
      }),
    );

interface AddOptions {
  readonly link: boolean;
  readonly yes?: true;
}

const addCommand = (): Command =>
  defineCommand('add', 'Share a config, and link it where you may. Exits with 1 if a step is left', [
    '# Pair the environments that have equal names',
    'cg share add kafka checkout search -p platform',
    "cg share add kafka '*/production' -p platform/production",
    '# Pair two environments with different names',
    'cg share add kafka checkout/live -p platform/production',
    '# Without a role in the consumer, use its ID, and let its admin link',
    'cg share add kafka 7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22 -p platform/production --no-link',
  ])
    .argument('<key>', 'Config key')
    .argument(
      '<consumers...>',
      'Projects, PROJECT/ENVIRONMENT, patterns, or IDs. An ID is paired with exactly the current project',
    )
    .option('--no-link', 'Only share the config, or renew its shares')
    .option('--yes', 'Confirm the proposed pairs of environments')
    .addOption(acceptOption())
    .action(
      withContext(async (context, key: string, names: readonly string[], { link, yes }: AddOptions) => {
        requireKey(key);
        const owner = await loadProjectTree(context, await context.currentProject());
        const finder = await ProjectFinder.load(context);
        const pairings: Pairing[] = [];
        for (const name of names) pairings.push(await pairWithConsumer(finder, owner, name));
        const goal = link ? 'linked' : 'shared';
        await connectPairs(context, {
          key,
          pairing: mergePairings(pairings),
          goal,
          renewsShares: link ? 'if-needed' : 'always',
          yes,
        });
      }),
    );

async function pairWithConsumer(finder: ProjectFinder, owner: ProjectTree, name: string): Promise<Pairing> {
  if (isId(name)) return pairUp(onlyCandidate(owner.project), onlyCandidate(finder.findById(name)));
  const matches = finder.findByPattern(name);
  if (matches) {
    const ownIds = projectsOf(owner).map(({ id }) => id);
    const pairings: Pairing[] = [];
    for (const match of matches.filter(({ id }) => !ownIds.includes(id)))
      pairings.push(pairUp(candidatesOf(owner), candidatesOf(await finder.treeOf(match))));
    if (pairings.length === 0) abortCommand('failed', `Nothing was changed: only the owner matches "${name}".`);
    return { ...mergePairings(pairings), isProposed: true };
  }
  const project = await finder.findProject(name);
  if (project) return pairUp(candidatesOf(owner), candidatesOf(await finder.treeOf(project)));
  return abortCommand('failed', [
    `Nothing was changed: project "${name}" was not found, or you have no role in it.`,
    `Its admin can print the command for you: cg link add KEY ${quoteForShell(owner.project.label)}`,
  ]);
}

const removeCommand = (): Command =>
  defineCommand('remove', "Stop sharing a config, and delete the consumers' copies", [
    'cg share remove kafka checkout/staging -p platform/staging',
    '# In all environments',
    'cg share remove kafka checkout search -p platform --yes',
  ])
    .argument('<key>', 'Config key')
    .argument('<consumers...>', 'Projects with their environments, PROJECT/ENVIRONMENT, or IDs')
    .option('--yes', 'Confirm the deletion of copies that are in use, or in environments that you have not named')
    .action(withContext(removeShares));

async function removeShares(
  context: Context,
  key: string,
  names: readonly string[],
  { yes }: { readonly yes?: true },
): Promise<void> {
  const { out } = context;
  const tree = await loadProjectTree(context, await context.currentProject());
  const listing = await listShares(context, tree, requireKey(key));
  let finder: ProjectFinder | undefined;
  for (const name of names) {
    if (listing.items.some((share) => isNamedBy(name, consumerOf(share)))) continue;
    const description = `${tree.project.label} does not share ${key} with ${name}`;
    finder ??= await ProjectFinder.load(context);
    // A misspelled name must not look like access that was revoked.
    if (!isId(name) && !(await finder.findProject(name)))
      abortCommand(
        'failed',
        `Nothing was changed: ${description}. To see its consumers, run: cg share list${context.targetFlags}`,
      );
    out.message(`${description}.`);
  }
  const removals = listing.items
    .filter((share) => names.some((name) => isNamedBy(name, consumerOf(share))))
    .map((share): Removal => {
      const pair = { owner: share.owner, consumer: toLinkEnd(consumerOf(share)) };
      return { key, ...pair, path: sharePath(key, pair) };
    });
  const isExpanded = removals.some(({ consumer }) => !names.includes(consumer.label) && !names.includes(consumer.id));
  const { removed, failures } = await removeCopies(context, removals, { yes, isExpanded });
  for (const { owner, consumer } of removed)
    out.message(`${owner.label} no longer shares ${key} with ${consumer.label}.`);
  await adviseRotation(context, key, removed);
  finishRemoval(context, removed, [...failures, ...describeHidden(listing)]);
}

/** A former consumer still knows the values that its services have read. */
async function adviseRotation({ api, out }: Context, key: string, removed: readonly Removal[]): Promise<void> {
  const owners = new Map(removed.map(({ owner }) => [owner.id, owner]));
  for (const owner of owners.values())
    for (const { name, usedBy } of await listSecrets(api, owner))
      if (usedBy.includes(key))
        out.message(
          `A former consumer may still know the secret ${name}. Rotate it: cg secret set ${name} --no-keep -p ${quoteForShell(owner.label)}`,
        );
}

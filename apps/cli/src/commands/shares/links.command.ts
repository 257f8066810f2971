// `cg link`. An owner project shares a config with a consumer project. When the consumer links it, the consumer gets a
// read-only copy that follows the owner's. Each environment shares and links separately.
import type { Command } from 'commander';
import { requireKey } from '../../api/config-path';
import { quoteForShell } from '../../terminal/shell-quoting';
import { formatTime } from '../../terminal/time-arguments';
import { defineCommand, defineGroup, withContext } from '../shared/command';
import { ownerOf } from '../shared/linked-configs';
import { connectPairs } from './connect-pairs';
import { loadProjectTree, toLinkEnd } from './link-ends';
import { pairConsumers } from './pair-consumers';
import { finishRemoval, removeCopies } from './remove-copies';
import { describeHidden, linkPath, listLinks } from './shares';
import { acceptOption } from '../shared/risky-changes';

export const linkCommand = (): Command =>
  defineGroup('link', 'Use configs that other projects share', [listCommand(), addCommand(), removeCommand()]);

const listCommand = (): Command =>
  defineCommand('list', 'List the configs that are shared with a project and its environments', [
    'cg link list -p checkout',
  ])
    .argument('[key]', 'Only this config')
    .action(
      withContext(async (context, key: string | undefined) => {
        const consumer = await loadProjectTree(context, await context.currentProject());
        const listing = await listLinks(context, consumer, key && requireKey(key));
        context.out.message(describeHidden(listing));
        if (listing.items.length === 0)
          context.out.message(`No project shares ${key ?? 'a config'} with ${consumer.project.label}.`);
        context.out.list(listing.items, {
          KEY: (link) => link.key,
          OWNER: ({ source }) => ownerOf(source),
          CONSUMER: (link) => link.consumer.label,
          STATE: ({ isLinked }) => (isLinked ? 'linked' : 'shared'),
          'OWNER TEAMS': ({ ownerTeams }) => ownerTeams?.join(', ') ?? null,
        });
      }),
    );

const addCommand = (): Command =>
  defineCommand('add', "Link another project's config, and share it first if you may. Exits with 1 if a step is left", [
    '# Pair the environments that have equal names',
    'cg link add kafka platform -p checkout',
    'cg link add kafka platform/production -p checkout/live',
    "cg link add kafka platform -p '*/production'",
  ])
    .argument('<key>', 'Config key. A config with this key must have the same value as the source, or not exist')
    .argument('<owner>', 'Project, PROJECT/ENVIRONMENT, or ID. An ID is paired with exactly the current project')
    .option('--yes', 'Confirm the proposed pairs of environments')
    .addOption(acceptOption())
    .action(
      withContext(async (context, key: string, name: string, { yes }: { readonly yes?: true }) => {
        const pairs = await pairConsumers(context, requireKey(key), name);
        await connectPairs(context, { key, ...pairs, goal: 'linked', renewsShares: 'never', yes });
      }),
    );

interface RemoveOptions {
  readonly yes?: true;
  readonly emergency?: string;
  readonly keep?: true;
}

const removeCommand = (): Command =>
  defineCommand('remove', 'Unlink a config, and keep or delete its copy. It stays shared, so you can link it again', [
    'cg link remove kafka --keep -p checkout/staging',
    '# Delete the copy',
    'cg link remove kafka -p checkout/staging',
    '# In a protected environment',
    'cg link remove kafka -p checkout/production --yes --emergency "Checkout no longer uses Kafka"',
  ])
    .argument('<key>', 'Config key')
    .option('--keep', "Make the copy this project's own config, with its secrets but without its schema")
    .option('--yes', 'Confirm the deletion of a copy that is in use, or unlinking in all environments')
    .option('--emergency <reason>', 'Unlink in a protected project. The reason is shown to reviewers')
    .action(
      withContext(async (context, key: string, options: RemoveOptions) => {
        const { out } = context;
        const tree = await loadProjectTree(context, await context.currentProject());
        const listing = await listLinks(context, tree, requireKey(key));
        const removals = listing.items
          .filter(({ isLinked }) => isLinked)
          .map(({ source, consumer }) => ({ key, owner: toLinkEnd(source), consumer, path: linkPath(key, consumer) }));
        if (removals.length === 0) out.message(`${key} is not linked in ${tree.project.label}.`);
        const isExpanded = removals.some(({ consumer }) => consumer.id !== tree.project.id);
        const { removed, failures } = await removeCopies(context, removals, { ...options, isExpanded });
        for (const { owner, consumer } of removed)
          out.message(
            options.keep
              ? `${consumer.label} now has its own ${key}, with the same value. Changes and rotations in ${owner.label} no longer reach it, and its schema is now any-json.`
              : `Deleted ${key} from ${consumer.label}. ${owner.label} still shares it.`,
          );
        const keptIds = new Set(options.keep ? removed.map(({ consumer }) => consumer.id) : []);
        for (const { consumer, until } of listing.items)
          if (until && keptIds.has(consumer.id))
            out.message(
              `Warning: ${key} held a temporary value that was to expire on ${formatTime(until)}. ` +
                `It is now permanent in ${consumer.label}. To find the previous value, run: cg history ${key} -p ${quoteForShell(consumer.label)}`,
            );
        finishRemoval(context, removed, [...failures, ...describeHidden(listing)]);
      }),
    );

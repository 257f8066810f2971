import { existsSync } from 'node:fs';
import { formatCount } from '@config-guardian/values';
import { type Command, Option } from 'commander';
import { type Context, defineCommand, asOfOption, withContext } from '../shared/command';
import { expandOption, noExpandOption } from '../shared/expand-options';
import { abortCommand } from '../../terminal/command-error';
import { type Lines, hangingIndent, toLines } from '../../terminal/terminal-text';
import { backupDirectory } from './directory/backups';
import { type Comparison, compareDirectory } from './comparison/compare-directory';
import { describeConflict } from './comparison/conflicts';
import { type DirectoryFiles, parseDirectory, readFiles } from './directory/local-configs';
import { mergeSchemaNames } from './comparison/merge-schema-names';
import { deletedKeys } from './plan/plan';
import { describeLostMapping } from './checks/prune-guard';
import { type PullOptions, PullWriter } from './pull/pull-writer';
import { SchemasFile } from './directory/schemas-file';
import { describeStaleValue, findStaleValues } from './checks/stale-values';
import { findTemporaryDeletions, warnAboutTemporaryMatches } from './comparison/temporary-changes';
import { findUnmappedFiles } from './checks/unmapped-files';

const noFiles: DirectoryFiles = { configs: new Map(), invalidFiles: [], missingFiles: [] };

export const pullCommand = (): Command =>
  defineCommand('pull', "Write a project's configs to files, preserving comments and local changes", [
    'cg pull configs --format yaml',
    "# Resolve a conflict by taking the server's version",
    'cg pull configs checkout --force',
  ])
    .argument('<dir>', 'Directory with one file per config; created if it does not exist', parseDirectory)
    .argument('[keys...]', 'Config keys to pull; defaults to all')
    .addOption(
      new Option(
        '--format <format>',
        'Format of all new files; by default JSON, and text files for multi-line text',
      ).choices(['json', 'yaml']),
    )
    .option(
      '--force',
      "Overwrite conflicting, invalid or removed files with the server's version, keeping copies in DIR/.cg",
    )
    .addOption(asOfOption())
    .addOption(expandOption())
    .addOption(noExpandOption())
    .action(withContext(pullDirectory));

async function pullDirectory(
  context: Context,
  directory: string,
  keys: readonly string[],
  options: PullOptions,
): Promise<void> {
  const { out } = context;
  const { force = false, asOf, expand } = options;
  if (keys.length === 0 && existsSync(directory))
    await context.risks.report(await findUnmappedFiles(out, directory, { mayPrompt: true }));
  const files = existsSync(directory) ? readFiles(directory, keys, expand) : noFiles;
  requireReplaceable(files, force);
  let comparison = await compareDirectory(context, directory, files.configs, { keys, asOf, expand });
  const configCount = formatCount(comparison.serverConfigs.size + comparison.linkedFiles.length, 'config');
  // Pending expiries concern only the current state, not a past one (--as-of).
  if (asOf === undefined) {
    comparison = withoutTemporaryCreations(context, comparison, files);
    comparison = await reconcileDeletions(context, comparison, force);
    comparison = await reconcileStaleFiles(context, comparison, force);
  }
  const schemas = new SchemasFile(directory);
  const schemaNames = await mergeSchemaNames(context, comparison, schemas);

  const writer = new PullWriter(out, comparison, files, options);
  writer.writeConfigs();
  writer.saveState(schemas, schemaNames);
  // With keys, the comparison covers only part of the project.
  const total =
    keys.length > 0 ? '' : ` ${comparison.project.name} ${asOf === undefined ? 'has' : 'had'} ${configCount}.`;
  out.message(`Wrote ${formatCount(writer.writtenCount, 'file')}.${total}`);
  reportMissingFiles(context, comparison, files, force);
  const problems = describeSkippedFiles(comparison, files, writer.errorsByKey, force);
  if (problems.length > 0) abortCommand('differs', problems);
}

function reportMissingFiles({ out }: Context, comparison: Comparison, files: DirectoryFiles, force: boolean): void {
  const { directory, project, serverConfigs, plan, targetFlags } = comparison;
  for (const { key, message } of files.missingFiles)
    if (!serverConfigs.has(key)) out.message(`${message} ${project.name} has no config ${key}.`);
  if (force) return;
  for (const key of deletedKeys(plan.steps))
    out.message(
      describeLostMapping(comparison, key) ??
        `The file for ${key} was removed. To restore it, run: cg pull ${directory} ${key} --force${targetFlags}`,
    );
}

function describeSkippedFiles(
  { directory, serverConfigs, plan, targetFlags }: Comparison,
  { invalidFiles }: DirectoryFiles,
  writeErrors: ReadonlyMap<string, string>,
  force: boolean,
): readonly string[] {
  const reasons = new Map<string, Lines>(writeErrors);
  const conflicts = force ? [] : plan.conflicts;
  for (const conflict of conflicts)
    reasons.set(conflict.key, [
      'It changed both locally and on the server.',
      ...describeConflict(conflict, targetFlags),
    ]);
  // --force has replaced the invalid files, except for those that have no config on the server.
  for (const { key, message } of invalidFiles) if (!serverConfigs.has(key)) reasons.set(key, message);
  const lines = [...reasons].flatMap(([key, reason]) => {
    const [summary, ...details] = toLines(reason);
    return hangingIndent([`Skipped ${key}. ${summary}`, ...details]);
  });
  if (conflicts.length > 0)
    lines.push(
      `Run \`cg diff ${directory}${targetFlags}\` to see the differences, or add --force to take the server's ` +
        `version and keep a copy of yours in ${backupDirectory(directory)}.`,
    );
  return lines;
}

/** Leaves out new configs that will expire. If they got a file, a later apply could make them permanent. */
function withoutTemporaryCreations({ out }: Context, comparison: Comparison, files: DirectoryFiles): Comparison {
  const unreadableKeys = [...files.invalidFiles, ...files.missingFiles].map(({ key }) => key);
  const knownKeys = new Set([...comparison.files.keys(), ...comparison.mergeBase.keys, ...unreadableKeys]);
  const serverConfigs = new Map(comparison.serverConfigs);
  for (const { key, isTemporary } of comparison.serverConfigs.values()) {
    if (!isTemporary || knownKeys.has(key)) continue;
    serverConfigs.delete(key);
    out.message(`${key} exists only temporarily on the server, so it gets no file.`);
  }
  return { ...comparison, serverConfigs };
}

/** Drops temporarily deleted configs from the plan, so that their files stay. Records the deletions that are final. */
async function reconcileDeletions({ api, out }: Context, comparison: Comparison, force: boolean): Promise<Comparison> {
  const { plan, pulledVersions } = comparison;
  const temporaryDeletions = await findTemporaryDeletions(api, comparison);
  for (const key of temporaryDeletions) {
    if (comparison.files.has(key))
      out.message(`Kept the file for ${key}: it is only temporarily deleted on the server.`);
    // The user removed the file. --force discards the removal, or --prune would delete the config after the expiry.
    else if (force) pulledVersions?.forget(key);
  }
  for (const key of plan.keysDeletedOnBothSides)
    if (!temporaryDeletions.has(key)) pulledVersions?.recordPulledDeletion(key);
  warnAboutTemporaryMatches(out, comparison, temporaryDeletions);
  const outdatedKeys = plan.outdatedKeys.filter((key) => !temporaryDeletions.has(key));
  const conflicts = plan.conflicts.filter(({ key }) => !temporaryDeletions.has(key));
  return { ...comparison, plan: { ...plan, outdatedKeys, conflicts } };
}

/** Reports files that git has made older than the last pull. With --force, they are overwritten like conflicts. */
async function reconcileStaleFiles({ api, out }: Context, comparison: Comparison, force: boolean): Promise<Comparison> {
  const { plan } = comparison;
  const updates = plan.steps.filter((step) => step.kind === 'update');
  const values = (await findStaleValues(api, comparison, updates)).filter(({ revertsPull }) => revertsPull);
  if (!force) {
    out.message(
      values.map((value) => `Warning: ${describeStaleValue(value)} To take the server's version, add --force.`),
    );
    return comparison;
  }
  const staleSteps = new Set(values.map(({ step }) => step));
  const conflicts = [...plan.conflicts];
  const permanentWithLocalEdits = new Map(plan.permanentWithLocalEdits);
  for (const { local, remote } of updates.filter((step) => staleSteps.has(step))) {
    conflicts.push({ kind: 'conflict', key: local.key, local, remote });
    permanentWithLocalEdits.delete(local.key);
  }
  const steps = plan.steps.filter((step) => !staleSteps.has(step));
  return { ...comparison, plan: { ...plan, steps, conflicts, permanentWithLocalEdits } };
}

/** Fails on invalid files unless --force may replace them. If two files define one config, the user must choose. */
function requireReplaceable({ configs, invalidFiles }: DirectoryFiles, force: boolean): void {
  if (invalidFiles.length === 0) return;
  const messages = invalidFiles.map(({ message }) => message);
  const keys = [...configs.keys(), ...invalidFiles.map(({ key }) => key)];
  const hasDuplicates = new Set(keys).size < keys.length;
  if (hasDuplicates) abortCommand('differs', messages);
  const advice = "Use --force to replace them with the server's version. A copy of each is kept.";
  if (!force) abortCommand('differs', [...messages, advice]);
}

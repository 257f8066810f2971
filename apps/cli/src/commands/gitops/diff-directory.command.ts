import { existsSync } from 'node:fs';
import type { Command } from 'commander';
import { type Context, defineCommand, withContext } from '../shared/command';
import { type ExpandOptions, expandOption, noExpandOption } from '../shared/expand-options';
import { exitCodes, abortCommand } from '../../terminal/command-error';
import { compareDirectory, convertUntypedValues, warnAboutFiles } from './comparison/compare-directory';
import { describeMissingBase } from './comparison/conflicts';
import { describeDifferences, listDifferences, listLinkedEdits } from './comparison/differences';
import { describeLinkedFiles, findLinkedEdits } from './comparison/linked-files';
import { parseDirectory, readDirectory } from './directory/local-configs';
import { SchemasFile } from './directory/schemas-file';
import { findStaleValues, toStaleRisks } from './checks/stale-values';
import { findTemporaryDeletionsOrWarn, warnAboutTemporaryMatches } from './comparison/temporary-changes';
import { findUnmappedFiles } from './checks/unmapped-files';
import { previewSteps } from './apply/preview-steps';
import { findTemporaryLists } from './checks/temporary-lists';
import { toWriteItem } from './apply/send-changeset';

export const diffCommand = (): Command =>
  defineCommand('diff', 'Compare local files with the server. Exits with 1 if they differ', [
    'cg diff configs',
    '# In CI: show what a branch would change',
    'cg diff configs --base origin/main',
  ])
    .argument('<dir>', 'Directory with one file per config, as written by cg pull', parseDirectory)
    .argument('[keys...]', 'Config keys to compare; defaults to all')
    .option('--base <commit>', 'Compare against this commit instead of the last pull')
    .addOption(expandOption())
    .addOption(noExpandOption())
    .action(withContext(diffDirectory));

async function diffDirectory(
  context: Context,
  directory: string,
  keys: readonly string[],
  { base, expand }: ExpandOptions & { readonly base?: string },
): Promise<void> {
  const { api, out, risks } = context;
  // Catch the mistake `cg diff KEY 3 4`.
  const looksLikeVersions = keys.length > 0 && keys.every((key) => /^\d+$/.test(key));
  if (looksLikeVersions && !existsSync(directory))
    abortCommand(
      'failed',
      `cg diff compares files. To compare versions, run: cg history ${directory} ${keys.join(' ')}`,
    );
  if (keys.length === 0) await risks.report(await findUnmappedFiles(out, directory, { mayPrompt: base === undefined }));
  const files = readDirectory(directory, keys, expand);
  const comparison = await compareDirectory(context, directory, files, { keys, base, isDryRun: true, expand });
  warnAboutFiles(out, comparison.plan.steps);
  for (const line of comparison.plan.conflicts.flatMap(describeMissingBase)) out.message(line);
  const steps = await convertUntypedValues(api, comparison.plan.steps, new SchemasFile(directory));
  const temporaryDeletions = await findTemporaryDeletionsOrWarn(context, comparison);
  warnAboutTemporaryMatches(out, comparison, temporaryDeletions);
  out.message(describeLinkedFiles(comparison.linkedFiles, context.targetFlags));
  const differences = [
    ...listDifferences(comparison, { ...comparison.plan, steps }, temporaryDeletions),
    ...listLinkedEdits(comparison),
  ];
  // New configs may have no schema yet. `cg apply --dry-run` checks those too.
  const updates = steps.filter((step) => step.kind !== 'create');
  const items = updates.map((step) => toWriteItem(comparison.project.id, step));
  await risks.report([
    ...findLinkedEdits(comparison.linkedFiles),
    ...toStaleRisks(comparison, await findStaleValues(api, comparison, comparison.plan.steps)),
    ...findTemporaryLists(steps),
    // A viewer may not send a dry run, and gets none of these.
    ...(await previewSteps(context, comparison, { steps: updates, items }, {})).warnings,
  ]);
  if (differences.length > 0) process.exitCode = exitCodes.differs;
  else out.message(`No differences from ${comparison.project.name}.`);
  if (differences.length > 0 || out.format === 'json') out.differences(differences, describeDifferences(differences));
}

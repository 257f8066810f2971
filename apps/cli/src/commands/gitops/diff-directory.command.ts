import { existsSync } from 'node:fs';
import type { Command } from 'commander';
import { warnAboutFailedCheck } from '../change-requests/failed-checks';
import { defineCommand, withContext } from '../shared/command';
import { exitCodes, abortCommand } from '../../terminal/command-error';
import { warnAboutPlainReplacements } from '../secrets/reference-changes';
import {
  compareDirectory,
  findTemporaryDeletions,
  listDifferences,
  describeDifferences,
  convertUntypedValues,
  warnAboutFiles,
  warnAboutTemporaryMatches,
} from './compare-directory';
import { describeRemovedBase } from './conflicts';
import { parseDirectory, readDirectory } from './local-configs';
import { SchemasFile } from './schemas-file';
import { reportUnmappedFiles } from './unmapped-files';

export const diffCommand = (): Command =>
  defineCommand('diff', 'Compare local files with the server. Exits with 1 if they differ', [
    'cg diff configs',
    '# In CI: show what a branch would change',
    'cg diff configs --base origin/main',
  ])
    .argument('<dir>', 'Directory with one file per config, as written by cg pull', parseDirectory)
    .argument('[keys...]', 'Config keys to compare; defaults to all')
    .option('--base <commit>', 'Compare against this commit instead of the last pull')
    .action(
      withContext(async (context, directory: string, keys: readonly string[], { base }: { readonly base?: string }) => {
        if (!existsSync(directory) && keys.length > 0 && keys.every((key) => /^\d+$/.test(key)))
          abortCommand(
            'failed',
            `cg diff compares files. To compare versions, run: cg history ${directory} ${keys.join(' ')}`,
          );
        if (keys.length === 0) await reportUnmappedFiles(context.out, directory, base === undefined);
        const comparison = await compareDirectory(context, directory, readDirectory(directory, keys), {
          keys,
          base,
          isDryRun: true,
        });
        warnAboutFiles(context.out, comparison.plan.steps);
        for (const line of comparison.plan.conflicts.flatMap(describeRemovedBase)) context.out.message(line);
        const steps = await convertUntypedValues(context.api, comparison.plan.steps, new SchemasFile(directory));
        const temporaryDeletions = await findTemporaryDeletions(context.api, comparison).catch(
          warnAboutFailedCheck(context, 'temporary deletions'),
        );
        warnAboutTemporaryMatches(context.out, comparison, temporaryDeletions);
        const differences = listDifferences({ ...comparison, plan: { ...comparison.plan, steps } }, temporaryDeletions);
        const updates = differences.filter(({ state }) => state === 'changed');
        await warnAboutPlainReplacements(context, comparison.project, updates);
        if (differences.length > 0) process.exitCode = exitCodes.differs;
        else context.out.message(`No differences from ${comparison.project.name}.`);
        if (differences.length > 0 || context.out.format === 'json')
          context.out.differences(differences, describeDifferences(differences));
      }),
    );

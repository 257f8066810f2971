import { existsSync } from 'node:fs';
import type { Command } from 'commander';
import { aCommand, running } from '../command-line/command';
import { exitCodes, stop } from '../command-line/stopped';
import { compare, differencesIn, describeDifferences, convertSteps } from './compare-directory';
import { directoryName, readDirectory } from './local-configs';
import { NamedSchemas } from './named-schemas';
import { tellUnread, unreadFiles } from './unread-files';

export const diffCommand = (): Command =>
  aCommand('diff', 'Compare local files with the server. Exits with 1 if they differ', [
    'cg diff configs',
    '# In CI: show what a branch would change',
    'cg diff configs --base origin/main',
  ])
    .argument('<dir>', 'Directory with one file per config, as written by cg pull', directoryName)
    .argument('[keys...]', 'Config keys to compare; defaults to all')
    .option('--base <commit>', 'Compare against this commit instead of the last pull')
    .action(
      running(async (context, directory: string, keys: readonly string[], { base }: { readonly base?: string }) => {
        if (!existsSync(directory) && keys.length > 0 && keys.every((key) => /^\d+$/.test(key)))
          stop('failed', `cg diff compares files. To compare versions, run: cg history ${directory} ${keys.join(' ')}`);
        const compared = await compare(context, directory, readDirectory(directory, keys), {
          keys,
          base,
          isTrial: true,
        });
        if (keys.length === 0) tellUnread(context.out, directory, unreadFiles(directory));
        const steps = await convertSteps(context.api, compared.plan.steps, new NamedSchemas(directory));
        const differences = differencesIn({ ...compared, plan: { ...compared.plan, steps } });
        if (differences.length > 0) process.exitCode = exitCodes.differs;
        else context.out.tell(`No differences from ${compared.project.name}.`);
        if (differences.length > 0 || context.out.format === 'json')
          context.out.differences(differences, describeDifferences(differences));
      }),
    );

import type { Command } from 'commander';
import { defineCommand, withContext } from '../command-line/command';
import { formatShortValue } from '../command-line/output';
import { withChangeOptions } from '../change-requests/change-options';
import type { ConfirmableOptions, Proposal } from './proposal';
import { applyProposal } from './proposal';

interface Options extends ConfirmableOptions {
  readonly everywhere?: true;
}

export const replaceCommand = (): Command =>
  withChangeOptions(
    defineCommand('replace', 'Find and replace a string in config values, leaving keys and field names unchanged', [
      '# Preview the changes',
      'cg replace db-old.internal db.internal',
      '# Apply them in all your projects and environments',
      'cg replace db-old.internal db.internal --everywhere --yes',
    ]),
  )
    .argument('<find>', 'Literal string to find. A number only matches a whole value')
    .argument('<replacement>', 'Replacement string')
    .option('--everywhere', 'Search all projects and environments in which you have a role')
    .option('--yes', 'Apply the changes instead of previewing them')
    .action(
      withContext(async (context, find: string, replace: string, options: Options) => {
        const projectIds = options.everywhere ? undefined : [(await context.currentProject()).id];
        const proposal = await context.api.check<Proposal>('/v1/replacements', { find, replace, projectIds });
        const title = `Replace ${formatShortValue(find)} with ${formatShortValue(replace)}`;
        const emptyMessage = `No value contains ${formatShortValue(find)}.`;
        await applyProposal(context, options, {
          title,
          proposal,
          needsConfirmation: true,
          previewsByDefault: true,
          emptyMessage,
        });
      }),
    );

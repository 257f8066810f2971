import type { Command } from 'commander';
import { aCommand, running } from '../command-line/command';
import { shortText } from '../command-line/output';
import { takesAgreement } from '../requests/agreement-options';
import type { MaySayYes, Proposal } from './proposal';
import { makeProposed } from './proposal';

interface Options extends MaySayYes {
  readonly everywhere?: true;
}

export const replaceCommand = (): Command =>
  takesAgreement(
    aCommand('replace', 'Find and replace a string in config values, leaving keys and field names unchanged', [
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
      running(async (context, find: string, replace: string, options: Options) => {
        const projectIds = options.everywhere ? undefined : [(await context.chosenProject()).id];
        const proposal = await context.api.check<Proposal>('/v1/replacements', { find, replace, projectIds });
        const title = `Replace ${shortText(find)} with ${shortText(replace)}`;
        const nothing = `No value contains ${shortText(find)}.`;
        await makeProposed(context, options, { title, proposal, needsYes: true, isForShow: true, nothing });
      }),
    );

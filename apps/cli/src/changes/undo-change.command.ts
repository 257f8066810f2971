import type { Command } from 'commander';
import { aCommand, running, wholeNumber } from '../command-line/command';
import { takesAgreement } from '../requests/agreement-options';
import type { MaySayYes, Proposal } from './proposal';
import { makeProposed } from './proposal';

export const undoCommand = (): Command =>
  takesAgreement(
    aCommand('undo', 'Undo a change, keeping any later changes', [
      '# Undo change 1042, as listed by cg activity',
      'cg undo 1042',
      '# Open a change request for the undo',
      'cg undo 1042 --request --note "Broke the checkout"',
    ]),
  )
    .argument('<change>', 'Number of the change, as shown by cg activity', wholeNumber)
    .option('--yes', 'Confirm an undo that deletes configs')
    .action(
      running(async (context, change: number, options: MaySayYes) => {
        const proposal = await context.api.check<Proposal>(`/v1/activity/${change}/undo`, {});
        const needsYes = proposal.items.some(({ operation }) => operation === 'delete');
        const nothing = 'Nothing to undo: this change was already undone, or its values have changed since.';
        await makeProposed(context, options, { title: titleOf(proposal), proposal, needsYes, nothing });
      }),
    );

/** Matches the console's title. It names the configs, because a change number means little to a reader. */
const titleOf = ({ items: [first, ...others] }: Proposal): string =>
  `Undo: ${others.length > 0 ? `${others.length + 1} configs` : first?.key}`;

import type { Command } from 'commander';
import { defineCommand, withContext, parsePositiveInteger } from '../command-line/command';
import { withChangeOptions } from '../change-requests/change-options';
import type { ConfirmableOptions, Proposal } from './proposal';
import { applyProposal } from './proposal';

export const undoCommand = (): Command =>
  withChangeOptions(
    defineCommand('undo', 'Undo a change, keeping any later changes', [
      '# Undo change 1042, as listed by cg activity',
      'cg undo 1042',
      '# Open a change request for the undo',
      'cg undo 1042 --request --note "Broke the checkout"',
    ]),
  )
    .argument('<change>', 'Number of the change, as shown by cg activity', parsePositiveInteger)
    .option('--yes', 'Confirm an undo that deletes configs')
    .action(
      withContext(async (context, change: number, options: ConfirmableOptions) => {
        const proposal = await context.api.check<Proposal>(`/v1/activity/${change}/undo`, {});
        const needsYes = proposal.items.some(({ operation }) => operation === 'delete');
        const emptyMessage = 'Nothing to undo: this change was already undone, or its values have changed since.';
        await applyProposal(context, options, {
          title: titleOf(proposal),
          proposal,
          needsConfirmation: needsYes,
          emptyMessage,
        });
      }),
    );

/** Builds the same title as the console. It names the configs, because a change number means little to a reviewer. */
const titleOf = ({ items: [first, ...others] }: Proposal): string =>
  `Undo: ${others.length > 0 ? `${others.length + 1} configs` : first?.key}`;

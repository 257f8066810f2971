import type { Command } from 'commander';
import { pluralize } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import { type ChangeOptions, withChangeOptions } from '../change-requests/change-options';
import { type Context, defineCommand, parsePositiveInteger, withContext } from '../shared/command';
import { abortCommand } from '../../terminal/command-error';
import { loadProjectLabels } from '../projects/project-labels';
import { applyProposal, type Proposal } from './proposal';

type UndoPlan = ApiSchemas['ProposedUndoDto'];

export const undoCommand = (): Command =>
  withChangeOptions(
    defineCommand('undo', 'Undo a change, keeping any later changes', [
      '# Undo change 1042, as listed by cg activity',
      'cg undo 1042',
      '# Open a change request for the undo',
      'cg undo 1042 --request --note "Broke the checkout"',
    ]),
    { isRecovery: true },
  )
    .argument('<change>', 'Number of the change, as shown by cg activity', parsePositiveInteger)
    .option('--yes', 'Confirm an undo that deletes configs or needs several changesets')
    .addHelpText(
      'after',
      '\nExits with 1 if part of the change stays. To return to a version or a point in time, use cg rollback.',
    )
    .action(withContext(undoChange));

async function undoChange(context: Context, change: number, options: ChangeOptions): Promise<void> {
  const propose = (after?: Proposal['items'][number]) =>
    context.api.check<UndoPlan>(`/v1/activity/${change}/undo`, { after: after && `${after.projectId}/${after.key}` });
  const plan = await propose();
  const { items, hasMore, leftAlone = [], newOverrides = [], hasDeletedProject } = plan;
  const projectLabelOf = await loadProjectLabels(context.api, [...items, ...leftAlone]);
  const inProject = (id: string): string => (projectLabelOf ? ` in ${projectLabelOf(id)}` : '');
  for (const { projectId, key, pointer, reason, lines = [] } of leftAlone) {
    const lineList = lines.length === 0 ? '' : ` (${pluralize(lines.length, 'line')} ${lines.join(', ')})`;
    context.out.message(
      `Leaving ${key}${pointer && `#${pointer}`}${lineList}${inProject(projectId)} alone: ${reasons[reason]}.`,
    );
  }
  for (const { projectId, key } of newOverrides)
    context.out.message(
      `Warning: ${key}${inProject(projectId)} has been promoted again since, so the restored values become overrides, which later promotions keep. ` +
        'To remove them, set the same values in the base project and promote.',
    );
  if (hasDeletedProject) context.out.message('Leaving a deleted project alone: it keeps the change if it is restored.');
  await applyProposal(context, options, {
    title: titleOf(plan),
    proposal: plan,
    proposeRest: propose,
    // The server treats an undo that expires as an ordinary temporary change.
    reverts: options.until === undefined ? (plan.reverts ?? undefined) : undefined,
    isRollback: true,
    needsConfirmation: hasMore || items.some(({ operation }) => operation === 'delete'),
    emptyMessage:
      leftAlone.length > 0 || hasDeletedProject
        ? 'Nothing was changed.'
        : 'Nothing to undo: none of this change is left.',
  });
  if (leftAlone.length > 0)
    abortCommand(
      'differs',
      `Change ${change} cannot be fully undone. To overwrite later changes, use cg set or cg rollback.`,
    );
  if (hasDeletedProject)
    abortCommand(
      'differs',
      `Change ${change} cannot be fully undone. If you restore the deleted project, undo it again.`,
    );
}

const reasons: Readonly<Record<ApiSchemas['LeftAloneDto']['reason'], string>> = {
  changed: 'it was changed later',
  deleted: 'the config was deleted later',
  'schema-changed': 'the config has another schema now',
};

/** Builds the same title as the console. It names the configs, because a change number means little to a reviewer. */
const titleOf = ({ items: [first, ...others] }: Proposal): string =>
  `Undo: ${others.length > 0 ? `${others.length + 1} configs` : first?.key}`;

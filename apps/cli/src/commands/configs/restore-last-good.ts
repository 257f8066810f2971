import type { ApiSchemas } from '../../api/api-schemas';
import { abortCommand, exitCodes } from '../../terminal/command-error';
import { escapeControls } from '../../terminal/terminal-text';
import { applyProposal, type Proposal } from '../activity/proposal';
import type { ChangeOptions } from '../change-requests/change-options';
import { listNames } from '../rollouts/rollout';
import type { Context } from '../shared/command';
import { requireNoneSkipped } from '../shared/linked-configs';
import { adviseOnCopy, adviseOnSecret } from './last-good-advice';

type Restoration = ApiSchemas['RestorationDto'];

/** Restores the last good values of the project's worse apps. The server decides which values those are. */
export async function restoreLastGood(context: Context, options: ChangeOptions): Promise<void> {
  const { api, out, targetFlags, profileFlags } = context;
  const { id, name } = await context.currentProject();
  const propose = (after?: Proposal['items'][number]): Promise<Restoration> =>
    api.check<Restoration>(`/v1/projects/${id}/restorations`, { lastGood: true, after: after?.key });
  const proposal = await propose();
  const { worseApps = [], secretDetails = [], skippedKeys = [], linkedConfigs = [] } = proposal;
  if (worseApps.length === 0)
    abortCommand('failed', [
      `Nothing was changed. No app in ${name} is known to be worse because of a change.`,
      `To find a change to undo, run: cg activity${targetFlags}`,
    ]);
  out.message([
    `Worse after a change: ${escapeControls(listNames(worseApps))}.`,
    ...linkedConfigs.flatMap((copy) => [copy.message, ...adviseOnCopy(copy, profileFlags)]),
    ...skippedKeys.map((key) => `Skipping ${key}: its last good content was pruned or erased.`),
  ]);
  const isComplete = secretDetails.length + skippedKeys.length + linkedConfigs.length === 0;
  await applyProposal(context, options, {
    title: 'Restore the last good values',
    proposal,
    proposeRest: propose,
    isRollback: true,
    needsConfirmation: true,
    emptyMessage: isComplete
      ? 'The configs have their last good values already. The recovery is not confirmed yet.'
      : 'No config can be restored here.',
  }).finally(() => {
    for (const secret of secretDetails) out.message(adviseOnSecret(secret, targetFlags));
    if (secretDetails.length > 0) process.exitCode = exitCodes.differs;
  });
  if (skippedKeys.length > 0) abortCommand('differs', `Incomplete: skipped ${listNames(skippedKeys)}.`);
  requireNoneSkipped(linkedConfigs);
}

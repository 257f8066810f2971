import { reject } from '../../common/problems/rejected';
import { defineCommand } from '../../consensus/command';
import { projectRole } from '../../roles/roles.permissions';
import { requireActor } from '../../users/users.permissions';
import { safeguards } from '../core/rollouts.table';
import { isWeaker, safeguardsOf } from '../core/safeguards.rules';
import type { Safeguards } from '../core/safeguards.rules';
import { checksOf, formatStages, stagedRollouts, stagesOf } from '../core/stages.rules';

export interface SetSafeguards extends Safeguards {
  readonly projectId: string;
}

/** Project admins can add or tighten safeguards. Weakening them requires a system administrator. */
export const setSafeguards = defineCommand<SetSafeguards, null>({
  type: 'safeguards.set',
  version: 1,
  ...stagedRollouts,
  requires: projectRole('admin'),
  apply(state, { projectId, stages, checks, sizeGuard }, context) {
    const [current, requested] = [safeguardsOf(state, projectId), { stages, checks, sizeGuard }];
    if (current && isWeaker(current, requested) && !requireActor(state, context).isAdmin)
      reject('forbidden', 'Only a system administrator can weaken safeguards.');
    if (stages || checks || sizeGuard) state.of(safeguards).put({ projectId, ...requested, modIndex: context.index });
    else if (current) state.of(safeguards).delete(projectId);
    return null;
  },
  audit: ({ projectId, sizeGuard, ...lists }) => ({
    subject: { type: 'project', id: projectId, projectId },
    summary: `set safeguards: stages ${formatStages(stagesOf(lists) ?? []) || 'optional'}, ${checksOf(lists).length} checks, size guard ${sizeGuard ? 'on' : 'off'}`,
  }),
});

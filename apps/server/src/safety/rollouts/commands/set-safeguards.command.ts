import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { projectRole } from '../../../access/roles/roles.permissions';
import { requireActor } from '../../../access/users/users.permissions';
import { safeguards } from '../../../content/pending-changes/rollouts.table';
import { isWeaker, type Safeguards, safeguardsOf } from '../../../content/write-gate/safeguards.rules';
import { checksOf, formatStages, stagesOf } from '../../../content/write-gate/stages.rules';
import { requireProtectedLinks } from '../../../content/shares/link-protection.rules';

export interface SetSafeguards extends Safeguards {
  readonly projectId: string;
}

/**
 * Project admins can add or tighten safeguards. Weakening them requires a system administrator. The payload of this
 * version has no `requireWork`, which keeps its value.
 */
export const setSafeguards = defineCommand<SetSafeguards, null>({
  type: 'safeguards.set',
  version: 1,
  since: 4,
  requires: projectRole('admin'),
  allowsApiTokens: 'manage',
  apply(state, { projectId, stages, checks, sizeGuard, ...payload }, context) {
    const current = safeguardsOf(state, projectId);
    const requireWork = payload.requireWork ?? current?.requireWork;
    const requested = { stages, checks, sizeGuard, ...(requireWork && { requireWork }) };
    if (current && isWeaker(current, requested) && !requireActor(state, context).isAdmin)
      reject('forbidden', 'Only a system administrator can weaken safeguards.');
    if (stages || checks || sizeGuard || requireWork)
      state.of(safeguards).put({ projectId, ...requested, modIndex: context.index });
    else if (current) state.of(safeguards).delete(projectId);
    requireProtectedLinks(state, projectId);
    return null;
  },
  audit: ({ projectId, sizeGuard, ...lists }) => ({
    subject: { type: 'project', id: projectId, projectId },
    summary: `set safeguards: stages ${formatStages(stagesOf(lists) ?? []) || 'optional'}, ${checksOf(lists).length} checks, size guard ${sizeGuard ? 'on' : 'off'}`,
  }),
});

/** Like version 1, but the payload has `requireWork`. */
export const setSafeguardsV2 = defineCommand<SetSafeguards, null>({
  ...setSafeguards,
  version: 2,
  since: 8,
  audit(payload, result) {
    const record = setSafeguards.audit(payload, result);
    return { ...record, summary: `${record.summary}, work ${payload.requireWork ? 'required' : 'optional'}` };
  },
});

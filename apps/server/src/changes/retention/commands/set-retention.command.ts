import { defineCommand } from '../../../storage/consensus/command';
import { requireProject } from '../../../access/projects/project.rules';
import { systemAdmin } from '../../../access/users/users.permissions';
import { retentionPolicies } from '../retention.table';

export interface SetRetention {
  readonly projectId: string;
  /** Null turns retention off. */
  readonly policy: { readonly versions: number; readonly days: number } | null;
}

export const setRetention = defineCommand<SetRetention, null>({
  type: 'retention.set',
  version: 1,
  since: 4,
  requires: systemAdmin,
  apply(state, { projectId, policy }, { index: modIndex }) {
    requireProject(state, projectId);
    const table = state.of(retentionPolicies);
    if (policy) table.put({ projectId, versions: policy.versions, days: policy.days, modIndex });
    else if (table.get(projectId)) table.delete(projectId);
    return null;
  },
  audit: ({ projectId, policy }) => ({
    subject: { type: 'project', id: projectId, projectId },
    summary: policy ? `set retention: versions ${policy.versions}, days ${policy.days}` : 'turn retention off',
  }),
});

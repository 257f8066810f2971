import { reject } from '../../../common/problems/rejected';
import { type ApplyContext, defineCommand } from '../../../storage/consensus/command';
import { stampChange, stampCreation } from '../../../storage/consensus/stamp';
import type { ProtectionEntity } from '../../../access/projects/protection.entity';
import { isWeaker, listedApproversOf, type Protection, protectionOf } from '../../../access/projects/protection.rules';
import { protections } from '../../../access/projects/projects.table';
import { projectRole } from '../../../access/roles/roles.permissions';
import { requireActor } from '../../../access/users/users.permissions';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import { requireProtectedLinks } from '../../../content/shares/link-protection.rules';

export interface SetProtection extends Protection {
  readonly projectId: string;
}

/** Project admins can add or tighten protection. So that they cannot bypass it, only system administrators weaken it. */
export const setProtection = defineCommand<SetProtection, ProtectionEntity>({
  type: 'protection.set',
  version: 1,
  since: 3,
  requires: projectRole('admin'),
  allowsApiTokens: 'manage',
  apply: (state, { projectId, approvals, undoHours, emergency }, context) =>
    saveProtection(state, { projectId, approvals, undoHours, emergency }, context),
  audit: ({ projectId, approvals, undoHours, emergency }) => ({
    subject: { type: 'project', id: projectId, projectId },
    summary: `protect project: ${approvals} approvals, undo for ${undoHours} hours, emergencies by ${emergency}`,
  }),
});

/**
 * Version 2 can also protect secrets and list who may approve. An omitted field keeps its value. `false` and `[]` clear
 * it.
 */
export interface SetProtectionV2 extends SetProtection {
  readonly secrets?: boolean;
  readonly approvers?: readonly string[];
}

export const setProtectionV2 = defineCommand<SetProtectionV2, ProtectionEntity>({
  ...setProtection,
  version: 2,
  since: 6,
  apply(state, { secrets, approvers, ...settings }, context) {
    // An omitted setting gets no field, so it keeps its value. A cleared one is stored as null.
    const changed: { secrets?: true | null; approvers?: string | null } = {};
    if (secrets !== undefined) changed.secrets = secrets ? true : null;
    if (approvers !== undefined) changed.approvers = approvers.length > 0 ? JSON.stringify(approvers) : null;
    const requested = { ...settings, ...changed };
    return saveProtection(state, requested, context);
  },
  audit(payload, result) {
    const record = setProtection.audit(payload, result);
    // The saved protection includes the fields that the payload omits. A rejected command has only its payload.
    const approvers = result ? listedApproversOf(result) : (payload.approvers ?? []);
    const parts = [record.summary];
    if ((result ?? payload).secrets) parts.push('including secrets');
    if (approvers.length > 0) parts.push(`${approvers.length} listed to approve: ${approvers.join(', ')}`);
    return { ...record, summary: parts.join(', ') };
  },
});

function saveProtection(
  state: WritableState,
  requested: SetProtection & Pick<ProtectionEntity, 'secrets' | 'approvers'>,
  context: ApplyContext,
): ProtectionEntity {
  const current = protectionOf(state, requested.projectId);
  const next = { ...(current ?? stampCreation(context)), ...requested, ...stampChange(context) };
  if (current && isWeaker(current, next) && !requireActor(state, context).isAdmin)
    reject('forbidden', 'A weaker protection needs a system administrator.');
  const protection = state.of(protections).put(next);
  requireProtectedLinks(state, protection.projectId);
  return protection;
}

import { protectionOf } from '../../../access/projects/protection.rules';
import { projectRole } from '../../../access/roles/roles.permissions';
import type { ConfigName } from '../../../common/config-name';
import { reject } from '../../../common/problems/rejected';
import { type ApplyContext, defineCommand } from '../../../storage/consensus/command';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import { configSubject } from '../../configs/config.rules';
import { describeProject, findCopy } from '../../configs/copies/copy.rules';
import { deleteCopy } from '../../configs/copies/write-copies.rules';
import { type Emergency, withIntent } from '../../write-gate/change-intent.rules';
import { recordEmergency } from '../../write-gate/enforce-protection.rules';
import { findEmergencyRejection } from '../../write-gate/write-policy.rules';
import { recordInOtherProject, type ShareResult } from '../share.rules';

export interface UnlinkConfig extends ConfigName {
  readonly emergency?: Emergency | undefined;
}

/** Deletes the consumer's copy. The share remains, so the config can be linked again. */
export const unlinkConfig = defineCommand<UnlinkConfig, ShareResult>({
  type: 'link.delete',
  version: 1,
  since: 8,
  requires: projectRole('admin'),
  apply(state, payload, context) {
    const copy = findCopy(state, payload);
    if (!copy?.sourceProjectId) return reject('share-not-found', `${payload.key} is not linked in this project.`);
    enforceUnlinkProtection(state, payload, 'delete', context);
    deleteCopy(state, copy, { note: `Unlinked from ${describeProject(state, copy.sourceProjectId)}.` }, context);
    return recordInOtherProject(state, copy.sourceProjectId, context);
  },
  audit: (payload, result) => ({
    subject: configSubject(payload),
    summary: withIntent(`unlink config ${payload.key}${result ? ` from ${result.otherProject}` : ''}`, payload),
  }),
});

/** Unlinking opens no undo window, because that undo would recreate the config without the owner's secrets. */
export function enforceUnlinkProtection(
  state: WritableState,
  { projectId, key, emergency }: UnlinkConfig,
  effect: 'delete' | 'detach',
  context: ApplyContext,
): void {
  const protection = protectionOf(state, projectId);
  if (!protection) return;
  if (!emergency || protection.emergency === 'nobody') {
    const emergencyHint = protection.emergency === 'nobody' ? '' : ' In an emergency, give the reason in "emergency".';
    reject(
      'approval-required',
      `Unlinking would ${effect} ${key} in a protected project. A system administrator has to lift the protection first.${emergencyHint}`,
    );
  }
  const rejection = findEmergencyRejection(state, protection, context);
  if (rejection) throw rejection;
  recordEmergency(state, { ...emergency, title: key, projectIds: [projectId] }, context);
}

import type { ConfigName } from '../../common/config-name';
import { reject } from '../../common/problems/rejected';
import type { ApplyContext } from '../../storage/consensus/command';
import type { StateView } from '../../storage/consensus/state/state';
import type { WritableState } from '../../storage/consensus/state/transaction';
import { describeProject } from '../configs/copies/copy.rules';
import type { ConfigShareEntity } from '../configs/tables/config-share.entity';
import { configShares, shareRecords } from '../configs/tables/configs.table';

/** `projectId` is the owner. */
export interface ShareName extends ConfigName {
  readonly consumerId: string;
}

/** The result of a share or link command. */
export interface ShareResult {
  /** The name of the other project, for the audit summary. */
  readonly otherProject: string;
}

/** Also finds a share with a deleted consumer, which the owner must be able to end. */
export const requireShare = (state: StateView, { projectId, key, consumerId }: ShareName): ConfigShareEntity =>
  state.withDeleted(configShares).get(projectId, key, consumerId) ??
  reject('share-not-found', `${key} is not shared with the project ${consumerId}.`);

/** Adds the command's audit record to the audit log of the share's other project. */
export function recordInOtherProject(state: WritableState, projectId: string, { index }: ApplyContext): ShareResult {
  state.append(shareRecords, { projectId, index });
  return { otherProject: describeProject(state, projectId) };
}

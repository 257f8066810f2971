import { findDeletedProject } from '../../access/projects/deleted-project.rules';
import { includesRole } from '../../access/roles/role.rules';
import { nameTeams } from '../../access/roles/team.rules';
import { teamRoles } from '../../access/roles/teams.table';
import type { ConfigName } from '../../common/config-name';
import { reject } from '../../common/problems/rejected';
import type { ApplyContext } from '../../storage/consensus/command';
import type { StateView } from '../../storage/consensus/state/state';
import type { WritableState } from '../../storage/consensus/state/transaction';
import type { ProjectLabelDto } from '../configs/copies/config-source.dto';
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

/** Returns the names of the teams that can change the project's configs. A consumer asks them about a shared change. */
export function nameEditingTeams(state: StateView, projectId: string): readonly string[] {
  const granted = [...state.of(teamRoles).list('byProject', [projectId])];
  const teamIds = granted.filter(({ role }) => includesRole(role, 'editor')).map(({ teamId }) => teamId);
  return nameTeams(state, teamIds).map(({ name }) => name);
}

/** Returns undefined unless the project is deleted and not purged yet. */
export function labelDeletedProject(state: StateView, projectId: string): ProjectLabelDto | undefined {
  const deleted = findDeletedProject(state, projectId);
  if (!deleted) return undefined;
  const { name, parentId } = deleted;
  if (parentId === null) return { projectId, projectName: name, environment: null };
  const projectName = findDeletedProject(state, parentId)?.name ?? describeProject(state, parentId);
  return { projectId, projectName, environment: name };
}

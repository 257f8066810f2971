import { Injectable } from '@nestjs/common';
import { environmentsOf } from '../../access/projects/environment.rules';
import { projects } from '../../access/projects/projects.table';
import { listedApproversOf, passesApproverList, protectionOf } from '../../access/projects/protection.rules';
import { memberIdsOf } from '../../access/roles/members.rules';
import { includesRole, roleIn } from '../../access/roles/role.rules';
import { isProjectAdmin } from '../../access/roles/roles.permissions';
import { requireTeam } from '../../access/roles/team.rules';
import { teamRoles } from '../../access/roles/teams.table';
import { formerEmailOf } from '../../access/users/deleted-users.rules';
import { isSuspended } from '../../access/users/suspension.rules';
import { requireUser } from '../../access/users/user.rules';
import { users } from '../../access/users/users.table';
import type { LeftoverLocationDto, LeftoversDto, ShortApproverListDto } from '../../common/http/leftovers.dto';
import type { RequestContext } from '../../common/http/request-context';
import { mapInSlices } from '../../common/time-slicer';
import { describeProject } from '../../content/configs/copies/copy.rules';
import { labelDeletedProject } from '../../content/shares/share.rules';
import { webhooks } from '../../webhooks/webhooks.table';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { findDeleted } from '../../storage/consensus/deletions/deletion.rules';
import { History } from '../../storage/consensus/history';
import type { StateView } from '../../storage/consensus/state/state';
import { findKeyCreators, validApiKeysOf } from './api-key-creators';
import { listAdministratorIds } from './direct-access.rules';

/** Finds what outlives a user's access: the API keys and webhooks that they created, and gaps among the approvers. */
@Injectable()
export class Leftovers {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
  ) {}

  ofUser(userId: string, context: RequestContext, teamId?: string): Promise<LeftoversDto> {
    const { state } = this.consensus;
    if (formerEmailOf(state, userId) === undefined) requireUser(state, userId);
    const projectIds = teamId === undefined ? listAllProjectIds(state) : listProjectIdsOfTeam(state, teamId);
    return this.#find(userId, projectIds, context);
  }

  ofMember(userId: string, projectId: string, context: RequestContext): Promise<LeftoversDto> {
    const { state } = this.consensus;
    const environmentIds = Array.from(environmentsOf(state, projectId), (environment) => environment.projectId);
    const projectIds = [projectId, ...environmentIds].filter((id) => isProjectAdmin(state, context, id));
    return this.#find(userId, projectIds, context);
  }

  async #find(userId: string, projectIds: readonly string[], { deadline }: RequestContext): Promise<LeftoversDto> {
    const { state, appliedIndex } = this.consensus;
    const keys = projectIds.flatMap((projectId) => validApiKeysOf(state, projectId));
    const creators = await this.history.at(appliedIndex, deadline, (transaction) => findKeyCreators(transaction, keys));
    const apiKeys = keys
      .filter((key) => creators.get(key) === userId)
      .map(({ projectId, name, hint, expiresAt }) => ({ ...locate(state, projectId), name, hint, expiresAt }));
    const ownWebhooks = projectIds
      .flatMap((projectId) => [...state.withDeleted(webhooks).list('byProject', [projectId])])
      .filter(({ id, createdBy }) => createdBy === userId && !findDeleted(state, webhooks, id))
      .map(({ projectId, id, url }) => ({ ...locate(state, projectId), id, host: new URL(url).host }));
    const administratorIds = listAdministratorIds(state);
    const lists = await mapInSlices(projectIds, (id) => findShortApproverList(state, id, userId, administratorIds));
    return {
      apiKeys: apiKeys.sort(byProject),
      webhooks: ownWebhooks.sort(byProject),
      approverLists: lists.filter((list) => list !== undefined).sort(byProject),
    };
  }
}

/** Includes deleted projects, because restoring one also restores its keys and webhooks. */
const listAllProjectIds = (state: StateView): readonly string[] =>
  Array.from(state.withDeleted(projects).all(), ({ id }) => id);

function listProjectIdsOfTeam(state: StateView, teamId: string): readonly string[] {
  requireTeam(state, teamId);
  return Array.from(state.of(teamRoles).list('byTeam', [teamId]), ({ projectId }) => projectId);
}

function locate(state: StateView, projectId: string): LeftoverLocationDto {
  const deleted = labelDeletedProject(state, projectId);
  if (!deleted) return { projectId, project: describeProject(state, projectId) };
  const project = [deleted.projectName, deleted.environment].filter((name) => name !== null).join('/');
  return { projectId, project, isProjectDeleted: true };
}

const byProject = (a: LeftoverLocationDto, b: LeftoverLocationDto): number => a.project.localeCompare(b.project);

function findShortApproverList(
  state: StateView,
  projectId: string,
  leaverId: string,
  administratorIds: readonly string[],
): ShortApproverListDto | undefined {
  const protection = protectionOf(state, projectId);
  if (!protection || listedApproversOf(protection).length === 0) return undefined;
  // A deleted user's teams and groups are gone, so any short list may be due to them.
  if (state.of(users).get(leaverId) && !passesApproverList(state, projectId, leaverId)) return undefined;
  const editorIds = [...memberIdsOf(state, projectId)].filter((id) =>
    includesRole(roleIn(state, projectId, id) ?? 'viewer', 'editor'),
  );
  const { length: remaining } = [...new Set([...editorIds, ...administratorIds])].filter(
    (id) => id !== leaverId && !isSuspended(state, id) && passesApproverList(state, projectId, id),
  );
  const { approvals } = protection;
  return remaining < approvals ? { ...locate(state, projectId), approvals, remaining } : undefined;
}

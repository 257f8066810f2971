import { Injectable } from '@nestjs/common';
import {
  type AffectedEnvironmentDto,
  type DeletionPreviewDto,
  restorableForever,
  unusedPreview,
} from '../../common/http/deletion-preview';
import { TimeSlicer } from '../../common/time-slicer';
import { requireConfig } from '../../content/configs/config.rules';
import { requireNoCopies, requireNoLinkedSources, requireNotCopy } from '../../content/configs/copies/copy.rules';
import { configs } from '../../content/configs/tables/configs.table';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { restoreDeadlineFrom } from '../../storage/consensus/deletions/deletion.rules';
import { countDistinctInstances } from '../../safety/instances/instance';
import { InstancesService } from '../../safety/instances/instances.service';
import { environmentsOf, parseProjectName } from '../../access/projects/environment.rules';
import { projectNamesOf, qualifiedNameOf, requireProject } from '../../access/projects/project.rules';
import { requireUnprotected } from '../../access/projects/protection.rules';
import { isOnlyAdmin } from '../../access/roles/members.rules';
import { projectsWithRole } from '../../access/roles/roles.permissions';
import { tokens } from '../../access/tokens/tokens.table';
import { requireAnotherAdmin, requireUser } from '../../access/users/user.rules';
import type { ConfigName } from '../../common/config-name';
import type { RequestContext } from '../../common/http/request-context';
import { Leftovers } from '../../views/access-review/leftovers';

interface InstanceUsage {
  readonly instances: number;
  readonly unreachableNodeIds: readonly string[];
}

/** Reports what a deletion would remove and how many running instances would be affected. */
@Injectable()
export class DeletionPreviews {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly instances: InstancesService,
    private readonly leftovers: Leftovers,
  ) {}

  async previewProject(projectId: string): Promise<DeletionPreviewDto> {
    const { state } = this.consensus;
    const { name, parentId } = parseProjectName(requireProject(state, projectId));
    requireNoLinkedSources(state, projectId);
    const environments = [...environmentsOf(state, projectId)];
    const projectIds = [projectId, ...environments.map((environment) => environment.projectId)];
    requireUnprotected(state, projectIds);
    const restorableUntil = restoreDeadlineFrom(this.consensus.now);
    const counts = new Map<string, number>();
    const slicer = new TimeSlicer();
    for (const id of projectIds) {
      counts.set(id, this.#countConfigs(id));
      await slicer.next();
    }
    return {
      name,
      ...(parentId !== null && projectNamesOf(state, parentId)),
      configs: counts.get(projectId) ?? 0,
      ...(await this.#summarizeUsage(
        projectId,
        environments.map((environment) => ({
          projectId: environment.projectId,
          name: environment.name,
          configs: counts.get(environment.projectId) ?? 0,
        })),
      )),
      restorableUntil,
    };
  }

  async previewConfig(projectId: string, key: string): Promise<DeletionPreviewDto> {
    const { state } = this.consensus;
    requireNotCopy(state, requireConfig(state, projectId, key));
    requireNoCopies(state, { projectId, key });
    const environmentsWithKey = Array.from(environmentsOf(state, projectId), (environment) => ({
      ...environment,
      configs: 1,
    })).filter((environment) => state.of(configs).get(environment.projectId, key) !== undefined);
    return {
      name: key,
      ...projectNamesOf(state, projectId),
      configs: 1,
      ...(await this.#summarizeUsage(projectId, environmentsWithKey, key)),
      restorableUntil: restorableForever,
    };
  }

  /** A copy is not promoted, so its deletion affects no environment. Only a new link brings it back. */
  async previewCopy({ projectId, key }: ConfigName): Promise<DeletionPreviewDto> {
    return {
      name: key,
      ...projectNamesOf(this.consensus.state, projectId),
      configs: 1,
      ...(await this.#summarizeUsage(projectId, [], key)),
      restorableUntil: null,
    };
  }

  /** Rejects in the same cases as the deletion itself. */
  async previewUser(userId: string, context: RequestContext): Promise<DeletionPreviewDto> {
    const { state, now } = this.consensus;
    const user = requireUser(state, userId);
    if (user.isAdmin) requireAnotherAdmin(state, user);
    const validTokens = [...state.withDeleted(tokens).list('byUser', [userId])]
      .filter(({ expiresAt }) => Date.parse(expiresAt) > now)
      .map(({ id, name, lastUsedOn }) => ({ id, name, lastUsedOn }))
      .sort((a, b) => (a.name < b.name ? -1 : 1));
    const soleAdminOf = [...projectsWithRole(state, userId)]
      .filter((projectId) => isOnlyAdmin(state, projectId, userId))
      .sort((a, b) => (qualifiedNameOf(state, a) < qualifiedNameOf(state, b) ? -1 : 1))
      .map((projectId) => projectNamesOf(state, projectId));
    const leftovers = await this.leftovers.ofUser(userId, context);
    const hasLeftovers = leftovers.apiKeys.length + leftovers.webhooks.length + leftovers.approverLists.length > 0;
    return {
      ...unusedPreview(user.email, restoreDeadlineFrom(now)),
      ...(validTokens.length > 0 && { tokens: validTokens }),
      ...(soleAdminOf.length > 0 && { soleAdminOf }),
      ...(hasLeftovers && { leftovers }),
    };
  }

  #countConfigs(projectId: string): number {
    let count = 0;
    for (const _ of this.consensus.state.of(configs).walk('byProject', [projectId])) count += 1;
    return count;
  }

  async #summarizeUsage(
    projectId: string,
    environments: readonly Omit<AffectedEnvironmentDto, 'instances'>[],
    key?: string,
  ): Promise<Pick<DeletionPreviewDto, 'environments' | 'instances' | 'unreachableNodes'>> {
    const ids = [projectId, ...environments.map((environment) => environment.projectId)];
    const usages = await Promise.all(ids.map((id) => this.#countInstances(id, key)));
    const unreachableNodes = [...new Set(usages.flatMap(({ unreachableNodeIds }) => unreachableNodeIds))].sort();
    return {
      environments: environments.map(({ projectId: id, name, configs: count }, index) => ({
        projectId: id,
        name,
        configs: count,
        instances: usages[index + 1]?.instances ?? 0,
      })),
      instances: usages.reduce((sum, { instances }) => sum + instances, 0),
      ...(unreachableNodes.length > 0 && { unreachableNodes }),
    };
  }

  /** Lost instances, which disappeared without disconnecting, do not count as running. */
  async #countInstances(projectId: string, key: string | undefined): Promise<InstanceUsage> {
    const { items, unreachableNodes, startingNodes } = await this.instances.list(projectId, key);
    return {
      instances: countDistinctInstances(items.filter(({ lost }) => !lost)),
      unreachableNodeIds: [...unreachableNodes, ...startingNodes],
    };
  }
}

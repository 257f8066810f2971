import { Injectable } from '@nestjs/common';
import type { AffectedEnvironmentDto, DeletionPreviewDto } from '../common/http/deletion-preview';
import { withoutEnd } from '../common/http/deletion-preview';
import { Slices } from '../common/slices';
import { listNames } from '../common/problems/list-names';
import { reject } from '../common/problems/rejected';
import { requireConfig } from '../configs/config.rules';
import { configs } from '../configs/configs.table';
import { ConsensusService } from '../consensus/consensus.service';
import { restorableAfter } from '../consensus/deletions/deletion.rules';
import { InstancesService } from '../instances/instances.service';
import { deleteProject } from '../projects/commands/delete-project.command';
import { environmentsOf, placeOf } from '../projects/environment.rules';
import { namedPlaceOf, requireProject } from '../projects/project.rules';

interface Use {
  readonly instances: number;
  readonly unreachable: readonly string[];
}

/** Reports what a deletion would remove and how many running instances would be affected. */
@Injectable()
export class DeletionPreviews {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly instances: InstancesService,
  ) {}

  async project(projectId: string): Promise<DeletionPreviewDto> {
    const { state } = this.consensus;
    const { name, parentId } = placeOf(requireProject(state, projectId));
    const taken = [...environmentsOf(state, projectId)];
    const restorableUntil = restorableAfter(state, deleteProject, this.consensus.now);
    if (restorableUntil === null && taken.length > 0)
      reject(
        'project-has-environments',
        `The project has these environments: ${listNames(taken.map((one) => one.name))}.`,
      );
    const counts = new Map<string, number>();
    const slices = new Slices();
    for (const id of [projectId, ...taken.map((one) => one.projectId)]) {
      counts.set(id, this.#countConfigs(id));
      await slices.next();
    }
    return {
      name,
      ...(parentId !== null && namedPlaceOf(state, parentId)),
      configs: counts.get(projectId) ?? 0,
      ...(await this.#usedBy(
        projectId,
        taken.map((one) => ({ projectId: one.projectId, name: one.name, configs: counts.get(one.projectId) ?? 0 })),
      )),
      restorableUntil,
    };
  }

  async config(projectId: string, key: string): Promise<DeletionPreviewDto> {
    const { state } = this.consensus;
    requireConfig(state, projectId, key);
    const holders = Array.from(environmentsOf(state, projectId), (one) => ({ ...one, configs: 1 })).filter(
      (one) => state.of(configs).get(one.projectId, key) !== undefined,
    );
    return {
      name: key,
      ...namedPlaceOf(state, projectId),
      configs: 1,
      ...(await this.#usedBy(projectId, holders)),
      restorableUntil: withoutEnd,
    };
  }

  #countConfigs(projectId: string): number {
    let count = 0;
    for (const _ of this.consensus.state.of(configs).walk('byProject', [projectId])) count += 1;
    return count;
  }

  async #usedBy(
    projectId: string,
    environments: readonly Omit<AffectedEnvironmentDto, 'instances'>[],
  ): Promise<Pick<DeletionPreviewDto, 'environments' | 'instances' | 'unreachableNodes'>> {
    const ids = [projectId, ...environments.map((one) => one.projectId)];
    const uses = await Promise.all(ids.map((id) => this.#useOf(id)));
    const unreachableNodes = [...new Set(uses.flatMap(({ unreachable }) => unreachable))].sort();
    return {
      environments: environments.map(({ projectId: id, name, configs: count }, at) => ({
        ...{ projectId: id, name, configs: count, instances: uses[at + 1]?.instances ?? 0 },
      })),
      instances: uses.reduce((sum, { instances }) => sum + instances, 0),
      ...(unreachableNodes.length > 0 && { unreachableNodes }),
    };
  }

  /** Lost instances, which disappeared without disconnecting, do not count as running. */
  async #useOf(projectId: string): Promise<Use> {
    const { items, unreachableNodes, startingNodes } = await this.instances.list(projectId);
    return {
      instances: items.filter(({ lost }) => !lost).length,
      unreachable: [...unreachableNodes, ...startingNodes],
    };
  }
}

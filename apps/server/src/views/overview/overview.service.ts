import { Injectable } from '@nestjs/common';
import { projectsVisibleTo } from '../../changes/changesets/visible-projects';
import type { RequestContext } from '../../common/http/request-context';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { InstancesService } from '../../delivery/instances/instances.service';
import { requireProject, toListedProject } from '../../access/projects/project.rules';
import type { SearchProjectsQuery } from '../../access/projects/projects.dto';
import { ProjectsService } from '../../access/projects/projects.service';
import { environments } from '../../access/projects/projects.table';
import { safeguardsOf } from '../../content/write-gate/safeguards.rules';
import type { OverviewDto } from './overview.dto';

@Injectable()
export class OverviewService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly projects: ProjectsService,
    private readonly instances: InstancesService,
  ) {}

  async get(query: SearchProjectsQuery, context: RequestContext): Promise<OverviewDto> {
    const { state } = this.consensus;
    const page = this.projects.list({ ...query, include: 'environments-without-base' }, context);
    const visible = projectsVisibleTo(state, context);
    const load = (id: string) => toListedProject(state, context, requireProject(state, id));
    // The state is read before waiting for the other nodes, because a project may be deleted in the meantime.
    const families = page.items.map(({ id }) => {
      const project = load(id);
      const readable = Array.from(state.of(environments).list('byParent', [id]), (row) => row.projectId).filter(
        (environmentId) => visible?.has(environmentId) ?? true,
      );
      const statuses = [project, ...readable.map(load)].map((each) => ({
        id: each.id,
        environment: each.environment,
        isProtected: each.isProtected,
        requiresRollouts: Boolean(safeguardsOf(state, each.id)?.stages),
      }));
      return { project, statuses };
    });
    const { connectionsOf, unreachableNodes } = await this.instances.summarize(
      families.flatMap(({ statuses }) => statuses.map(({ id }) => id)),
    );
    const items = families.map(({ project: { id, name, parentName, description }, statuses }) => ({
      id,
      name,
      parentName,
      description,
      environments: statuses.map((status) => ({ ...status, connections: connectionsOf(status.id) })),
    }));
    return { items, nextCursor: page.nextCursor, unreachableNodes };
  }
}

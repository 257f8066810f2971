import { Injectable } from '@nestjs/common';
import { projectsVisibleTo } from '../../changes/changesets/visible-projects';
import type { RequestContext } from '../../common/http/request-context';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { LoggedWindows } from '../../safety/change-health/log/logged-windows';
import { failingAppsOf } from '../../safety/change-health/rule/window.rules';
import { InstancesService } from '../../safety/instances/instances.service';
import { requireProject, toListedProject } from '../../access/projects/project.rules';
import { ProjectsService } from '../../access/projects/projects.service';
import { environments } from '../../access/projects/projects.table';
import { safeguardsOf } from '../../content/write-gate/safeguards.rules';
import type { OverviewDto, OverviewQuery } from './overview.dto';
import { placeProjectsFor, toSortPrefix } from './project-placement';
import { isTemplate } from './templates';
import { listWaitingLinks } from './waiting-links';

@Injectable()
export class OverviewService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly projects: ProjectsService,
    private readonly instances: InstancesService,
    private readonly windows: LoggedWindows,
  ) {}

  async get(query: OverviewQuery, context: RequestContext): Promise<OverviewDto> {
    const { state } = this.consensus;
    const visible = projectsVisibleTo(state, context);
    const readableEnvironmentsOf = (projectId: string): readonly string[] =>
      Array.from(state.of(environments).list('byParent', [projectId]), (row) => row.projectId).filter(
        (environmentId) => visible?.has(environmentId) ?? true,
      );
    const isFailing = (projectId: string): boolean =>
      [projectId, ...readableEnvironmentsOf(projectId)].some((id) => this.#hasFailingApp(id));
    const placementOf = query.grouped ? placeProjectsFor(state, context, isFailing) : undefined;
    const page = this.projects.list(
      { ...query, include: 'environments-without-base', ...(placementOf && { sort: 'name' }) },
      context,
      placementOf && ((projectId) => toSortPrefix(placementOf(projectId))),
    );
    const load = (id: string) => toListedProject(state, context, requireProject(state, id));
    // The state is read before waiting for the other nodes, because a project may be deleted in the meantime.
    const families = page.items.map(({ id }) => {
      const project = load(id);
      const statuses = [project, ...readableEnvironmentsOf(id).map(load)].map((each) => ({
        id: each.id,
        environment: each.environment,
        isProtected: each.isProtected,
        requiresRollouts: Boolean(safeguardsOf(state, each.id)?.stages),
      }));
      const projectIds = statuses.map((status) => status.id);
      const placement = { ...placementOf?.(id), isTemplate: isTemplate(state, { id, name: project.name, projectIds }) };
      return { project, statuses, placement };
    });
    const waitingLinks = query.waitingLinks ? listWaitingLinks(state, context) : undefined;
    const { connectionsOf, unreachableNodes } = await this.instances.summarize(
      families.flatMap(({ statuses }) => statuses.map(({ id }) => id)),
    );
    const items = families.map(({ project: { id, name, parentName, description }, statuses, placement }) => ({
      id,
      name,
      parentName,
      description,
      environments: statuses.map((status) => ({ ...status, connections: connectionsOf(status.id) })),
      ...placement,
    }));
    return { items, nextCursor: page.nextCursor, unreachableNodes, waitingLinks };
  }

  #hasFailingApp(projectId: string): boolean {
    const window = this.windows.openIn(projectId);
    return window !== undefined && failingAppsOf(window).length > 0;
  }
}

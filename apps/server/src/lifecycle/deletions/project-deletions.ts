import { Injectable } from '@nestjs/common';
import { environmentsOf } from '../../access/projects/environment.rules';
import type { DeleteProjectQuery } from '../../access/projects/projects.dto';
import { ProjectsService } from '../../access/projects/projects.service';
import { deleteProjectV3 } from '../../changes/change-requests/commands/delete-project.command';
import type { RequestContext } from '../../common/http/request-context';
import { WarningReport } from '../../common/http/warning-report';
import { FollowedConfigs } from '../../safety/change-health/api/followed-configs';
import { ConsensusService } from '../../storage/consensus/consensus.service';

/** Deletes projects and environments. One that has running instances is deleted only if the request accepts that. */
@Injectable()
export class ProjectDeletions {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly projects: ProjectsService,
    private readonly followed: FollowedConfigs,
  ) {}

  delete(projectId: string, query: DeleteProjectQuery, context: RequestContext): Promise<void> {
    const checkRisks = async (): Promise<void> => {
      const report = new WarningReport(query);
      if (report.accepts('deletes-followed-config')) return;
      const environmentIds = Array.from(environmentsOf(this.consensus.state, projectId), (each) => each.projectId);
      report.record(await this.followed.findInProjects([projectId, ...environmentIds]));
    };
    return this.projects.delete(projectId, context, query.include, deleteProjectV3, checkRisks);
  }
}

import { Injectable } from '@nestjs/common';
import type { RequestContext } from '../../../common/http/request-context';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import { environmentOf, environmentsOf } from '../../../access/projects/environment.rules';
import { projects } from '../../../access/projects/projects.table';
import { actorName } from '../../../access/roles/actor-name.rules';
import { visibleProjectIds } from '../../../access/roles/roles.permissions';
import type { ConfigRevisionEntity } from '../tables/config-revision.entity';
import type { LastChangeDto } from './last-changes.dto';

/**
 * Makes one index lookup per project or environment, regardless of the number of revisions, and keeps the newest per
 * project. Results stay in the requested order, because clients of earlier releases received them that way.
 * The revisions of a changeset share one index, so the first key represents it.
 */
const newestPerProjectSql = `SELECT DISTINCT ON (project) project, project_id AS "sourceId", key, version, operation,
    created_at AS "createdAt", created_by AS "createdBy"
  FROM unnest($1::text[], $2::integer[]) AS sources(id, project), LATERAL (
    SELECT * FROM config_revisions WHERE project_id = sources.id ORDER BY mod_index DESC, key LIMIT 1
  ) AS newest
  ORDER BY project, mod_index DESC, key, project_id`;

interface LastChangeRow extends Pick<ConfigRevisionEntity, 'key' | 'version' | 'operation' | 'createdBy'> {
  /** The project's position in the request. */
  readonly project: number;
  /** The ID of the project or one of its environments. */
  readonly sourceId: string;
  readonly createdAt: Date | string;
}

export interface LastChangesFilter {
  readonly projectIds: readonly string[];
  /** Whether changes in a project's environments count as changes in that project. */
  readonly withEnvironments: boolean;
}

/** Finds the latest config change in each project. Reads from PostgreSQL, because that change may be a deletion. */
@Injectable()
export class LastChanges {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
  ) {}

  async find(
    { projectIds, withEnvironments }: LastChangesFilter,
    context: RequestContext,
  ): Promise<readonly LastChangeDto[]> {
    const { state, appliedIndex } = this.consensus;
    const accessibleIds = visibleProjectIds(state, context);
    const accessibleIdSet = accessibleIds && new Set(accessibleIds);
    const isVisible = (id: string): boolean =>
      (accessibleIdSet?.has(id) ?? true) && state.of(projects).get(id) !== undefined;
    const visibleIds = [...new Set(projectIds)].filter(isVisible);
    const sources = visibleIds.flatMap((projectId, project) => {
      const environments = withEnvironments
        ? Array.from(environmentsOf(state, projectId), (environment) => environment.projectId)
        : [];
      return [projectId, ...environments.filter(isVisible)].map((id) => ({ id, project }));
    });
    const columns = [sources.map(({ id }) => id), sources.map(({ project }) => project)];
    const rows = await this.history.at(appliedIndex, context.deadline, (transaction) =>
      transaction.query<LastChangeRow[]>(newestPerProjectSql, columns),
    );
    return rows.map(({ project, sourceId, ...row }) => ({
      projectId: visibleIds[project] ?? sourceId,
      ...row,
      ...(sourceId !== visibleIds[project] && { environment: environmentOf(state, sourceId)?.name }),
      createdAt: new Date(row.createdAt).toISOString(),
      createdByName: actorName(state, context, row.createdBy, [sourceId]),
    }));
  }
}

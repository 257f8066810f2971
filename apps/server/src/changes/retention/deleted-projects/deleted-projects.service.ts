import { Injectable } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import { projects } from '../../../access/projects/projects.table';
import { type Page, type PageQuery, parseCursorIndex, toPage } from '../../../common/http/pagination/page';
import type { RequestContext } from '../../../common/http/request-context';
import { reject } from '../../../common/problems/rejected';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { deletions } from '../../../storage/consensus/deletions/deletions.table';
import { History } from '../../../storage/consensus/history';
import type { DeletedProjectDto, ProjectErasureDto } from './deleted-projects.dto';
import { eraseProjectHistory, requirePurged } from './erase-project-history.command';
import { remainingItemsSql } from './project-erasures.table';

/** Every node erases a part in one statement, which must stay far below the database's statement timeout. */
export const maxRowsPerPart = 2_000;
const maxBytesPerPart = 32 * 1024 ** 2;

/** The audit record with which a project or environment was removed. The driver returns log indexes as strings. */
interface Removal {
  readonly index: string;
  readonly at: Date;
  readonly projectId: string;
  /** The project's own ID, unless it was an environment. */
  readonly baseId: string;
  readonly summary: string;
  /** The history is erased up to this log index, and completely once that has reached `index`. */
  readonly erasedIndex: string;
}

/** Only the audit log remembers a purged project. Version 1 of `project.delete` removed it immediately. */
const removalsSql = `WITH removals AS (
    SELECT index, at, subject_id AS "projectId", project_id AS "baseId", summary,
      (SELECT coalesce(max(last_index), 0) FROM project_erasures WHERE project_id = subject_id) AS "erasedIndex"
    FROM audit_records WHERE command IN ('project.remove@1', 'project.delete@1') AND outcome = 'applied'
  )`;

/** An environment is listed only while its base project is not, because erasing the base covers it. */
const pageSql = `${removalsSql} SELECT * FROM removals WHERE index > $1 AND "erasedIndex" < index
  AND ("projectId" = "baseId" OR "baseId" NOT IN (SELECT "projectId" FROM removals)) ORDER BY index LIMIT $2`;

/** A base project comes last, as it is removed after its environments, and so stays listed until all are erased. */
const familySql = `${removalsSql} SELECT * FROM removals WHERE $1 IN ("projectId", "baseId") ORDER BY index`;

/** Selects the log index at which a part that starts at $2 is full, or null if the rest of the history fits. */
const partEndSql = `SELECT min(index) AS index FROM (
    SELECT index, count(*) OVER earlier AS row_count, sum(bytes) OVER earlier AS total_bytes FROM (
      (SELECT mod_index AS index, pg_column_size(content) AS bytes FROM config_revisions
        WHERE project_id = $1 AND mod_index >= $2 ORDER BY mod_index LIMIT ${maxRowsPerPart})
      UNION ALL
      (SELECT index, coalesce(pg_column_size(content), pg_column_size(patch)) FROM request_items
        WHERE ${remainingItemsSql} AND index >= $2 ORDER BY index LIMIT ${maxRowsPerPart})
    ) AS written WINDOW earlier AS (ORDER BY index)
  ) AS totals WHERE row_count >= ${maxRowsPerPart} OR total_bytes >= ${maxBytesPerPart}`;

/** Finds the projects that can no longer be restored, and erases the values in their history. */
@Injectable()
export class DeletedProjectsService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
  ) {}

  async list({ limit, cursor }: PageQuery, context: RequestContext): Promise<Page<DeletedProjectDto>> {
    const after = cursor === undefined ? 0 : parseCursorIndex(cursor);
    const removals = await this.#query<Removal>(pageSql, [after, limit + 1], context);
    return toPage(
      removals,
      { limit, maxBytes: Infinity },
      (removal) => this.#describe(removal),
      ({ index }) => [index],
    );
  }

  #describe({ projectId, baseId, summary, at }: Removal): DeletedProjectDto {
    const { state } = this.consensus;
    const base = state.of(projects).get(baseId) ?? state.of(deletions).get(baseId);
    return { id: projectId, summary, parentName: base?.name ?? null, removedAt: at.toISOString() };
  }

  /** Erases part after part, until half of the request's time has passed. */
  async erase(projectId: string, context: RequestContext): Promise<ProjectErasureDto> {
    requirePurged(this.consensus.state, projectId);
    const reservedMs = context.deadline.remainingMs / 2;
    for (;;) {
      const family = await this.#query<Removal>(familySql, [projectId], context);
      if (family.length === 0) reject('project-not-found', 'No deleted project has this ID.');
      const next = family.find(({ index, erasedIndex }) => Number(erasedIndex) < Number(index));
      if (!next) return { isComplete: true };
      await this.#eraseNextPart(next, context);
      if (context.deadline.remainingMs < reservedMs) return { isComplete: false };
    }
  }

  async #eraseNextPart({ projectId, index, erasedIndex }: Removal, context: RequestContext): Promise<void> {
    const firstIndex = Number(erasedIndex) + 1;
    const [end] = await this.#query<{ index: string | null }>(partEndSql, [projectId, firstIndex], context);
    const part = { projectId, firstIndex, lastIndex: Number(end?.index ?? index) };
    // Each part is a command of its own. Repeating one changes nothing.
    await this.consensus.execute(eraseProjectHistory, part, { ...context, commandId: randomUUID() });
  }

  #query<Row>(sql: string, parameters: unknown[], { deadline }: RequestContext): Promise<readonly Row[]> {
    return this.history.at(this.consensus.appliedIndex, deadline, (transaction) =>
      transaction.query<Row[]>(sql, parameters),
    );
  }
}

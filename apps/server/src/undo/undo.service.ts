import { Injectable } from '@nestjs/common';
import { JsonText } from '@config-guardian/values';
import type { ItemWithRevisions } from '../changesets/changeset-history';
import { ChangesetHistory } from '../changesets/changeset-history';
import { lastVersionOf } from '../changesets/changeset.rules';
import type { Proposal } from '../changesets/proposed-changes';
import { ProposedChanges } from '../changesets/proposed-changes';
import { projectsVisibleTo } from '../changesets/visible-projects';
import type { ChangeInput } from '../changesets/change-input';
import type { RequestContext } from '../common/http/request-context';
import { reject } from '../common/problems/rejected';
import { baseVersionOf } from '../configs/config-base.rules';
import { ConfigRevisionEntity } from '../configs/config-revision.entity';
import { ConsensusService } from '../consensus/consensus.service';
import { History } from '../consensus/history';
import { TextMerge } from '../environments/merge/text-merge';
import { projects } from '../projects/projects.table';
import { planUndo } from './undo-planner';

/** A single-config change is identified by its audit record. A changeset has its own row. */
const changeByIndexSql = `SELECT changesets.id AS "changesetId", records.project_id AS "projectId", records.subject_id AS key,
    records.version_after AS version
  FROM audit_records AS records LEFT JOIN changesets USING (index)
  WHERE index = $1 AND outcome = 'applied' AND (changesets.id IS NOT NULL OR subject_type = 'config')`;

const changeNotFoundMessage = 'No config change has this index, or you do not have access to its projects.';

interface ChangeRow {
  readonly changesetId: string | null;
  readonly projectId: string | null;
  readonly key: string;
  readonly version: number | null;
}

/** Computes the changes needed to undo an earlier change. */
@Injectable()
export class UndoService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly changesets: ChangesetHistory,
    private readonly textMerge: TextMerge,
    private readonly proposals: ProposedChanges,
  ) {}

  async propose(index: number, context: RequestContext): Promise<Proposal> {
    const items = await this.#loadItems(index, context);
    return this.proposals.propose(this.#generateUndoChanges(items), context);
  }

  async #loadItems(index: number, context: RequestContext): Promise<readonly ItemWithRevisions[]> {
    const { appliedIndex, state } = this.consensus;
    const [row] = await this.history.at(appliedIndex, context.deadline, (transaction) =>
      transaction.query<ChangeRow[]>(changeByIndexSql, [index]),
    );
    if (row && row.changesetId !== null) {
      const { items, isPartial } = await this.changesets.find(row.changesetId, context);
      if (isPartial) reject('forbidden', 'This change also affects projects that you do not have access to.');
      return items.filter(({ version, previousVersion }) => version !== previousVersion);
    }
    const { projectId = null, key = '', version = null } = row ?? {};
    if (projectId === null || version === null) return reject('changeset-not-found', changeNotFoundMessage);
    const isVisible = projectsVisibleTo(state, context)?.has(projectId) ?? true;
    if (!isVisible || !state.of(projects).get(projectId)) reject('changeset-not-found', changeNotFoundMessage);
    return [await this.#loadItem(projectId, key, version, context)];
  }

  async #loadItem(
    projectId: string,
    key: string,
    version: number,
    { deadline }: RequestContext,
  ): Promise<ItemWithRevisions> {
    const [after, previous] = await this.history.at(this.consensus.appliedIndex, deadline, async (transaction) => {
      const revisions = transaction.getRepository(ConfigRevisionEntity);
      return [
        await revisions.findOneByOrFail({ projectId, key, version }),
        await revisions.findOneBy({ projectId, key, version: version - 1 }),
      ] as const;
    });
    const before = previous?.operation === 'delete' ? null : previous;
    const baseBefore = previous?.baseVersion ?? null;
    const { operation } = after;
    return { projectId, key, operation, version, previousVersion: before?.version ?? null, before, after, baseBefore };
  }

  async *#generateUndoChanges(items: readonly ItemWithRevisions[]): AsyncGenerator<ChangeInput, void> {
    for (const item of items) {
      const { projectId, key } = item;
      const {
        current,
        content: text,
        schemaId,
        baseVersionField,
      } = await planUndo(this.consensus.state, this.textMerge, item);
      const restoresSchema = current !== undefined && current.schemaId !== schemaId;
      if (text === (current?.content ?? null) && !restoresSchema) continue;
      const { state } = this.consensus;
      const restoresBaseVersion =
        baseVersionField.baseVersion !== undefined && baseVersionField.baseVersion !== baseVersionOf(state, item);
      const target = { projectId, key, ...(restoresBaseVersion && baseVersionField) };
      const expectedVersion = current?.version ?? lastVersionOf(state, item);
      if (text === null) yield { ...target, operation: 'delete', expectedVersion };
      else {
        const content = new JsonText(text);
        if (current)
          yield { ...target, operation: 'update', ...(restoresSchema && { schemaId }), content, expectedVersion };
        else yield { ...target, operation: 'create', schemaId, content, expectedVersion };
      }
    }
  }
}

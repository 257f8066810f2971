import { Injectable } from '@nestjs/common';
import { JsonText } from '@config-guardian/values';
import type { ItemWithRevisions } from '../changesets/changeset-history';
import { ChangesetHistory } from '../changesets/changeset-history';
import { lastVersionOf } from '../changesets/changeset.rules';
import type { Proposal } from '../changesets/proposed-changes';
import { ProposedChanges } from '../changesets/proposed-changes';
import { visibleTo } from '../changesets/visible-projects';
import type { WantedChange } from '../changesets/wanted-change';
import type { RequestContext } from '../common/http/request-context';
import { reject } from '../common/problems/rejected';
import { baseVersionOf } from '../configs/config-base.rules';
import { ConfigRevisionEntity } from '../configs/config-revision.entity';
import { ConsensusService } from '../consensus/consensus.service';
import { History } from '../consensus/history';
import { TextMerge } from '../environments/merge/text-merge';
import { projects } from '../projects/projects.table';
import { takeBack } from '../requests/taken-back';

/** A single-config change is identified by its audit record. A changeset has its own row. */
const changeAt = `SELECT changesets.id AS "changesetId", records.project_id AS "projectId", records.subject_id AS key,
    records.version_after AS version
  FROM audit_records AS records LEFT JOIN changesets USING (index)
  WHERE index = $1 AND outcome = 'applied' AND (changesets.id IS NOT NULL OR subject_type = 'config')`;

const unknownChange = 'No config change has this index, or you do not have access to its projects.';

interface ChangeAt {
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
    private readonly texts: TextMerge,
    private readonly proposals: ProposedChanges,
  ) {}

  async propose(index: number, context: RequestContext): Promise<Proposal> {
    const items = await this.#itemsAt(index, context);
    return this.proposals.of(this.#changesBack(items), context);
  }

  async #itemsAt(index: number, context: RequestContext): Promise<readonly ItemWithRevisions[]> {
    const { appliedIndex, state } = this.consensus;
    const [found] = await this.history.at(appliedIndex, context.deadline, (transaction) =>
      transaction.query<ChangeAt[]>(changeAt, [index]),
    );
    if (found && found.changesetId !== null) {
      const { items, isPartial } = await this.changesets.find(found.changesetId, context);
      if (isPartial) reject('forbidden', 'This change also affects projects that you do not have access to.');
      return items.filter(({ version, previousVersion }) => version !== previousVersion);
    }
    const { projectId = null, key = '', version = null } = found ?? {};
    if (projectId === null || version === null) return reject('changeset-not-found', unknownChange);
    const isSeen = visibleTo(state, context)?.has(projectId) ?? true;
    if (!isSeen || !state.of(projects).get(projectId)) reject('changeset-not-found', unknownChange);
    return [await this.#itemOf(projectId, key, version, context)];
  }

  async #itemOf(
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

  async *#changesBack(items: readonly ItemWithRevisions[]): AsyncGenerator<WantedChange, void> {
    for (const item of items) {
      const { projectId, key } = item;
      const { own, content: text, schemaId, origin } = await takeBack(this.consensus.state, this.texts, item);
      const isSchemaBack = own !== undefined && own.schemaId !== schemaId;
      if (text === (own?.content ?? null) && !isSchemaBack) continue;
      const { state } = this.consensus;
      const isMoved = origin.baseVersion !== undefined && origin.baseVersion !== baseVersionOf(state, item);
      const place = { projectId, key, ...(isMoved && origin) };
      const expectedVersion = own?.version ?? lastVersionOf(state, item);
      if (text === null) yield { ...place, operation: 'delete', expectedVersion };
      else {
        const content = new JsonText(text);
        if (own) yield { ...place, operation: 'update', ...(isSchemaBack && { schemaId }), content, expectedVersion };
        else yield { ...place, operation: 'create', schemaId, content, expectedVersion };
      }
    }
  }
}

import { Injectable } from '@nestjs/common';
import type { Page } from '../common/http/page';
import type { RequestContext } from '../common/http/request-context';
import { JsonText, shorten } from '@config-guardian/values';
import { requireRoomForEmergency } from '../approvals/change-request.rules';
import { reject, Rejected } from '../common/problems/rejected';
import type { InputError } from '../common/problems/rejected';
import { Slices } from '../common/slices';
import { ConsensusService } from '../consensus/consensus.service';
import { ChangesetHistory } from './changeset-history';
import type { ChangesetAnswer, ItemWithRevisions } from './changeset-history';
import { answerOf, withAuthor } from './changeset-history';
import { ChangesetWriter } from './changeset-writer';
import type { WantedChangeset } from './changeset-writer';
import { projectsOf } from './changeset.rules';
import type { DryRunItem } from './dry-run-item';
import type { CreateChangesetDto, ListChangesetsQuery, RevertChangesetDto } from './changesets.dto';
import { applyChangeset } from './commands/apply-changeset.command';
import type { WantedChange } from './wanted-change';
import { wantedChanges } from './wanted-change';

/** The result of a dry run. It has no ID or index because nothing was written. */
export type DryRunAnswer = Omit<ChangesetAnswer<DryRunItem>, 'id' | 'index'> & { readonly valid: boolean };

const longestTitle = 200;

@Injectable()
export class ChangesetsService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly writer: ChangesetWriter,
    private readonly history: ChangesetHistory,
  ) {}

  list(query: ListChangesetsQuery, context: RequestContext): Promise<Page<ChangesetAnswer>> {
    this.consensus.requireUnderstood(applyChangeset);
    return this.history.list(query, context);
  }

  get(id: string, context: RequestContext) {
    this.consensus.requireUnderstood(applyChangeset);
    return this.history.get(id, context);
  }

  async create(dto: CreateChangesetDto, context: RequestContext): Promise<ChangesetAnswer | DryRunAnswer> {
    this.consensus.requireUnderstood(applyChangeset);
    const { title, note, emergency } = dto;
    const items = await wantedChanges(dto.items);
    return this.#make({ title, note: note || null, reverts: null, emergency, items }, dto, context);
  }

  /** Applies the inverse of a changeset, provided that none of its configs has changed since. */
  async revert(id: string, dto: RevertChangesetDto, context: RequestContext): Promise<ChangesetAnswer | DryRunAnswer> {
    this.consensus.requireUnderstood(applyChangeset);
    const repeated = this.consensus.findRepeated<{ readonly id: string }>(context);
    if (repeated) return this.history.findOutcome(repeated.result.id, context);
    const changeset = await this.history.find(id, context);
    const { title, items, isPartial } = changeset;
    if (isPartial) reject('forbidden', 'This changeset also affects projects that you do not have access to.');
    const about = {
      title: shorten(`Revert: ${title}`, longestTitle),
      note: dto.note || null,
      reverts: id,
      emergency: dto.emergency,
    };
    const slices = new Slices();
    const wanted: WantedChange[] = [];
    for (const item of items) {
      wanted.push(revertOf(item));
      await slices.next();
    }
    const explain = (errors: readonly InputError[]) => namingEarlierRevert(errors, changeset);
    try {
      const made = await this.#make({ ...about, items: wanted }, dto, context);
      if (!('valid' in made)) return made;
      return { ...made, items: made.items.map((item) => ({ ...item, errors: explain(item.errors) })) };
    } catch (error) {
      if (!(error instanceof Rejected) || !error.detail.errors) throw error;
      throw new Rejected(error.code, { ...error.detail, errors: explain(error.detail.errors) });
    }
  }

  async #make(
    wanted: WantedChangeset,
    { dryRun = false }: { readonly dryRun?: boolean },
    context: RequestContext,
  ): Promise<ChangesetAnswer | DryRunAnswer> {
    const { title, note } = wanted;
    const about = { title, note, revertedBy: null, createdBy: context.actorId };
    if (wanted.emergency && !this.consensus.keptOutcome(context))
      for (const projectId of projectsOf(wanted.items))
        requireRoomForEmergency(this.consensus.state, context, projectId);
    if (dryRun) {
      const items = await this.writer.dryRun(wanted, context);
      const valid = items.every(({ errors }) => errors.length === 0);
      const createdAt = new Date(this.consensus.now).toISOString();
      return withAuthor(this.consensus.state, context, { valid, ...about, createdAt, items });
    }
    const { result, repeated } = await this.writer.write(wanted, context);
    const written = repeated ? undefined : answerOf(this.consensus.state, wanted, result, context);
    return written ?? this.history.findOutcome(result.id, context);
  }
}

/** Builds the inverse of an item. It only applies if the item is still the config's latest change. */
function revertOf(item: ItemWithRevisions): WantedChange {
  const { projectId, key, operation, version, previousVersion, before, after, baseBefore } = item;
  const isMoved = (after?.baseVersion ?? null) !== baseBefore;
  const place = { projectId, key, expectedVersion: version, ...(isMoved && { baseVersion: baseBefore }) };
  if (operation === 'create') return { ...place, operation: 'delete' };
  if (!before || before.content === null || previousVersion === null)
    throw new Error(`version ${previousVersion} of ${key} is missing from the history`);
  if (operation === 'rollback') return { ...place, operation: 'rollback', targetVersion: previousVersion };
  const { schemaId } = before;
  const content = new JsonText(before.content);
  return { ...place, operation: operation === 'delete' ? 'create' : 'update', schemaId, content };
}

/** Rewords version conflicts that were caused by an earlier revert, so that they name that revert. */
function namingEarlierRevert(
  errors: readonly InputError[],
  { revertedBy, items }: Pick<ChangesetAnswer, 'revertedBy' | 'items'>,
): readonly InputError[] {
  if (revertedBy === null) return errors;
  const message = `The changeset was already reverted by ${revertedBy}.`;
  return errors.map((error) => {
    const item = items[Number(error.pointer?.split('/')[2])];
    return item && error.currentVersion === item.version + 1 ? { ...error, message } : error;
  });
}

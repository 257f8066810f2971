import { Injectable } from '@nestjs/common';
import type { Page } from '../common/http/page';
import type { RequestContext } from '../common/http/request-context';
import { JsonText, shorten } from '@config-guardian/values';
import { enforceEmergencyLimit } from '../change-requests/core/change-request.rules';
import { reject, Rejected } from '../common/problems/rejected';
import type { InputError } from '../common/problems/rejected';
import { TimeSlicer } from '../common/time-slicer';
import { ConsensusService } from '../consensus/consensus.service';
import { ChangesetHistory } from './changeset-history';
import type { ChangesetResponse, ItemWithRevisions } from './changeset-history';
import { toChangesetResponse, withAuthor } from './changeset-history';
import { ChangesetWriter } from './changeset-writer';
import type { ChangesetInput } from './changeset-writer';
import { projectsOf } from './changeset.rules';
import type { DryRunItem } from './dry-run-item';
import type { CreateChangesetDto, ListChangesetsQuery, RevertChangesetDto } from './changesets.dto';
import { applyChangeset } from './commands/apply-changeset.command';
import type { ChangeInput } from './change-input';
import { parseChangeInputs } from './change-input';

/** The result of a dry run. It has no ID or index because nothing was written. */
export type DryRunResponse = Omit<ChangesetResponse<DryRunItem>, 'id' | 'index'> & { readonly valid: boolean };

const maxTitleLength = 200;

/** Creates, reverts and reads changesets for the HTTP API. */
@Injectable()
export class ChangesetsService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly writer: ChangesetWriter,
    private readonly history: ChangesetHistory,
  ) {}

  list(query: ListChangesetsQuery, context: RequestContext): Promise<Page<ChangesetResponse>> {
    this.consensus.requireSupported(applyChangeset);
    return this.history.list(query, context);
  }

  get(id: string, context: RequestContext) {
    this.consensus.requireSupported(applyChangeset);
    return this.history.get(id, context);
  }

  async create(dto: CreateChangesetDto, context: RequestContext): Promise<ChangesetResponse | DryRunResponse> {
    this.consensus.requireSupported(applyChangeset);
    const { title, note, emergency } = dto;
    const items = await parseChangeInputs(dto.items);
    return this.#applyOrDryRun({ title, note: note || null, reverts: null, emergency, items }, dto, context);
  }

  /** Applies the inverse of a changeset, provided that none of its configs has changed since. */
  async revert(
    id: string,
    dto: RevertChangesetDto,
    context: RequestContext,
  ): Promise<ChangesetResponse | DryRunResponse> {
    this.consensus.requireSupported(applyChangeset);
    const repeated = this.consensus.findRepeated<{ readonly id: string }>(context);
    if (repeated) return this.history.findOutcome(repeated.result.id, context);
    const changeset = await this.history.find(id, context);
    const { title, items, isPartial } = changeset;
    if (isPartial) reject('forbidden', 'This changeset also affects projects that you do not have access to.');
    const metadata = {
      title: shorten(`Revert: ${title}`, maxTitleLength),
      note: dto.note || null,
      reverts: id,
      emergency: dto.emergency,
    };
    const slicer = new TimeSlicer();
    const inverseItems: ChangeInput[] = [];
    for (const item of items) {
      inverseItems.push(invertItem(item));
      await slicer.next();
    }
    const explain = (errors: readonly InputError[]) => explainAlreadyReverted(errors, changeset);
    try {
      const response = await this.#applyOrDryRun({ ...metadata, items: inverseItems }, dto, context);
      if (!('valid' in response)) return response;
      return { ...response, items: response.items.map((item) => ({ ...item, errors: explain(item.errors) })) };
    } catch (error) {
      if (!(error instanceof Rejected) || !error.detail.errors) throw error;
      throw new Rejected(error.code, { ...error.detail, errors: explain(error.detail.errors) });
    }
  }

  async #applyOrDryRun(
    input: ChangesetInput,
    { dryRun = false }: { readonly dryRun?: boolean },
    context: RequestContext,
  ): Promise<ChangesetResponse | DryRunResponse> {
    const { title, note } = input;
    const metadata = { title, note, revertedBy: null, createdBy: context.actorId };
    if (input.emergency && !this.consensus.findStoredOutcome(context))
      for (const projectId of projectsOf(input.items)) enforceEmergencyLimit(this.consensus.state, context, projectId);
    if (dryRun) {
      const items = await this.writer.dryRun(input, context);
      const valid = items.every(({ errors }) => errors.length === 0);
      const createdAt = new Date(this.consensus.now).toISOString();
      return withAuthor(this.consensus.state, context, { valid, ...metadata, createdAt, items });
    }
    const { result, repeated } = await this.writer.write(input, context);
    const written = repeated ? undefined : toChangesetResponse(this.consensus.state, input, result, context);
    return written ?? this.history.findOutcome(result.id, context);
  }
}

/** Builds the item that undoes `item`. It can only be applied if `item` is still the config's latest change. */
function invertItem(item: ItemWithRevisions): ChangeInput {
  const { projectId, key, operation, version, previousVersion, before, after, baseBefore } = item;
  const changesBaseVersion = (after?.baseVersion ?? null) !== baseBefore;
  const target = { projectId, key, expectedVersion: version, ...(changesBaseVersion && { baseVersion: baseBefore }) };
  if (operation === 'create') return { ...target, operation: 'delete' };
  if (!before || before.content === null || previousVersion === null)
    throw new Error(`version ${previousVersion} of ${key} is missing from the history`);
  if (operation === 'rollback') return { ...target, operation: 'rollback', targetVersion: previousVersion };
  const { schemaId } = before;
  const content = new JsonText(before.content);
  return { ...target, operation: operation === 'delete' ? 'create' : 'update', schemaId, content };
}

/** Rewords version conflicts that were caused by an earlier revert, so that they name that revert. */
function explainAlreadyReverted(
  errors: readonly InputError[],
  { revertedBy, items }: Pick<ChangesetResponse, 'revertedBy' | 'items'>,
): readonly InputError[] {
  if (revertedBy === null) return errors;
  const message = `The changeset was reverted already, by ${revertedBy}.`;
  return errors.map((error) => {
    const item = items[Number(error.pointer?.split('/')[2])];
    return item && error.currentVersion === item.version + 1 ? { ...error, message } : error;
  });
}

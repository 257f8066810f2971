import { Injectable } from '@nestjs/common';
import { shorten } from '@config-guardian/values';
import { bypassesApproval, enforceIntentLimits, intentOf } from '../../content/write-gate/change-intent';
import type { Page } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { type InputError, reject, Rejected } from '../../common/problems/rejected';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { parseChangeInputs } from '../changesets/change-input';
import {
  ChangesetHistory,
  type ChangesetResponse,
  toChangesetResponse,
  withAuthor,
} from '../changesets/changeset-history';
import { type ChangesetInput, ChangesetWriter } from '../changesets/changeset-writer';
import { projectsOf } from '../changesets/changeset.rules';
import type { CreateChangesetDto, ListChangesetsQuery, RevertChangesetDto } from '../changesets/changesets.dto';
import type { DryRunItem } from '../changesets/dry-run-item';
import { LastGoodValues } from '../undo/last-good-values';
import { PartialUndos } from '../undo/partial-undos';
import { UndoPlans } from '../undo/undo-plans';
import { parsePreviewedRequest } from '../changesets/previewed-request.dto';

/** The result of a dry run. It has no ID or index because nothing was written. */
export type DryRunResponse = Omit<ChangesetResponse<DryRunItem>, 'id' | 'index'> & { readonly valid: boolean };
type WriteResponse = ChangesetResponse | DryRunResponse;

const maxTitleLength = 200;
const nothingToRevertMessage =
  'There is nothing to revert: this changeset only deleted temporary configs, whose temporary changes have ended. Create them again if you need them.';

/** Creates, reverts and reads changesets for the HTTP API. */
@Injectable()
export class ChangesetsService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly writer: ChangesetWriter,
    private readonly history: ChangesetHistory,
    private readonly undoPlans: UndoPlans,
    private readonly partialUndos: PartialUndos,
    private readonly lastGood: LastGoodValues,
  ) {}

  list(query: ListChangesetsQuery, context: RequestContext): Promise<Page<ChangesetResponse>> {
    return this.history.list(query, context);
  }

  get(id: string, context: RequestContext) {
    return this.history.get(id, context);
  }

  async create(dto: CreateChangesetDto, context: RequestContext): Promise<WriteResponse> {
    const items = await this.lastGood.recognize(await parseChangeInputs(dto.items), dto, context);
    // Items that claim to undo a change must match the server's plan. A retry is exempt: its undo is already applied.
    const mustVerifyUndo = dto.reverts !== undefined && !this.consensus.findRepeated(context);
    const changes = mustVerifyUndo ? await this.undoPlans.verify(dto.reverts, items, context) : { items };
    const { title, isRollback, earlierGrowthBytes } = dto;
    const previewedRequest = parsePreviewedRequest(dto);
    const input = { title, isRollback, previewedRequest, earlierGrowthBytes, ...intentOf(dto), ...changes };
    return this.applyOrDryRun(input, dto, context);
  }

  /** Applies the inverse of a changeset, provided that none of its configs has changed since. */
  async revert(id: string, dto: RevertChangesetDto, context: RequestContext): Promise<WriteResponse> {
    const repeated = this.consensus.findRepeated<{ readonly id: string }>(context);
    if (repeated) return this.history.findOutcome(repeated.result.id, context);
    const changeset = await this.history.find(id, context);
    const { title, items, isPartial: hasHiddenItems } = changeset;
    if (hasHiddenItems) reject('forbidden', 'This changeset also affects projects that you do not have access to.');
    const metadata = { title: shorten(`Revert: ${title}`, maxTitleLength), ...intentOf(dto) };
    const plan = await this.undoPlans.planRevert({ index: changeset.index, changesetId: id, items }, context);
    if (plan.items.length === 0) {
      if (!dto.dryRun) reject('version-conflict', nothingToRevertMessage);
      // A dry run reports errors per item, so it runs the items that the plan skipped and explains why each fails.
      const response = await this.applyOrDryRun({ ...metadata, items: plan.skipped, undo: plan.undo }, dto, context);
      return mapDryRunErrors(response, (error) => ({ ...error, message: nothingToRevertMessage }));
    }
    const input = { ...metadata, items: plan.items, undo: plan.undo };
    const explain = (error: InputError) => explainAlreadyReverted(error, changeset.revertedBy, plan.items);
    try {
      return mapDryRunErrors(await this.applyOrDryRun(input, dto, context), explain);
    } catch (error) {
      if (!(error instanceof Rejected) || !error.detail.errors) throw error;
      throw new Rejected(error.code, { ...error.detail, errors: error.detail.errors.map(explain) });
    }
  }

  async applyOrDryRun(
    input: ChangesetInput,
    { dryRun = false }: { readonly dryRun?: boolean },
    context: RequestContext,
  ): Promise<WriteResponse> {
    const { title, note } = input;
    const metadata = { title, note, revertedBy: null, createdBy: context.actorId };
    enforceIntentLimits(this.consensus, input, projectsOf(input.items), context);
    if (dryRun) {
      const { items: results, growthBytes } = await this.writer.dryRun(input, context);
      // Except in an emergency, warn about items that would undo only part of an approved changeset.
      const items = bypassesApproval(input) ? results : await this.partialUndos.addWarnings(results, context);
      const valid = items.every(({ errors }) => errors.length === 0);
      const growth = input.earlierGrowthBytes === undefined ? {} : { growthBytes };
      const createdAt = new Date(this.consensus.now).toISOString();
      return withAuthor(this.consensus.state, context, { valid, ...metadata, createdAt, items, ...growth });
    }
    const { result, repeated } = await this.writer.write(input, context);
    // The stored result of a retried request has no items, so its response comes from the history.
    const written = repeated ? undefined : toChangesetResponse(this.consensus.state, input, result, context);
    return written ?? this.history.findOutcome(result.id, context);
  }
}

function mapDryRunErrors(response: WriteResponse, map: (error: InputError) => InputError): WriteResponse {
  const isDryRun = 'valid' in response;
  if (!isDryRun) return response;
  return { ...response, items: response.items.map((item) => ({ ...item, errors: item.errors.map(map) })) };
}

/** Rewords a version conflict that was caused by an earlier revert, so that it names that revert. */
function explainAlreadyReverted(
  error: InputError,
  revertId: string | null,
  items: ChangesetInput['items'],
): InputError {
  const position = Number(error.pointer?.split('/')[2]); // The pointer starts with /items/N.
  const item = items[position];
  if (revertId === null || !item) return error;
  // The earlier revert added exactly one version. A larger gap means that other writes also conflict.
  const isOneVersionAhead = error.currentVersion === (item.expectedVersion ?? 0) + 1;
  return isOneVersionAhead ? { ...error, message: `The changeset was reverted already, by ${revertId}.` } : error;
}

import { Inject, Injectable } from '@nestjs/common';
import { JsonText, type Warning } from '@config-guardian/values';
import { configGrowthBytes } from '../../content/configs/config-growth';
import { bypassesApproval, intentOf } from '../../content/write-gate/change-intent';
import type { ChangeIntent } from '../../content/write-gate/change-intent.rules';
import { enforceEmergencyLimit } from '../../content/write-gate/change-request.rules';
import type { RequestContext } from '../../common/http/request-context';
import { ResponseBudget } from '../../common/http/pagination/response-budget';
import { ErrorList } from '../../common/problems/input-errors';
import { describeErrors, type InputError, reject, Rejected } from '../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { mapInSlices } from '../../common/time-slicer';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import type { ChangeInput } from '../changesets/change-input';
import {
  ChangesetHistory,
  type ChangesetResponse,
  toChangesetResponse,
  withAuthor,
} from '../changesets/changeset-history';
import { type ChangesetInput, ChangesetWriter } from '../changesets/changeset-writer';
import type { DryRunResponse } from './changesets.service';
import { errorsAt } from '../changesets/item-errors';
import { asItemRejection } from '../changesets/map-items';
import {
  batchLengths,
  type ChangeInputs,
  inBatches,
  peakGrowth,
  sumByBatch,
  withEventLoopBreaks,
} from '../changesets/series-batches';
import { SeriesCommands } from './series-commands';
import { termsOf, WriteWarnings } from '../../content/write-gate/write-warnings';
import type { Submission } from '../../content/write-gate/warning-source';
import { type WriteInspection, isFullBatch } from '../../content/write-gate/write-inspection';
import { type DryRunItem, type SimulatedItem, type SizedDryRunItem, toCheckedWrite } from '../changesets/dry-run-item';

export interface SeriesInput extends ChangeIntent, Pick<ChangesetInput, 'title' | 'previewedRequest' | 'reads'> {
  /** Any number of items, at most one per config. Iterated twice; both passes must yield the same items. */
  readonly items: ChangeInputs;
  /**
   * Repeats the leading items if they depend on each other: one writes a new version in the base project, and another
   * bases an environment's config on that version. Validation needs to see both, and they must fit in one changeset.
   */
  readonly linkedItems?: readonly ChangeInput[];
  readonly isPromotion?: boolean;
  /** Returns the JSON Pointer of an item in the request body. Defaults to `/items/N`. */
  readonly pointerOf?: (item: ChangeInput, position: number) => string;
  /** Validates an item that needs something from `prepare`, such as a new schema. Returns undefined for other items. */
  readonly simulate?: (item: ChangeInput) => Promise<SimulatedItem> | undefined;
  /** Returns the warnings about the change as a whole. Called after the first pass over `items`. */
  readonly findWarnings?: () => readonly Warning[];
  /** Called after all items pass validation and before the first one is written. */
  readonly prepare?: (context: RequestContext) => Promise<void>;
  /** The memory that `prepare` adds to the state. */
  readonly preparedBytes?: number;
}

/** How a series is split into changesets, and the memory that they add to the state. */
interface SeriesPlan {
  readonly lengths: readonly number[];
  readonly batchGrowths: readonly number[];
  /** Includes `preparedBytes`. */
  readonly peakBytes: number;
}

export interface Batch {
  readonly items: readonly ChangeInput[];
  readonly isLast: boolean;
}

/**
 * Applies any number of config changes. Validates all of them first, then writes them as consecutive atomic changesets
 * within the size limits, holding one changeset in memory at a time. Use only in routes that are exempt from the
 * request timeout.
 */
@Injectable()
export class ChangesetSeries {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly writer: ChangesetWriter,
    private readonly history: ChangesetHistory,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxResponseBytes' | 'requestTimeoutMs'>,
    private readonly warnings: WriteWarnings,
  ) {}

  /**
   * Returns the changesets of a completed earlier request with the same Idempotency-Key, if there is one. Call this
   * before computing the items, which would conflict with what that request wrote.
   */
  async findFinished(context: RequestContext): Promise<readonly ChangesetResponse[] | undefined> {
    const commands = new SeriesCommands(this.consensus, context);
    return commands.isFinished ? this.#loadResponses(commands.writtenIds, context) : undefined;
  }

  /**
   * Writes all changesets. If one fails, the error lists the IDs of those already written. On a retry, the caller
   * computes `items` from the new state, so only the unwritten ones arrive here. The result covers all attempts.
   */
  async write(input: SeriesInput, context: RequestContext): Promise<readonly ChangesetResponse[]> {
    const commands = new SeriesCommands(this.consensus, context);
    const responses = await this.#loadResponses(commands.writtenIds, context);
    if (commands.isFinished) return responses;
    if (responses.length > 0) context.warningReport?.close();
    const { lengths, batchGrowths, peakBytes } = await this.#validateAll(input, context, submissionOf(input));
    // The memory of all changesets is reserved up front, so that concurrent writes cannot stop the series halfway.
    using reservation = this.consensus.budget.reserve(peakBytes);
    await input.prepare?.({ ...context, isExemptFromBudget: true });
    reservation.release(input.preparedBytes ?? 0);
    let [batchCount, offset] = [0, 0];
    for await (const items of inBatches(input.items, lengths)) {
      batchCount += 1;
      const commandIdentity = commands.nextIdentity({ isLast: batchCount === lengths.length });
      try {
        // Unflushed changes are held in memory, so wait for the database to catch up.
        if (batchCount > 1) await this.consensus.waitForFlush(this.#withFreshDeadline(context).deadline);
        const batchContext = { ...this.#withFreshDeadline(context), ...commandIdentity, isExemptFromBudget: true };
        responses.push(await this.#writeBatch(input, items, batchContext));
        reservation.release(batchGrowths[batchCount - 1] ?? 0);
      } catch (error) {
        throw toSeriesError(error, responses, (itemError) => withSeriesPointer(itemError, input, items, offset));
      }
      offset += items.length;
    }
    return responses;
  }

  /**
   * Returns the changesets that `write` would create, with the errors of each item. Omits values that would make the
   * response exceed MAX_RESPONSE_BYTES.
   */
  async dryRun(
    input: SeriesInput,
    context: RequestContext,
    budget = new ResponseBudget(this.settings.maxResponseBytes),
  ): Promise<readonly DryRunResponse[]> {
    const results: DryRunItem[] = [];
    const sizes: number[] = [];
    const growths: number[] = [];
    const submission = { ...submissionOf(input), changeRequest: input.previewedRequest, isDryRun: true };
    const inspection = this.#inspect(submission, context);
    const batch: SizedDryRunItem[] = [];
    const finishBatch = async (): Promise<void> => {
      results.push(...(await this.writer.addWarnings(batch.splice(0), this.#withFreshDeadline(context))));
    };
    for await (const [item, pointer] of withPointers(input)) {
      const simulation = this.#simulate(input, item, context);
      const result = await this.writer.dryRunOne(item, pointer, budget, this.#withFreshDeadline(context), simulation);
      const diffFits = result.item.changes.text === '[]' || budget.trySpend(result.item.changes);
      batch.push(diffFits ? result : { ...result, item: withoutValues(result.item) });
      sizes.push(result.bytes);
      growths.push(result.write ? configGrowthBytes(this.consensus.state, item, result.write.after) : 0);
      if (result.write) await inspection.add(result.write);
      if (isFullBatch(batch.map(({ write }) => write?.after))) await finishBatch();
    }
    await finishBatch();
    const { lengths } = this.#planWithinBudget(input, sizes, growths);
    await recordWarnings(input, inspection, submission, context);
    const { title, note } = input;
    const createdAt = new Date(this.consensus.now).toISOString();
    let offset = 0;
    return mapInSlices(lengths, (length) => {
      const items = results.slice(offset, offset + length);
      offset += length;
      const valid = items.every(({ errors }) => errors.length === 0);
      const metadata = { title, note, revertedBy: null, createdBy: context.actorId, createdAt };
      return withAuthor(this.consensus.state, context, { valid, ...metadata, items });
    });
  }

  /** Validates the changes and splits them into batches that each fit in one change request. */
  async *toBatches(
    input: SeriesInput,
    changeRequest: Required<Submission>['changeRequest'],
    context: RequestContext,
  ): AsyncGenerator<Batch, void> {
    const submission = { ...submissionOf(input), emergency: undefined, changeRequest };
    const { lengths } = await this.#validateAll(input, context, submission);
    let count = 0;
    for await (const items of inBatches(input.items, lengths)) yield { items, isLast: ++count === lengths.length };
  }

  /** Validates all items and splits them into batches. Rejects with the errors of all invalid items. */
  async #validateAll(input: SeriesInput, context: RequestContext, submission: Submission): Promise<SeriesPlan> {
    const isChangeRequest = submission.changeRequest !== undefined;
    const inspection = this.#inspect(submission, context);
    const sizes: number[] = [];
    const growths: number[] = [];
    const errors = new ErrorList();
    let firstRejection: Rejected | undefined;
    const isEmergencyWrite = bypassesApproval(input) && !isChangeRequest;
    const seenProjectIds = new Set<string>();
    for await (const [item, pointer] of withPointers(input)) {
      // A user may have only so many unreviewed emergency changes. Check now, so that a series never stops halfway.
      if (isEmergencyWrite && !seenProjectIds.has(item.projectId))
        enforceEmergencyLimit(this.consensus.state, context, item.projectId);
      seenProjectIds.add(item.projectId);
      try {
        const simulated = await this.#simulate(input, item, context);
        const { bytes, sizeRejection, rejection: changeRequestRequired } = simulated;
        if (sizeRejection) throw sizeRejection;
        if (changeRequestRequired && !isChangeRequest) throw changeRequestRequired;
        sizes.push(bytes);
        growths.push(configGrowthBytes(this.consensus.state, item, simulated.content));
        await inspection.add(toCheckedWrite(item, simulated));
      } catch (error) {
        const rejection = asItemRejection(error);
        firstRejection ??= rejection;
        errors.addAll(errorsAt(pointer, rejection));
        if (errors.isFull) reject(firstRejection.code, { errors: errors.toTruncatedArray() });
      }
    }
    if (firstRejection) reject(firstRejection.code, { errors: errors.toArray() });
    const plan = this.#planWithinBudget(input, sizes, growths);
    await recordWarnings(input, inspection, submission, context);
    return plan;
  }

  /** Takes each item's size in the log and its growth of the state. Rejects if the series does not fit in memory. */
  #planWithinBudget(
    { preparedBytes = 0 }: SeriesInput,
    sizes: readonly number[],
    growths: readonly number[],
  ): SeriesPlan {
    const lengths = batchLengths(sizes);
    const batchGrowths = sumByBatch(growths, lengths);
    const peakBytes = peakGrowth([preparedBytes, ...batchGrowths]);
    this.consensus.budget.require(peakBytes);
    return { lengths, batchGrowths, peakBytes };
  }

  #inspect(submission: Submission, context: RequestContext): WriteInspection {
    return this.warnings.inspectSeries(submission, () => this.#withFreshDeadline(context));
  }

  #simulate(input: SeriesInput, item: ChangeInput, context: RequestContext): Promise<SimulatedItem> {
    const customSimulation = input.simulate?.(item);
    return customSimulation ?? this.writer.simulate(item, this.#withFreshDeadline(context), input, input.linkedItems);
  }

  async #writeBatch(
    input: SeriesInput,
    items: readonly ChangeInput[],
    context: RequestContext,
  ): Promise<ChangesetResponse> {
    const changeset = { title: input.title, ...intentOf(input), reads: input.reads, items };
    const { result, repeated } = await this.writer.write(changeset, context);
    // This command ID was unused when the attempt began, so `repeated` means that a concurrent attempt used it.
    const response = repeated ? undefined : toChangesetResponse(this.consensus.state, input, result, context);
    const detail = 'The same request is already in progress. Retry it to get the result.';
    return response ?? reject('outcome-unknown', { detail, retryAfterSeconds: 1 });
  }

  async #loadResponses(ids: readonly string[], context: RequestContext): Promise<ChangesetResponse[]> {
    const responses: ChangesetResponse[] = [];
    for (const id of ids) responses.push(await this.history.findOutcome(id, this.#withFreshDeadline(context)));
    return responses;
  }

  /** Gives each step its own full request timeout. */
  #withFreshDeadline(context: RequestContext): RequestContext {
    return { ...context, deadline: context.deadline.forStep(this.settings.requestTimeoutMs) };
  }
}

const submissionOf = ({ emergency, confirm, isPromotion }: SeriesInput): Submission => ({
  emergency,
  confirm,
  isPromotion,
});

/** Judges the series as a whole, so that no changeset is refused after another one was written. */
async function recordWarnings(
  input: SeriesInput,
  inspection: WriteInspection,
  submission: Submission,
  { warningReport }: RequestContext,
): Promise<void> {
  const warnings = [...(await inspection.finish()), ...(input.findWarnings?.() ?? [])];
  warningReport?.record(warnings, termsOf(submission));
  warningReport?.close();
}

const defaultPointer = (_item: ChangeInput, position: number): string => `/items/${position}`;

async function* withPointers(input: SeriesInput): AsyncGenerator<readonly [ChangeInput, string], void> {
  const { items, pointerOf = defaultPointer } = input;
  let position = 0;
  for await (const item of withEventLoopBreaks(items)) yield [item, pointerOf(item, position++)];
}

const changeKindByOperation = { create: 'added', update: 'changed', rollback: 'changed', delete: 'removed' } as const;

/** Replaces the diff with one entry for the whole config, marked as truncated (`isCut`). */
const withoutValues = (item: DryRunItem): DryRunItem => ({
  ...item,
  changes: new JsonText(JSON.stringify([{ pointer: '', kind: changeKindByOperation[item.operation], isCut: true }])),
});

/** Rewrites an error's `/items/N/...` pointer from its batch to the whole request. Drops any other pointer. */
function withSeriesPointer(
  { pointer = '', ...error }: InputError,
  { pointerOf = defaultPointer }: SeriesInput,
  batch: readonly ChangeInput[],
  offset: number,
): InputError {
  const [, position, rest] = /^\/items\/(\d+)(.*)$/s.exec(pointer) ?? [];
  const item = batch[Number(position)];
  return item ? { pointer: `${pointerOf(item, offset + Number(position))}${rest}`, ...error } : error;
}

function toSeriesError(
  error: unknown,
  written: readonly ChangesetResponse[],
  mapError: (error: InputError) => InputError,
): unknown {
  if (!(error instanceof Rejected)) return error;
  const errors = error.detail.errors?.map(mapError);
  const problem = { ...error.detail, ...(errors && { errors }) };
  if (written.length === 0) return new Rejected(error.code, problem);
  const progressHint = `Changesets applied before the failure: ${written.length}. Retry the request to resume.`;
  const cause = problem.detail ?? describeErrors(errors);
  const detail = cause === undefined ? progressHint : `${cause} ${progressHint}`;
  return new Rejected(error.code, { ...problem, detail, changesets: written.map(({ id }) => id) });
}

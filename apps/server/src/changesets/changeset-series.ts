import { Inject, Injectable } from '@nestjs/common';
import { Deadline } from '../common/deadline';
import type { RequestContext } from '../common/http/request-context';
import { JsonText } from '@config-guardian/values';
import { requireRoomForEmergency } from '../approvals/change-request.rules';
import { ErrorList } from '../common/problems/input-errors';
import type { InputError } from '../common/problems/rejected';
import { describeErrors, reject, Rejected } from '../common/problems/rejected';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import { mapInSlices } from '../common/slices';
import { ConsensusService } from '../consensus/consensus.service';
import { ResponseBudget } from '../common/http/response-budget';
import type { ChangesetAnswer } from './changeset-history';
import { answerOf, ChangesetHistory, withAuthor } from './changeset-history';
import type { AttemptedItem, DryRunItem } from './dry-run-item';
import { ChangesetWriter } from './changeset-writer';
import type { DryRunAnswer } from './changesets.service';
import { applyChangeset } from './commands/apply-changeset.command';
import { refusalIn } from './each-item';
import { errorsAt } from './refused-items';
import { SeriesCommands } from './series-commands';
import type { WantedChanges } from './series-pieces';
import { inPieces, inTurns, lengthsOf } from './series-pieces';
import type { WantedChange } from './wanted-change';

export interface WantedSeries {
  readonly title: string;
  readonly note: string | null;
  /** See `ChangesetInput.reads`. */
  readonly reads?: readonly string[];
  readonly emergency?: string | undefined;
  /** Any number of items, at most one per config. Iterated twice; both passes must yield the same items. */
  readonly items: WantedChanges;
  /** Returns the JSON Pointer of an item in the request body. Defaults to `/items/N`. */
  readonly pointerOf?: (item: WantedChange, place: number) => string;
  /** Overrides validation for an item that depends on something `prepare` has not created yet. */
  readonly attempt?: (item: WantedChange) => Promise<AttemptedItem> | undefined;
  /** Called after all items pass validation and before the first one is written. */
  readonly prepare?: () => Promise<void>;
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
    @Inject(ENVIRONMENT) private readonly environment: Pick<Environment, 'maxResponseBytes' | 'requestTimeoutMs'>,
  ) {}

  /**
   * Returns the changesets of a completed earlier request with the same Idempotency-Key, if there is one. Call this
   * before computing the items, which would conflict with what that request wrote.
   */
  async findFinished(context: RequestContext): Promise<readonly ChangesetAnswer[] | undefined> {
    const commands = new SeriesCommands(this.consensus, context);
    return commands.isFinished ? this.#answers(commands.written, context) : undefined;
  }

  /**
   * Writes all changesets. If one fails, the error lists the IDs of those already written, and a retry resumes with the
   * remaining items.
   */
  async write(wanted: WantedSeries, context: RequestContext): Promise<readonly ChangesetAnswer[]> {
    this.consensus.requireUnderstood(applyChangeset);
    const commands = new SeriesCommands(this.consensus, context);
    const answers = [...(await this.#answers(commands.written, context))];
    if (commands.isFinished) return answers;
    const lengths = lengthsOf(await this.#checkAll(wanted, context, { isRequest: false }));
    await wanted.prepare?.();
    let [pieces, from] = [0, 0];
    for await (const items of inPieces(wanted.items, lengths)) {
      const identity = commands.next(++pieces === lengths.length);
      try {
        // Unflushed changes are held in memory, so wait for the database to catch up.
        if (pieces > 1) await this.consensus.waitForFlush(this.#deadline());
        context.deadline.markProposed();
        answers.push(await this.#writeOne({ ...wanted, items }, { ...this.#inTime(context), ...identity }));
      } catch (error) {
        throw toSeriesError(error, answers, placesIn(wanted, items, from));
      }
      from += items.length;
    }
    return answers;
  }

  /**
   * Returns the changesets that `write` would create, with the errors of each item. Omits values that would make the
   * response exceed MAX_RESPONSE_BYTES.
   */
  async dryRun(
    wanted: WantedSeries,
    context: RequestContext,
    budget = new ResponseBudget(this.environment.maxResponseBytes),
  ): Promise<readonly DryRunAnswer[]> {
    this.consensus.requireUnderstood(applyChangeset);
    const results: DryRunItem[] = [];
    const sizes: number[] = [];
    for await (const [item, pointer] of withPointers(wanted)) {
      const attempted = this.#attempt(wanted, item, context);
      const one = await this.writer.dryRunOne(item, pointer, budget, this.#inTime(context), attempted);
      const isShort = one.item.changes.text === '[]';
      results.push(isShort || budget.trySpend(one.item.changes) ? one.item : withoutValues(one.item));
      sizes.push(one.bytes);
    }
    const { title, note } = wanted;
    const createdAt = new Date(this.consensus.now).toISOString();
    let from = 0;
    return mapInSlices(lengthsOf(sizes), (length) => {
      const items = results.slice(from, (from += length));
      const valid = items.every(({ errors }) => errors.length === 0);
      const about = { title, note, revertedBy: null, createdBy: context.actorId, createdAt };
      return withAuthor(this.consensus.state, context, { valid, ...about, items });
    });
  }

  /**
   * Validates the changes and splits them into batches that each fit in one change request. Items that need approval
   * are not errors here.
   */
  async *pieces(wanted: WantedSeries, context: RequestContext): AsyncGenerator<readonly WantedChange[], void> {
    const lengths = lengthsOf(await this.#checkAll(wanted, context, { isRequest: true }));
    yield* inPieces(wanted.items, lengths);
  }

  /** Validates all items and returns the size of each. Rejects with the errors of all invalid items. */
  async #checkAll(
    wanted: WantedSeries,
    context: RequestContext,
    { isRequest }: { readonly isRequest: boolean },
  ): Promise<readonly number[]> {
    const sizes: number[] = [];
    const errors = new ErrorList();
    let first: Rejected | undefined;
    const projectIds = new Set<string>();
    for await (const [item, pointer] of withPointers(wanted)) {
      // Checked up front, so that the limit never interrupts a series halfway.
      if (wanted.emergency && !isRequest && !projectIds.has(item.projectId))
        requireRoomForEmergency(this.consensus.state, context, item.projectId);
      projectIds.add(item.projectId);
      try {
        const attempted = await this.#attempt(wanted, item, context);
        if (attempted.refusal && !isRequest) throw attempted.refusal;
        sizes.push(attempted.bytes);
      } catch (error) {
        const refusal = refusalIn(error);
        first ??= refusal;
        errors.addAll(errorsAt(pointer, refusal));
        if (errors.isFull) reject(first.code, { errors: errors.toUnfinishedArray() });
      }
    }
    if (first) reject(first.code, { errors: errors.toArray() });
    return sizes;
  }

  #attempt(wanted: WantedSeries, item: WantedChange, context: RequestContext): Promise<AttemptedItem> {
    return wanted.attempt?.(item) ?? this.writer.attempt(item, this.#inTime(context), wanted.emergency);
  }

  async #writeOne(
    { title, note, reads, emergency, items }: WantedSeries & { readonly items: readonly WantedChange[] },
    context: RequestContext,
  ): Promise<ChangesetAnswer> {
    const { result, repeated } = await this.writer.write(
      { title, note, reverts: null, ...(reads && { reads }), emergency, items },
      context,
    );
    const answer = repeated ? undefined : answerOf(this.consensus.state, { title, note }, result, context);
    const detail = 'The same request is already in progress. Retry it to get the result.';
    return answer ?? reject('outcome-unknown', { detail, retryAfterSeconds: 1 });
  }

  async #answers(ids: readonly string[], context: RequestContext): Promise<readonly ChangesetAnswer[]> {
    const answers: ChangesetAnswer[] = [];
    for (const id of ids) answers.push(await this.history.findOutcome(id, this.#inTime(context)));
    return answers;
  }

  /** Gives each step its own full request timeout. */
  #inTime(context: RequestContext): RequestContext {
    return { ...context, deadline: this.#deadline() };
  }

  #deadline(): Deadline {
    return Deadline.after(this.environment.requestTimeoutMs);
  }
}

const pointerOfItem = (_item: WantedChange, place: number): string => `/items/${place}`;

/** Pairs each item with its JSON Pointer. */
async function* withPointers({
  items,
  pointerOf = pointerOfItem,
}: WantedSeries): AsyncGenerator<readonly [WantedChange, string], void> {
  let place = 0;
  for await (const item of inTurns(items)) yield [item, pointerOf(item, place++)];
}

const kinds = { create: 'added', update: 'changed', rollback: 'changed', delete: 'removed' } as const;

const withoutValues = (item: DryRunItem): DryRunItem => ({
  ...item,
  changes: new JsonText(JSON.stringify([{ pointer: '', kind: kinds[item.operation], isCut: true }])),
});

/** Rewrites error pointers from positions in one changeset to positions in the whole series. */
const placesIn =
  ({ pointerOf = pointerOfItem }: WantedSeries, items: readonly WantedChange[], from: number) =>
  ({ pointer, ...error }: InputError): InputError => {
    const [, place, rest = ''] = /^\/items\/(\d+)(.*)$/s.exec(pointer ?? '') ?? [];
    const item = items[Number(place)];
    return item ? { pointer: `${pointerOf(item, from + Number(place))}${rest}`, ...error } : error;
  };

function toSeriesError(
  error: unknown,
  written: readonly ChangesetAnswer[],
  inSeries: (error: InputError) => InputError,
): unknown {
  if (!(error instanceof Rejected)) return error;
  const errors = error.detail.errors?.map(inSeries);
  const told = { ...error.detail, ...(errors && { errors }) };
  if (written.length === 0) return new Rejected(error.code, told);
  const before = `Changesets applied before the failure: ${written.length}. Retry the request to resume.`;
  const detail = [told.detail ?? describeErrors(errors), before].filter((part) => part !== undefined).join(' ');
  return new Rejected(error.code, { ...told, detail, changesets: written.map(({ id }) => id) });
}

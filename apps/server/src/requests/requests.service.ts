import { Injectable } from '@nestjs/common';
import { hash, randomUUID } from 'node:crypto';
import { changeRequests } from '../approvals/approvals.table';
import { approvalsNeeded, placesOf, requireRequest } from '../approvals/change-request.rules';
import { isAsInVersion, lastVersionOf } from '../changesets/changeset.rules';
import { ChangesetSeries } from '../changesets/changeset-series';
import { ChangesetWriter } from '../changesets/changeset-writer';
import type { WantedChange } from '../changesets/wanted-change';
import { wantedChanges } from '../changesets/wanted-change';
import type { RequestContext } from '../common/http/request-context';
import { reject, Rejected } from '../common/problems/rejected';
import type { CommandDefinition } from '../consensus/command';
import { ConsensusService } from '../consensus/consensus.service';
import { PromotionsService } from '../environments/promotions.service';
import { proposeChecked } from '../schemas/checked-proposal';
import { requireMayEdit, requireTokenMayReplace, requireTokenMayWithdraw } from './author-access.rules';
import { editRequest } from './commands/edit-request.command';
import { withdrawRequest } from './commands/withdraw-request.command';
import { openRequest } from './commands/open-request.command';
import { refuseEarly } from './early-refusal';
import { originOf, RequestContents } from './request-contents';
import { RequestPublisher } from './request-publisher';
import type { RequestAnswer } from './request-reader';
import { RequestReader } from './request-reader';
import { RequestUpdates } from './request-updates';
import type { RequestResult, WantedRequest } from './request.rules';
import type { CreateRequestDto, DecideRequestDto } from './requests.dto';
import type { AboutRequest } from './wanted-request';
import { aboutRequest, wantedPromotion } from './wanted-request';

const maxEdits = 100;

@Injectable()
export class RequestsService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly writer: ChangesetWriter,
    private readonly series: ChangesetSeries,
    private readonly promotions: PromotionsService,
    private readonly contents: RequestContents,
    private readonly updates: RequestUpdates,
    private readonly publisher: RequestPublisher,
    private readonly reader: RequestReader,
  ) {}

  async open(dto: CreateRequestDto, context: RequestContext): Promise<RequestAnswer> {
    this.consensus.requireUnderstood(openRequest);
    const repeated = this.consensus.findRepeated<RequestResult>(context);
    if (repeated) return this.reader.get(repeated.result.id, context);
    const about = aboutRequest(this.consensus.state, dto);
    if (dto.items) return this.#answer(await this.openAll(about, [await wantedChanges(dto.items)], context), context);
    const promotion = await wantedPromotion(dto);
    const items = await this.promotions.plannedChanges(promotion.projectId, promotion, context);
    const pieces = this.series.pieces({ title: about.title, note: about.note, items }, context);
    return this.#answer(await this.openAll(about, pieces, context), context);
  }

  /** Opens one change request per batch, because each is limited to the size of a changeset. Returns their IDs. */
  async openAll(
    about: AboutRequest,
    pieces: Iterable<readonly WantedChange[]> | AsyncIterable<readonly WantedChange[]>,
    context: RequestContext,
  ): Promise<readonly string[]> {
    const ids: string[] = [];
    for await (const items of pieces) {
      const own = inSeries(context, ids.length);
      const requestId = randomUUID();
      const { result } = await this.#propose(openRequest, { requestId, ...about }, items, own);
      ids.push(result.id);
      await this.#publishIfNothingIsAwaited(result.id, inSeries(context, `publish ${ids.length}`));
    }
    return ids;
  }

  async #answer([first, ...others]: readonly string[], context: RequestContext): Promise<RequestAnswer> {
    if (first === undefined) return reject('request-not-ready', 'There are no changes to request.');
    return { ...(await this.reader.get(first, context)), ...(others.length > 0 && { others }) };
  }

  async edit(id: string, dto: CreateRequestDto, context: RequestContext): Promise<RequestAnswer> {
    if (!this.#isRepeated(context)) {
      const request = requireRequest(this.consensus.state, context, id);
      requireMayEdit(this.consensus.state, context, request);
      await this.#requireRoomForEdit(id, context);
      const about = aboutRequest(this.consensus.state, { source: request.source ?? undefined, ...dto });
      if (!dto.items)
        reject('validation-failed', {
          errors: [{ pointer: '/items', message: 'is required to edit a change request' }],
        });
      // Carry over the base versions, so that an edited promotion is still a promotion.
      const { items: before } = await this.contents.read(request, context.deadline);
      const items = (await wantedChanges(dto.items)).map((item) => {
        const same = before.find(({ projectId, key }) => projectId === item.projectId && key === item.key);
        return same ? { ...originOf(same), ...item } : item;
      });
      await this.#propose(editRequest, { requestId: id, ...about }, items, context);
    }
    return this.reader.get(id, context);
  }

  /** Rebases the change request onto the current versions of its configs. */
  async bringUpToDate(id: string, dto: DecideRequestDto, context: RequestContext): Promise<RequestAnswer> {
    if (!this.#isRepeated(context)) {
      const request = requireRequest(this.consensus.state, context, id);
      requireMayEdit(this.consensus.state, context, request);
      if (request.hash !== dto.hash) reject('request-changed');
      const { title, until, timeZone, source, authors } = request;
      // If the scheduled time has passed, drop it: the change must then be published manually.
      const isLate = request.publishAt !== null && request.publishAt <= new Date(this.consensus.now).toISOString();
      const publishAt = isLate ? null : request.publishAt;
      const { note, items } = await this.contents.read(request, context.deadline);
      const isBehind = items.some(
        ({ expectedVersion, ...item }) => !isAsInVersion(this.consensus.state, item, expectedVersion),
      );
      // Nothing to rebase, so keep the approvals.
      if (!isBehind) return this.reader.get(id, context);
      await this.#requireRoomForEdit(id, context);
      const people = { source, authors: authors === '' ? [] : authors.split(',') };
      const about = { requestId: id, title, note, publishAt, until, timeZone, ...people };
      await this.#propose(editRequest, about, await this.updates.items(items, context), context);
    }
    return this.reader.get(id, context);
  }

  async withdraw(id: string, dto: Partial<DecideRequestDto>, context: RequestContext): Promise<RequestAnswer> {
    const { state } = this.consensus;
    if (!this.#isRepeated(context)) requireTokenMayWithdraw(state, context, requireRequest(state, context, id));
    return this.decide(withdrawRequest, id, dto, context);
  }

  /** Executes an approval, rejection, withdrawal or acknowledgement. */
  async decide<Payload extends object>(
    command: CommandDefinition<Payload, RequestResult>,
    requestId: string,
    { note, ...dto }: Partial<DecideRequestDto>,
    context: RequestContext,
  ): Promise<RequestAnswer> {
    const payload = { requestId, ...dto, note: note || null } as never;
    refuseEarly(this.consensus, command, payload, context);
    await this.consensus.execute(command, payload, context);
    return this.reader.get(requestId, context);
  }

  /** Edits are limited because each one stores all items again, and the event history is not paginated. */
  async #requireRoomForEdit(id: string, { deadline }: RequestContext): Promise<void> {
    if ((await this.contents.countEdits(id, deadline)) >= maxEdits)
      reject(
        'too-many-edits',
        `A change request can be edited at most ${maxEdits} times. Withdraw it and open a new one.`,
      );
  }

  #isRepeated(context: RequestContext): boolean {
    this.consensus.requireUnderstood(openRequest);
    return this.consensus.findRepeated(context) !== undefined;
  }

  async #propose(
    command: CommandDefinition<WantedRequest, RequestResult>,
    about: AboutRequest & { readonly requestId: string },
    items: readonly WantedChange[],
    context: RequestContext,
  ) {
    const check = await this.writer.prepare(
      items.map((item) => this.#pinned(item)),
      context,
    );
    const prepare = async () => {
      const checked = await check();
      // Checked last, because the change requests may have been edited while the contents were validated.
      const { state } = this.consensus;
      if (command === openRequest) requireTokenMayReplace(state, context, about.source, items);
      else requireMayEdit(state, context, requireRequest(state, context, about.requestId));
      return { ...about, items: checked.map((item) => Object.assign({}, item, { closure: undefined })) };
    };
    return proposeChecked(this.consensus, command, prepare, context);
  }

  /**
   * `expectedVersion` is optional when deleting or recreating a config, but an approval must refer to a specific
   * version.
   */
  #pinned(item: WantedChange): WantedChange {
    const expectedVersion = lastVersionOf(this.consensus.state, item);
    const isOpen = item.operation === 'delete' || (item.operation === 'create' && expectedVersion > 0);
    return isOpen && item.expectedVersion === undefined ? { ...item, expectedVersion } : item;
  }

  async #publishIfNothingIsAwaited(id: string, context: RequestContext): Promise<void> {
    const { state } = this.consensus;
    const request = state.of(changeRequests).get(id);
    if (!request || request.publishAt !== null || approvalsNeeded(state, placesOf(state, request)) > 0) return;
    try {
      await this.publisher.publish(id, request.hash, context);
    } catch (error) {
      // The caller expected it to be published immediately, so do not leave it open.
      if (error instanceof Rejected)
        await this.consensus.execute(
          withdrawRequest,
          { requestId: id, note: error.message },
          inSeries(context, 'back'),
        );
      throw error;
    }
  }
}

/** Derives the context for an additional command of the same HTTP request. */
function inSeries(context: RequestContext, place: number | string): RequestContext {
  if (place === 0) return context;
  return { ...context, commandId: hash('sha256', JSON.stringify([context.commandId, place]), 'base64url') };
}

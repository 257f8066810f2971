import { Injectable } from '@nestjs/common';
import type { Response } from 'express';
import { configAge, readConsistencyOf } from '../common/http/read-query';
import type { ContextRequest } from '../common/http/request-context';
import { reject } from '../common/problems/rejected';
import { ConsensusService } from '../consensus/consensus.service';
import { ApiKeys } from '../projects/api-keys';
import { ReadAdmission } from './read-admission';
import type { ReadTarget } from './read-target.rules';
import { findTarget, requireTarget } from './read-target.rules';
import type { ReadConfigQuery } from './read.dto';
import { ReadService } from './read.service';
import { sendAnswer } from './send-answer';
import { waitOf } from './watch/wait.rules';
import { WaitingReads } from './watch/waiting-reads';

/**
 * Serves a request to the read API: waits for the barrier, then checks the API key and reads from the same state. Most
 * reads never get here, because `FastReads` serves them before Express.
 */
@Injectable()
export class ReadEndpoint {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly admission: ReadAdmission,
    private readonly apiKeys: ApiKeys,
    private readonly reads: ReadService,
    private readonly waiting: WaitingReads,
  ) {}

  /** `first` and `second` are the path segments after `/v1/read`. */
  async answer(
    request: ContextRequest,
    response: Response,
    query: ReadConfigQuery,
    [first, second]: readonly string[],
  ): Promise<void> {
    const target = requireTarget(findTarget(request.headers['x-api-key'], first, second));
    refuseMisplaced(query, target.key === null ? forOne : forAll, target.key === null);
    const wait = waitOf(query);
    if (wait) labelWaiting(request);
    await this.admission.admit(request, target.apiKey);
    if (wait) await this.consensus.requireGiven(wait.afterIndex, request.context.deadline);
    if (response.headersSent) return;
    const { apiKey, key } = target;
    const answer = (isUnchanged: boolean): void | Promise<void> =>
      this.#answerNow(request, response, target, query, isUnchanged);
    if (wait && key !== null) await this.waiting.wait(request, response, { apiKey, key }, wait, answer);
    else await answer(false);
  }

  /** Synchronous, so that no log entry is applied between checking the credential and reading. */
  #answerNow(
    request: ContextRequest,
    response: Response,
    { apiKey, key }: ReadTarget,
    { raw, keys }: ReadConfigQuery,
    isUnchanged: boolean,
  ): void | Promise<void> {
    response.setHeader('X-Config-Index', this.consensus.appliedIndex);
    if (readConsistencyOf(request).level === 'local')
      response.setHeader('X-Config-Age', configAge(this.consensus.stateAgeMs));
    response.vary('X-API-Key, Accept-Encoding').setHeader('Cache-Control', 'private, no-cache');
    // The key may have been rotated during authentication.
    const projectId = this.apiKeys.projectOf(apiKey) ?? reject('invalid-api-key');
    const known = request.headers['if-none-match'];
    const selected = keys === undefined ? null : new Set(keys.split(','));
    const acceptsPartial = key === null && request.headers['x-config-partial'] === 'true';
    const partial = acceptsPartial ? this.reads.partial(projectId, selected, known) : undefined;
    if (partial) return sendAnswer(request, response.vary('X-Config-Partial'), partial);
    const found =
      key !== null
        ? this.reads.config(projectId, key, raw === 'true' ? 'raw' : 'plain')
        : selected
          ? this.reads.selection(projectId, selected, known)
          : this.reads.project(projectId, known);
    return sendAnswer(request, response, found, isUnchanged);
  }
}

/** The duration of a long poll says nothing about latency, so metrics count it under a separate route. */
function labelWaiting(request: ContextRequest): void {
  const { path } = request.route as { readonly path: string };
  request.route = { path: `${path}?waitIndex` };
}

const forOne = ['raw', 'waitIndex', 'wait'] as const;
const forAll = ['keys'] as const;

function refuseMisplaced(
  query: ReadConfigQuery,
  misplaced: readonly (keyof ReadConfigQuery)[],
  readsAll: boolean,
): void {
  const message = readsAll
    ? 'can be used only when reading a single config'
    : 'can be used only when reading all configs';
  const errors = misplaced
    .filter((parameter) => query[parameter] !== undefined)
    .map((parameter) => ({ parameter, message }));
  if (errors.length > 0) reject('validation-failed', { errors });
}

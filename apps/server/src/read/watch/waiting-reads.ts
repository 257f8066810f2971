import { Injectable } from '@nestjs/common';
import type { Response } from 'express';
import { PinoLogger } from 'nestjs-pino';
import { namesOf } from '../../common/http/middleware/access-log.middleware';
import { sendProblem } from '../../common/http/problem-details.filter';
import type { ContextRequest } from '../../common/http/request-context';
import { Rejected } from '../../common/problems/rejected';
import { configs, configTombstones } from '../../configs/configs.table';
import { ConsensusService } from '../../consensus/consensus.service';
import { ApiKeys } from '../../projects/api-keys';
import type { Wait } from './wait.rules';
import { Watchers, watchingKey } from './watchers';

export interface WaitingTarget {
  readonly apiKey: string;
  readonly key: string;
}

/** Sends the current value, or 304 if it has not changed. */
export type AnswerRead = (isUnchanged: boolean) => void | Promise<void>;

/** Long polling: `waitIndex` and `wait`. */
@Injectable()
export class WaitingReads {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly watchers: Watchers,
    private readonly apiKeys: ApiKeys,
    private readonly logger: PinoLogger,
  ) {}

  /**
   * Responds immediately if the config was changed or deleted after the index, and otherwise as soon as it is. On
   * timeout the response is 304, or 404 for a missing config.
   */
  wait(
    request: ContextRequest,
    response: Response,
    { apiKey, key }: WaitingTarget,
    { afterIndex, waitMs }: Wait,
    answer: AnswerRead,
  ): void | Promise<void> {
    const projectId = this.apiKeys.projectOf(apiKey);
    // `respond` rejects a request without a valid key.
    if (projectId === undefined || this.#lastChange(projectId, key) > afterIndex) return answer(false);
    const credential = watchingKey(projectId, apiKey);
    const settle = (how: () => void | Promise<void>): void => void this.#settle(request, response, how);
    const end = (why: Rejected): void => settle(() => refuse(response, why));
    const remove = this.watchers.add({
      kind: 'poll',
      credential,
      wake: () => this.#lastChange(projectId, key) > afterIndex && settle(() => answer(false)),
      beat: () => undefined,
      end,
    });
    const timer = setTimeout(() => {
      const why = this.watchers.refusal(credential);
      if (why) end(why);
      // The config may have changed without this poll having been woken yet.
      else settle(() => answer(this.#lastChange(projectId, key) <= afterIndex));
    }, waitMs);
    response.once('close', () => {
      clearTimeout(timer);
      remove();
    });
  }

  /** Handles errors itself, because exception filters no longer apply once the route handler has returned. */
  async #settle(request: ContextRequest, response: Response, how: () => void | Promise<void>): Promise<void> {
    if (response.headersSent || response.destroyed) return;
    try {
      await how();
    } catch (error) {
      if (!(error instanceof Rejected)) this.logger.error({ err: error, ...namesOf(request) }, 'unexpected exception');
      sendProblem(request, response, error instanceof Rejected ? error : new Rejected('internal-error'));
    }
  }

  #lastChange(projectId: string, key: string): number {
    const { state } = this.consensus;
    const row = state.of(configs).get(projectId, key) ?? state.of(configTombstones).get(projectId, key);
    return row?.modIndex ?? 0;
  }
}

function refuse(response: Response, why: Rejected): never {
  // The header holds the index from before the wait.
  response.removeHeader('X-Config-Index');
  throw why;
}

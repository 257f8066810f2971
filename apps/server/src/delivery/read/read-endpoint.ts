import { Injectable } from '@nestjs/common';
import type { Response } from 'express';
import { formatConfigAge, parseReadConsistency } from '../../common/http/read-query';
import type { ContextRequest } from '../../common/http/request-context';
import { reject } from '../../common/problems/rejected';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { type ApiKeyGrant, requirePermitted } from '../../access/projects/api-key-grant';
import { ApiKeyAuthentication } from '../../access/projects/api-key-authentication';
import { ApiKeys } from '../../access/projects/api-keys';
import { ReadAdmission } from './read-admission';
import { findTarget, type ReadTarget, requireTarget } from './read-target.rules';
import type { ReadConfigQuery } from './read.dto';
import { ReadService } from './read.service';
import { sendResponse } from './send-response';
import { parseWait } from './watch/wait.rules';
import { LongPolls } from './watch/long-polls';

/**
 * Serves a request to the read API: waits for the barrier, then checks the API key and reads from the same state. Most
 * reads never get here, because `FastReads` serves them before Express.
 */
@Injectable()
export class ReadEndpoint {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly admission: ReadAdmission,
    private readonly authentication: ApiKeyAuthentication,
    private readonly apiKeys: ApiKeys,
    private readonly reads: ReadService,
    private readonly longPolls: LongPolls,
  ) {}

  /** `first` and `second` are the path segments after `/v1/read`. */
  async handle(
    request: ContextRequest,
    response: Response,
    query: ReadConfigQuery,
    [first, second]: readonly string[],
  ): Promise<void> {
    const target = requireTarget(findTarget(request.headers['x-api-key'], first, second));
    rejectInapplicable(query, target.key === null ? singleConfigParameters : projectParameters, target.key === null);
    const wait = parseWait(query);
    if (wait) labelLongPoll(request);
    await this.admission.admit(request, target.apiKey);
    // Like a stream that resyncs, a poll with an index from another history gets the current value.
    const isForeign = wait && (await this.consensus.isForeignIndex(wait.afterIndex, request.context.deadline));
    if (response.headersSent) return;
    const { apiKey, key } = target;
    const respond = (isUnchanged: boolean): void | Promise<void> =>
      this.#respond(request, response, target, query, isUnchanged);
    if (!wait || isForeign || key === null) return respond(false);
    const grant = this.apiKeys.grantOf(apiKey) ?? reject('invalid-api-key');
    requirePermitted(grant, [key]);
    await this.longPolls.wait(request, response, { credential: grant, key }, wait, respond);
  }

  /** Sets the headers of an admitted read and returns its grant. The caller must read before it awaits anything. */
  beginResponse(request: ContextRequest, response: Response, apiKey: string): ApiKeyGrant {
    response.setHeader('X-Config-Index', this.consensus.appliedIndex);
    if (parseReadConsistency(request).level === 'local')
      response.setHeader('X-Config-Age', formatConfigAge(this.consensus.stateAgeMs));
    response.vary('X-API-Key, Accept-Encoding').setHeader('Cache-Control', 'private, no-cache');
    // The key may have been rotated during authentication.
    return this.apiKeys.grantOf(apiKey) ?? reject('invalid-api-key');
  }

  /** Synchronous, so that no log entry is applied between checking the credential and reading. */
  #respond(
    request: ContextRequest,
    response: Response,
    { apiKey, key }: ReadTarget,
    { raw, format, keys }: ReadConfigQuery,
    isUnchanged: boolean,
  ): void | Promise<void> {
    const grant = this.beginResponse(request, response, apiKey);
    const { projectId } = grant;
    const ifNoneMatch = request.headers['if-none-match'];
    const namedKeys = keys?.split(',');
    try {
      requirePermitted(grant, key === null ? (namedKeys ?? []) : [key]);
    } catch (error) {
      this.authentication.reportAndRethrow(request, error);
    }
    const selectedKeys = namedKeys ? new Set(namedKeys) : grant.permitted;
    const acceptsPartial = key === null && request.headers['x-config-partial'] === 'true';
    const partial = acceptsPartial ? this.reads.partial(projectId, selectedKeys, ifNoneMatch) : undefined;
    if (partial) return sendResponse(request, response.vary('X-Config-Partial'), partial);
    const result =
      key !== null
        ? this.reads.config(projectId, key, format ?? (raw === 'true' ? 'raw' : 'plain'))
        : selectedKeys
          ? this.reads.selection(projectId, selectedKeys, ifNoneMatch)
          : this.reads.project(projectId, ifNoneMatch);
    return sendResponse(request, response, result, isUnchanged);
  }
}

/** The duration of a long poll says nothing about latency, so metrics count it under a separate route. */
function labelLongPoll(request: ContextRequest): void {
  const { path } = request.route as { readonly path: string };
  request.route = { path: `${path}?waitIndex` };
}

const singleConfigParameters = ['raw', 'format', 'waitIndex', 'wait'] as const;
const projectParameters = ['keys'] as const;

function rejectInapplicable(
  query: ReadConfigQuery,
  inapplicable: readonly (keyof ReadConfigQuery)[],
  readsAll: boolean,
): void {
  const message = readsAll
    ? 'can be used only when reading a single config'
    : 'can be used only when reading all configs';
  const errors = inapplicable
    .filter((parameter) => query[parameter] !== undefined)
    .map((parameter) => ({ parameter, message }));
  if (errors.length > 0) reject('validation-failed', { errors });
}

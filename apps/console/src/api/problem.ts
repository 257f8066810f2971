import { describeProxyResponse, isNodeProblem } from '@config-guardian/values';
import type { components } from './api-types';

export type ProblemDocument = components['schemas']['ProblemDto'];
export type InputError = components['schemas']['InputErrorDto'];

/** A failed request: rejected by the node or lost in transit. The message can be shown to users. */
export class Problem extends Error {
  constructor(
    readonly code: string,
    message: string,
    readonly status = 0,
    readonly document?: ProblemDocument,
    readonly retryAfterMs = 1_000,
  ) {
    super(message);
    this.name = 'Problem';
  }

  /** Whether a retry may succeed. The request may already have been applied. */
  get isTemporary(): boolean {
    // Retrying does not help: an operator has to give the node the encryption key.
    if (this.code === 'secrets-key-missing') return false;
    return this.code === 'unreachable' || this.status === 503 || this.status === 504 || this.status === 429;
  }
}

export const unreachableProblem = (): Problem =>
  new Problem('unreachable', 'The node is not responding. Your edits are not lost.');

export function problemOf({ status, headers, type }: Response, body: unknown): Problem {
  const retryAfterMs = Number(headers.get('Retry-After') ?? 1) * 1000 || 1_000;
  if (isNodeProblem(body)) {
    const document = body as ProblemDocument;
    return new Problem(document.code, document.detail || document.title, status, document, retryAfterMs);
  }
  const message =
    type === 'opaqueredirect'
      ? 'A proxy redirected the request, probably to its own sign-in page. Reload the page.'
      : describeProxyResponse('The server', status);
  return new Problem('proxy-response', message, status, undefined, retryAfterMs);
}

export const hasCode = (error: unknown, ...codes: readonly string[]): error is Problem =>
  error instanceof Problem && codes.includes(error.code);

/** Whether the server has rejected a write because the version or hash that it was based on is outdated. */
export const isConflict = (error: unknown): boolean => hasCode(error, 'version-conflict', 'request-changed');

/** Whether the resource does not exist, or the user may not see it. */
export const isGone = (error: unknown): error is Problem =>
  error instanceof Problem && error.code !== 'proxy-response' && (error.status === 403 || error.status === 404);

export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** Joins messages, of which some already end with a period. */
export const joinSentences = (messages: readonly string[]): string =>
  messages.map((message) => (/[.?!]$/.test(message) ? message : `${message}.`)).join(' ');

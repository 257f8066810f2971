import type { Reply } from './reply';

/** The problem codes of the agent's HTTP server. They have the same meaning as those of a Config Guardian node. */
export type ProblemCode =
  | 'config-not-found'
  | 'config-not-permitted'
  | 'config-not-renderable'
  | 'config-not-text'
  | 'forbidden'
  | 'headers-too-large'
  | 'internal-error'
  | 'label-not-found'
  | 'malformed-json'
  | 'malformed-request'
  | 'method-not-allowed'
  | 'not-ready'
  | 'payload-too-large'
  | 'request-timeout'
  | 'route-not-found'
  | 'secrets-key-missing'
  | 'validation-failed'
  // Only on the Consul port, whose errors are plain text without a code.
  | 'upstream-failed';

/** An error that is sent to the client as an HTTP response. */
export class RequestError extends Error {
  constructor(
    readonly status: number,
    readonly code: ProblemCode,
    message: string,
    readonly headers: Readonly<Record<string, string>> = {},
  ) {
    super(message);
  }
}

/** Formats an error as RFC 9457 problem details. */
export const problemReply = ({ status, code, message, headers }: RequestError): Reply => ({
  status,
  headers,
  type: 'application/problem+json',
  body: JSON.stringify({ status, code, detail: message }),
});

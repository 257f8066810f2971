import type { Answer } from './answer';

/** Kinds of errors, named as those of a node. */
export type PortProblem =
  | 'config-not-found'
  | 'forbidden'
  | 'headers-too-large'
  | 'internal-error'
  | 'malformed-json'
  | 'malformed-request'
  | 'method-not-allowed'
  | 'not-ready'
  | 'payload-too-large'
  | 'request-timeout'
  | 'route-not-found'
  | 'secrets-key-missing';

/** A request that gets an error instead of a value. */
export class RefusedRequest extends Error {
  constructor(
    readonly status: number,
    readonly code: PortProblem,
    message: string,
    readonly headers: Readonly<Record<string, string>> = {},
  ) {
    super(message);
  }
}

/** An error as RFC 9457 describes it. */
export const problemAnswer = ({ status, code, message, headers }: RefusedRequest): Answer => ({
  ...{ status, headers, type: 'application/problem+json' },
  body: JSON.stringify({ status, code, detail: message }),
});

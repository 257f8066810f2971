import type { Warning } from '@config-guardian/values';
import type { ProblemCode } from './problems';

/** One validation error, located by a JSON Pointer into the body or by the name of a parameter or header. */
export interface InputError {
  readonly pointer?: string;
  readonly parameter?: string;
  readonly header?: string;
  readonly keyword?: string;
  readonly message: string;
  /** The name of the required field that is missing at `pointer`, or of the missing secret that it references. */
  readonly missing?: string;
  /** The types that the schema accepts here, if the value has the wrong type. */
  readonly types?: readonly string[];
  /** The schema pattern that the value does not match. Omitted if it is long. */
  readonly pattern?: string;
  /** The config's current version, if a changeset expected a different one. */
  readonly currentVersion?: number;
  /** The message without its advice, for clients that offer their own remedy. */
  readonly cause?: string;
  /** The change request whose rollout blocks the write. */
  readonly rolloutId?: string;
}

/** Formats the first error as a sentence. The location must come first, because stored notes are filtered by it. */
export function describeErrors(errors: readonly InputError[] | undefined): string | undefined {
  const first = errors?.[0];
  if (!first) return undefined;
  const location = first.pointer ?? first.parameter ?? first.header;
  return location === '' || location === undefined ? `The body ${first.message}.` : `${location}: ${first.message}`;
}

/** Plain JSON: stored with the outcome of a command, and copied into the problem document. */
export interface RejectionDetail {
  readonly detail?: string;
  readonly errors?: readonly InputError[];
  readonly currentVersion?: number;
  /** `version-conflict` is 412 when the failed precondition was a header. */
  readonly failedPrecondition?: 'if-match';
  /** The resource's current ETag, for a failed precondition. */
  readonly etag?: string;
  readonly retryAfterSeconds?: number;
  /** For `schema-breaks-configs`: the configs that would become invalid. */
  readonly breaks?: readonly unknown[];
  /** The number of other configs that a new schema may break, but that the caller is not allowed to see. */
  readonly hidden?: number;
  /** The IDs of the changesets that were applied before a series of them failed. */
  readonly changesets?: readonly string[];
  /** For `risky-change`. */
  readonly warnings?: readonly Warning[];
  /** The methods for the Allow header of a 405. */
  readonly allow?: readonly string[];
}

/** `schema-changed` never reaches a caller: the service revalidates and proposes the command again. */
export type RejectionCode = ProblemCode | 'schema-changed';

/** An expected failure. `ProblemDetailsFilter` turns it into an HTTP response. */
export class Rejected extends Error {
  constructor(
    readonly code: RejectionCode,
    readonly detail: RejectionDetail = {},
  ) {
    super(detail.detail ?? code);
    this.name = 'Rejected';
  }
}

export function reject(code: RejectionCode, detail?: RejectionDetail | string): never {
  throw new Rejected(code, typeof detail === 'string' ? { detail } : detail);
}

/** Builds a rejection whose message ends with advice for users of the API. */
export function rejectionWithAdvice(
  code: ProblemCode,
  cause: string,
  advice: string,
  fields: Pick<InputError, 'rolloutId'> = {},
): Rejected {
  const detail = `${cause} ${advice}`;
  return new Rejected(code, { detail, errors: [{ keyword: code, message: detail, cause, ...fields }] });
}

/** Removes that advice from a message that is stored, because its readers may use any client. */
export const withoutAdvice = (text: string, { errors: [first] = [] }: RejectionDetail): string =>
  first ? text.replace(first.message, (message) => first.cause ?? message) : text;

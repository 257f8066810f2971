import type { ApiSchemas } from './api-schemas';
import { errorMessage, withFlagNames } from './policy-errors';
import type { ApiResponse } from './send-request';

/** A validation error, located by a JSON Pointer into the request or by a parameter name. */
export type InputError = ApiSchemas['InputErrorDto'];

/** A config that would be invalid under a new schema. */
export type BrokenConfig = ApiSchemas['BrokenConfigDto'];

/** An error response (RFC 9457). Every field is optional, because the response may come from a proxy. */
type Problem = Partial<Omit<ApiSchemas['ProblemDto'], 'breaks'>> & { readonly breaks?: readonly BrokenConfig[] };

/** Problems with the content or with its base version. Retrying does not help. */
const contentProblemCodes: ReadonlySet<string> = new Set([
  'content-invalid',
  'value-not-representable',
  'malformed-json',
  'version-conflict',
  'key-taken',
  'validation-cut-off',
  'schema-breaks-configs',
  'import-differs',
]);

/** These problems persist until an operator intervenes, so they are not retried. */
const persistentProblemCodes: ReadonlySet<string> = new Set(['cluster-upgrading', 'secrets-key-missing']);

/** Hints specific to `cg`, which the server cannot give. */
const hints: Readonly<Record<string, string>> = {
  'revision-not-found': 'Run `cg history KEY` to list the versions.',
  'version-gone':
    'The content cannot be recovered. Use a version or time that `cg history KEY` does not mark as pruned or erased, or write the values again with `cg set`.',
  'client-certificate-required': 'Set CG_CERT and CG_CERT_KEY to the PEM files of your client certificate.',
};

/** An error response from the server. */
export class ApiError extends Error {
  readonly status: number;
  readonly code: string;
  readonly errors: readonly InputError[];
  readonly currentVersion: number | undefined;
  /** The configs that a rejected schema change would make invalid. */
  readonly breaks: readonly BrokenConfig[];
  /** Hints that a command adds for this error. */
  advice: readonly string[] = [];

  constructor({ status, headers, text }: ApiResponse, url: string) {
    const problem = parseProblem(text);
    const redirect = headers.location === undefined ? '' : ` with a redirect to ${headers.location}`;
    const unexpectedResponse = `${url} returned HTTP ${status}${redirect}, which is not a Config Guardian response. Check the URL.`;
    super(problem === undefined ? unexpectedResponse : describeProblem(problem, status));
    this.status = status;
    this.code = problem?.code ?? '';
    this.errors = problem?.errors?.map((error) => ({ ...error, message: errorMessage(error) })) ?? [];
    this.currentVersion = problem?.currentVersion;
    this.breaks = problem?.breaks ?? [];
  }

  get isContentError(): boolean {
    return contentProblemCodes.has(this.code);
  }

  /**
   * Whether a retry is safe and may succeed: either nothing was written, or the idempotency key makes the retry return
   * the first outcome.
   */
  get isTemporary(): boolean {
    return [429, 503, 504].includes(this.status) && !persistentProblemCodes.has(this.code);
  }

  /** All errors, one per line. */
  get lines(): readonly string[] {
    const otherErrors = this.errors.slice(1).map(({ pointer, parameter, message }) => {
      if (this.code === 'version-in-use') return `Also, ${message}.`;
      const path = pointer === '/content' ? 'The content' : stripContentPrefix(pointer ?? parameter ?? '');
      return `${path} ${message}`;
    });
    const hint = hints[this.code];
    return [
      this.message,
      ...otherErrors.map((line) => line.trim()),
      ...(hint === undefined ? [] : [hint]),
      ...this.advice,
    ];
  }
}

/** Converts a pointer into the request body to a pointer into the config or schema. */
export const stripContentPrefix = (pointer: string): string => pointer.replace(/^\/content(?=\/|$)/, '');

/** The detail usually quotes the first error. */
function describeProblem({ detail, title, errors: [first] = [] }: Problem, status: number): string {
  const text = detail ?? title ?? `The server returned HTTP ${status}.`;
  return withFlagNames(first ? text.replace(first.message, () => errorMessage(first)) : text);
}

function parseProblem(text: string): Problem | undefined {
  try {
    const problem = JSON.parse(text) as Problem | null;
    return typeof problem?.code === 'string' ? problem : undefined;
  } catch {
    return undefined;
  }
}

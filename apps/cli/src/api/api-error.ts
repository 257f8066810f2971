import { describeProxyResponse, isNodeProblem, parseStored } from '@config-guardian/values';
import type { ApiSchemas } from './api-schemas';
import { errorMessage, withFlagNames } from './policy-errors';
import type { ApiResponse } from './send-request';

/** A validation error, located by a JSON Pointer into the request or by a parameter name. */
export type InputError = ApiSchemas['InputErrorDto'];

/** A config that would be invalid under a new schema. */
export type BrokenConfig = ApiSchemas['BrokenConfigDto'];

/** An error response (RFC 9457). */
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

/** These statuses mean the same whether a node or a proxy returns them. */
const isTransportStatus = (status: number): boolean => status === 413 || status === 429 || status >= 500;

/** An error response from a node, or any response from a proxy instead of a node. */
export class ApiError extends Error {
  /** 0 for a proxy's status that would be misread: its 401 says nothing about the session, nor its 404 about a config. */
  readonly status: number;
  readonly code: string;
  readonly errors: readonly InputError[];
  readonly currentVersion: number | undefined;
  /** The configs that a rejected schema change would make invalid. */
  readonly breaks: readonly BrokenConfig[];
  /** The risks and hints of a write that was refused as risky. */
  readonly warnings: readonly ApiSchemas['WarningDto'][];
  /** Hints that a command adds for this error. */
  advice: readonly string[] = [];

  constructor({ status, headers, text }: ApiResponse, url: string) {
    const problem = parseProblem(text);
    super(problem ? describeProblem(problem, status) : describeProxyResponse(url, status, headers.location));
    this.status = problem || isTransportStatus(status) ? status : 0;
    this.code = problem?.code ?? '';
    this.errors = problem?.errors?.map((error) => ({ ...error, message: errorMessage(error) })) ?? [];
    this.currentVersion = problem?.currentVersion;
    this.breaks = problem?.breaks ?? [];
    this.warnings = problem?.warnings ?? [];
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

/** Nodes of every release send this header with each successful response under `/v1/`. A proxy's own response lacks it. */
export const hasIndexHeader = ({ headers }: Pick<ApiResponse, 'headers'>): boolean => 'x-config-index' in headers;

/** Returns the body of a node's successful response. Throws `ApiError` for any other, such as a proxy's sign-in page. */
export function parseResponse<Body>(response: ApiResponse, url: string): Body {
  if (response.status >= 300 || !hasIndexHeader(response)) throw new ApiError(response, url);
  try {
    return (response.status === 204 ? undefined : parseStored(response.text)) as Body;
  } catch {
    throw new ApiError(response, url);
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
    const problem = JSON.parse(text) as Problem;
    return isNodeProblem(problem) ? problem : undefined;
  } catch {
    return undefined;
  }
}

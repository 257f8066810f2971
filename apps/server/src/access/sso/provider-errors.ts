import { Rejected } from '../../common/problems/rejected';

/** An `openid-client` error, reduced to the fields that callers inspect and log. It contains no tokens. */
export interface ProviderFailure {
  readonly message: string;
  /** The OAuth error code, if the provider sent one. */
  readonly error?: string;
  readonly description?: string;
  /** The provider is unreachable or overloaded, so the failure says nothing about the account. */
  readonly isOutage: boolean;
}

interface OAuthErrorBody {
  readonly error?: unknown;
  readonly error_description?: unknown;
}

interface ClientError extends OAuthErrorBody {
  readonly name?: string;
  readonly message?: string;
  readonly code?: string;
  readonly status?: number;
  readonly response?: Response;
  readonly cause?: {
    readonly name?: string;
    readonly message?: string;
    /** Set when the cause is an unexpected HTTP response. */
    readonly status?: number;
    readonly url?: string;
    readonly json?: () => Promise<unknown>;
    /** Set when a field of the discovery document is not as expected. */
    readonly attribute?: string;
    readonly body?: Readonly<Record<string, unknown>>;
  };
}

const maxDescriptionLength = 500;

export async function describeFailure(thrown: unknown): Promise<ProviderFailure> {
  const failure = thrown as ClientError;
  const { code, cause } = failure;
  const status = failure.status ?? cause?.status ?? 0;
  const body = failure.error === undefined ? await errorBodyOf(failure) : failure;
  // The callback's query is under the browser's control, so only a well-formed code is passed on.
  const error = typeof body?.error === 'string' && /^[\w.-]{1,64}$/.test(body.error) ? body.error : undefined;
  const description =
    typeof body?.error_description === 'string' ? body.error_description.slice(0, maxDescriptionLength) : undefined;
  // Dex responds with 500 and `invalid_request` when its upstream directory no longer has the user.
  const isServerError = status >= 500 && error !== 'invalid_request';
  const isUnreachable = isNetworkError(failure) || code === 'OAUTH_TIMEOUT';
  // Anyone can put this error in the callback's query, so it proves an outage only in the provider's own response.
  const isUnavailable = error === 'temporarily_unavailable' && code !== 'OAUTH_AUTHORIZATION_RESPONSE_ERROR';
  const isOutage = isUnreachable || isServerError || status === 429 || isUnavailable;
  return { message: messageOf(failure), error, description, isOutage };
}

// The library wraps the TypeError of `fetch` if it comes from another realm.
const isNetworkError = ({ name, cause }: ClientError): boolean => [name, cause?.name].includes('TypeError');

/** The library parses the body only of a 4xx response without a `WWW-Authenticate` header. */
async function errorBodyOf({ response, cause }: ClientError): Promise<OAuthErrorBody | undefined> {
  return (await (response ?? cause)?.json?.().catch(() => undefined)) as OAuthErrorBody | undefined;
}

function messageOf(failure: ClientError): string {
  if (failure.code === 'OAUTH_JWT_TIMESTAMP_CHECK_FAILED') return "its clock differs from this node's";
  const { message, status, url, attribute, body } = failure.cause ?? {};
  const mismatch = attribute && `${attribute} is ${JSON.stringify(body?.[attribute])}`;
  const detail = message ?? (status === undefined ? mismatch : `${status} from ${url}`);
  return [failure.message, detail].filter(Boolean).join(': ');
}

const hints = new Map([
  ['access_denied', 'The account has no access to this application, or the sign-in was cancelled.'],
  ['invalid_grant', 'The authorization code was already used or has expired.'],
  ['invalid_client', 'Check OIDC_CLIENT_ID and OIDC_CLIENT_SECRET.'],
  ['unauthorized_client', 'Check OIDC_CLIENT_ID, OIDC_CLIENT_SECRET and the grant types of the client.'],
  ['invalid_scope', 'Allow the scopes for this client, or set OIDC_SCOPES.'],
  ['temporarily_unavailable', 'Try again in a few minutes.'],
]);

/** Builds the error shown to the user for a failed sign-in. The provider's description is only logged. */
export function signInProblem({ message, error, isOutage }: ProviderFailure): Rejected {
  if (isOutage) return unavailableProblem(error ?? message);
  const hint = hints.get(error ?? '') ?? "The node's log has the details.";
  const detail =
    error === undefined
      ? `The identity provider's response is not valid for this sign-in: ${message}.`
      : `The identity provider returned the error ${error}. ${hint}`;
  return new Rejected('sign-in-refused', { detail });
}

export const unavailableProblem = (reason: string): Rejected =>
  new Rejected('provider-away', {
    detail: `The request to the identity provider failed: ${reason}.`,
    retryAfterSeconds: 10,
  });

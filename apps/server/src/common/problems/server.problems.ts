import type { Problem } from './problem';

/** Server-side failures, which do not depend on the caller. */
export const serverProblems = {
  'internal-error': {
    status: 500,
    title: 'Internal server error',
    explanation: 'The server hit an unexpected error. Search its log for the request ID to find the details.',
  },
  'no-leader': {
    status: 503,
    title: 'No leader',
    explanation:
      'The cluster is electing a leader or has lost its quorum. Nothing was written. Retry after the delay in Retry-After.',
  },
  'not-ready': {
    status: 503,
    title: 'Node not ready',
    explanation:
      'The node is starting or shutting down, or this request needs its database, which is unavailable. Nothing ' +
      'was written. Retry, or use another node.',
  },
  'provider-away': {
    status: 503,
    title: 'Identity provider unavailable',
    explanation:
      'SSO sign-in is unavailable until the identity provider responds again. Existing sessions stay valid, and ' +
      'administrators can sign in with their passwords.',
  },
  'secrets-key-missing': {
    status: 503,
    title: 'Encryption key missing',
    explanation:
      'Secrets are encrypted with the keys in SECRETS_KEYS, which must be set on every node. The detail says ' +
      'what this node is missing.',
  },
  'cluster-upgrading': {
    status: 503,
    title: 'Cluster upgrade in progress',
    explanation:
      'Some nodes run a release that does not support this request. Nothing was written. Retry when all nodes ' +
      'have been upgraded.',
  },
  overloaded: {
    status: 503,
    title: 'Node overloaded',
    explanation:
      'A queue is full, the machine is too busy to validate the content in time, or the data needed to validate ' +
      'the change kept changing. Nothing was written. Retry after the delay in Retry-After.',
  },
  'too-stale': {
    status: 503,
    title: 'State too stale',
    explanation: 'This node cannot confirm that its state is within maxStaleness. Retry, or use another node.',
  },
  'index-not-reached': {
    status: 503,
    title: 'Log index not reached',
    explanation:
      'This node did not reach minIndex or waitIndex in time. Retry, or use another node. If `detail` says that ' +
      'minIndex came from a different cluster, read without it.',
  },
  timeout: {
    status: 503,
    title: 'Operation timed out',
    explanation: 'The request did not finish within REQUEST_TIMEOUT. Nothing was written, so it is safe to retry.',
  },
  'outcome-unknown': {
    status: 504,
    title: 'Outcome unknown',
    explanation:
      'The change was proposed but not confirmed in time, and may still be applied. Repeat the request with the ' +
      'same Idempotency-Key to get the outcome.',
  },
} as const satisfies Record<string, Problem>;

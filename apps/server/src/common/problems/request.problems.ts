import type { Problem } from './problem';

/** Problems with the request itself, its credentials or its path. */
export const requestProblems = {
  'malformed-json': {
    status: 400,
    title: 'Malformed JSON',
    explanation:
      'The request body could not be parsed as JSON (RFC 8259); the detail gives the position. Send UTF-8 JSON ' +
      'with the header Content-Type: application/json.',
  },
  'malformed-file': {
    status: 400,
    title: 'Malformed file',
    explanation:
      'The config file is not valid JSON or YAML, or is not encoded in UTF-8 or UTF-16. The detail gives the ' +
      'cause and the line.',
  },
  'malformed-request': {
    status: 400,
    title: 'Malformed HTTP request',
    explanation:
      'The request is not valid HTTP/1.1 (RFC 9112); the detail says why. The server closes the connection, ' +
      'because it cannot tell where the next request would start.',
  },
  'validation-failed': {
    status: 400,
    title: 'Validation failed',
    explanation:
      'A body field, query parameter, header or path parameter is missing, unknown or invalid. Each entry in ' +
      '"errors" gives the location and what is expected.',
  },
  unauthenticated: {
    status: 401,
    title: 'Authentication required',
    explanation:
      'Send "Authorization: Bearer <access token>" with a token from POST /v1/auth/login. An access token ' +
      'ends with its session, for example after a logout or a new password.',
  },
  'invalid-credentials': {
    status: 401,
    title: 'Invalid email or password',
    explanation: 'No user has this combination of email address and password. Check both and try again.',
  },
  'token-expired': {
    status: 401,
    title: 'Token expired',
    explanation:
      'Access tokens are short-lived: exchange the refresh token at POST /v1/auth/refresh, or log in again. If ' +
      'an API token has expired, create a new one.',
  },
  'token-reused': {
    status: 401,
    title: 'Refresh token reused',
    explanation:
      'A refresh token works only once. Reuse may mean that it was stolen, so the session has been revoked. Log in again.',
  },
  'invalid-api-key': {
    status: 401,
    title: 'Invalid API key',
    explanation:
      'The API key is unknown, was revoked, or was rotated and its grace period has ended. A project admin can create a new one.',
  },
  'login-not-granted': {
    status: 403,
    title: 'Login not approved yet',
    explanation:
      'Open the URL that `cg login` shows, sign in and approve the login. An approval is valid for five minutes ' +
      'and can be used once.',
  },
  'sign-in-refused': {
    status: 403,
    title: 'SSO sign-in rejected',
    explanation:
      "The identity provider's response does not match this sign-in attempt, or the account is not allowed to " +
      'sign in; the detail says which. Start again from the console.',
  },
  'approval-required': {
    status: 403,
    title: 'Approval required',
    explanation:
      'The project is protected. Open a change request (POST /v1/requests) and publish it once it has enough ' +
      'approvals. For a limited time, the most recent change can be undone without approval.',
  },
  forbidden: {
    status: 403,
    title: 'Permission denied',
    explanation: 'Your role does not allow this operation. The detail names the required role.',
  },
  'config-not-permitted': {
    status: 403,
    title: 'Config not permitted',
    explanation: 'The API key is limited to other configs. A project admin can create a key that includes this one.',
  },
  'https-required': {
    status: 403,
    title: 'HTTPS required',
    explanation:
      'This node does not accept plain HTTP. Retry over HTTPS, and replace the credential: it was sent unencrypted.',
  },
  'client-certificate-required': {
    status: 403,
    title: 'Client certificate required',
    explanation:
      'Logging in and using the admin API require a client certificate from a CA that this node trusts. The ' +
      'certificate was missing, expired, issued by another CA, or issued to a different user.',
  },
  'route-not-found': {
    status: 404,
    title: 'Route not found',
    explanation: 'No route matches this path. See /docs for the API reference.',
  },
  'user-not-found': {
    status: 404,
    title: 'User not found',
    explanation: 'No user has this ID, or you are not allowed to see the user.',
  },
  'rollout-not-found': {
    status: 404,
    title: 'Rollout not found',
    explanation: 'No rollout of this change request has started, or you have no role in its project.',
  },
  'request-not-found': {
    status: 404,
    title: 'Change request not found',
    explanation: 'No change request has this ID, or you have no access to any project that it changes.',
  },
  'comment-not-found': {
    status: 404,
    title: 'Comment not found',
    explanation: 'The change request has no comment with this ID that you can read.',
  },
  'project-not-found': {
    status: 404,
    title: 'Project not found',
    explanation: 'No project has this ID, or you are not a member of it.',
  },
  'token-not-found': {
    status: 404,
    title: 'API token not found',
    explanation:
      'The user has no API token with this ID. It may have been revoked, or have expired more than 30 days ago.',
  },
  'api-key-not-found': {
    status: 404,
    title: 'API key not found',
    explanation: 'The project has no API key with this name. Each environment has its own keys.',
  },
  'team-not-found': {
    status: 404,
    title: 'Team not found',
    explanation: 'No team has this ID, or you are neither in the team nor in one of its projects.',
  },
  'role-not-found': {
    status: 404,
    title: 'Role not found',
    explanation: 'The user is not a member of this project.',
  },
  'schema-not-found': { status: 404, title: 'Schema not found', explanation: 'No schema has this ID.' },
  'schema-version-not-found': {
    status: 404,
    title: 'Schema version not found',
    explanation: 'The schema exists, but has no such version.',
  },
  'config-not-found': {
    status: 404,
    title: 'Config not found',
    explanation:
      'The project has no config with this key. If the config was deleted, its revisions are still readable.',
  },
  'share-not-found': {
    status: 404,
    title: 'Share not found',
    explanation:
      'The config is not shared between these projects, or not linked. An admin of the project that owns it must ' +
      'share it before it can be linked.',
  },
  'label-not-found': {
    status: 404,
    title: 'Label not found',
    explanation:
      "Spring's protocol has only the labels main and master, which both mean the current values. Remove " +
      '`spring.cloud.config.label`, and use the API key of an environment instead of a git branch.',
  },
  'secret-not-found': {
    status: 404,
    title: 'Secret not found',
    explanation: 'The project has no secret with this name. Each environment has its own secrets.',
  },
  'changeset-not-found': {
    status: 404,
    title: 'Changeset not found',
    explanation: 'No changeset has this ID, or you have no access to any project that it changed.',
  },
  'revision-not-found': {
    status: 404,
    title: 'Revision not found',
    explanation: 'The config has no such version, or that version is a deletion and has no content.',
  },
  'version-gone': {
    status: 410,
    title: 'Version content is gone',
    explanation:
      "The request needs the content of a version that was pruned by the project's retention policy, or erased by a " +
      'system administrator. Its author, time and note are still in the list of revisions. Use a version whose ' +
      'content is kept.',
  },
  'webhook-not-found': {
    status: 404,
    title: 'Webhook not found',
    explanation: 'The project has no webhook with this ID.',
  },
  'delivery-not-found': {
    status: 404,
    title: 'Delivery not found',
    explanation: 'The webhook has no delivery with this ID. Only recent deliveries are kept.',
  },
  'member-not-found': {
    status: 404,
    title: 'Node not found',
    explanation:
      'The cluster has no node with this ID, the node was removed, or it is not eligible for this operation.',
  },
  'problem-not-found': {
    status: 404,
    title: 'Problem type not found',
    explanation: 'No problem type has this code. See /problems for the full list.',
  },
  'method-not-allowed': {
    status: 405,
    title: 'Method not allowed',
    explanation: 'The path does not support this method. The Allow header lists the supported methods.',
  },
  'request-timeout': {
    status: 408,
    title: 'Request timeout',
    explanation:
      'The server timed out waiting for the rest of the headers or body. The request was not processed, so it is safe to retry.',
  },
} as const satisfies Record<string, Problem>;

import type { Problem } from './problem';

/** Requests that are too large or too frequent, or whose content cannot be processed. */
export const unprocessableProblems = {
  'payload-too-large': {
    status: 413,
    title: 'Request body too large',
    explanation:
      'The detail gives the limit. Operators can change the limits with MAX_REQUEST_BYTES, MAX_CONTENT_BYTES and ' +
      'MAX_SCHEMA_BYTES.',
  },
  'unsupported-media-type': {
    status: 415,
    title: 'Unsupported media type',
    explanation:
      'Send the body as UTF-8 JSON with Content-Type: application/json, either uncompressed or with a supported ' +
      'Content-Encoding.',
  },
  'range-not-satisfiable': {
    status: 416,
    title: 'Range not satisfiable',
    explanation:
      'The Range header starts beyond the end of the file, whose size is in Content-Range. If you are resuming a ' +
      'download, it may be complete already. Otherwise request the file without Range.',
  },
  'content-invalid': {
    status: 422,
    title: 'Content does not match its schema',
    explanation:
      'Each entry in "errors" gives a location in the content, the schema keyword that failed and what was expected.',
  },
  'schema-invalid': {
    status: 422,
    title: 'Invalid schema',
    explanation:
      'The content is not a JSON Schema of a supported draft (draft-04, -06, -07, 2019-09, 2020-12), cannot be ' +
      'compiled within the limits, or references a schema that is not stored.',
  },
  'validation-cut-off': {
    status: 422,
    title: 'Validation limit exceeded',
    explanation:
      'Validating this content exceeded the limit on memory or CPU time (one second, or five to compile the ' +
      'schema). Nothing was changed. The usual cause is a regular expression in the schema that takes ' +
      'exponential time. A busy machine returns 503 overloaded instead.',
  },
  'webhook-address-refused': {
    status: 422,
    title: 'Webhook address not allowed',
    explanation:
      'Webhooks must use HTTPS and a public address. The host does not resolve, or resolves to a private, local ' +
      'or reserved address. Operators can allow such hosts with WEBHOOK_ALLOWED_HOSTS.',
  },
  'backup-invalid': {
    status: 422,
    title: 'Invalid backup',
    explanation:
      'The upload is not a Config Guardian backup, is truncated or modified, or requires a newer release; the ' +
      'detail says which. Nothing was changed.',
  },
  'backup-keys-missing': {
    status: 422,
    title: 'Backup needs other encryption keys',
    explanation:
      'The backup has secrets that this node cannot decrypt. Start the node with their keys in SECRETS_KEYS, or ' +
      'restore with `withoutSecrets=true`. Nothing was changed.',
  },
  'config-not-text': {
    status: 422,
    title: 'Config is not text',
    explanation:
      'A read with `format=text` needs a config whose content is a string of well-formed Unicode. Read any other ' +
      'config as JSON, without `format`.',
  },
  'config-not-renderable': {
    status: 422,
    title: 'Config cannot be rendered',
    explanation:
      "The configs cannot be served in Spring's protocol: their placeholders form a cycle, they activate too many " +
      'profiles, or they expand beyond the size limit. The detail says which. Correct the configs.',
  },
  'value-not-representable': {
    status: 422,
    title: 'Value not representable',
    explanation:
      'The JSON contains something that parsers handle inconsistently: a duplicate field, a lone surrogate, a ' +
      'NUL in a field name, or excessive nesting. Numbers in configs and schemas are kept exactly as written; ' +
      'elsewhere, a number that would lose precision is also rejected. Each entry in "errors" gives the location.',
  },
  'idempotency-mismatch': {
    status: 422,
    title: 'Idempotency-Key reused',
    explanation: 'This Idempotency-Key was already used for a different request. Use a new key for each new request.',
  },
  'version-required': {
    status: 428,
    title: 'Precondition required',
    explanation:
      'Specify the version that you are changing: send expectedVersion, or If-Match with the ETag that you read.',
  },
  'rate-limited': {
    status: 429,
    title: 'Too many requests',
    explanation: 'You have exceeded a rate limit. Retry after the number of seconds in Retry-After.',
  },
  'headers-too-large': {
    status: 431,
    title: 'Request headers too large',
    explanation: 'The request line and headers together must not exceed 16 KiB. The server closes the connection.',
  },
} as const satisfies Record<string, Problem>;

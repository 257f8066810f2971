import { applyDecorators } from '@nestjs/common';
import {
  ApiExtraModels,
  ApiHeader,
  ApiOperation,
  ApiResponse,
  type ApiResponseOptions,
  getSchemaPath,
} from '@nestjs/swagger';
import { ageHeader } from '../../common/http/api-docs';
import { Problems } from '../../common/http/problem-docs';
import type { ProblemCode } from '../../common/problems/problems';
import { ReadConfigDto, ReadSnapshotDto } from './read.dto';

const headers = {
  ETag: { description: 'Send this value in If-None-Match to revalidate.', schema: { type: 'string' as const } },
  'X-Config-Index': { description: 'The log index that this response reflects.', schema: { type: 'integer' as const } },
  ...ageHeader,
  'Content-Encoding': {
    description:
      'gzip or br, if the client accepts it and the body is larger than 1 KiB. Each encoding has its own ETag.',
    schema: { type: 'string' as const },
  },
  'Cache-Control': {
    description: 'Always `private, no-cache`. Revalidate with If-None-Match.',
    schema: { type: 'string' as const },
  },
};

const partialHeader = {
  name: 'X-Config-Partial',
  required: false,
  description:
    'If `true`, a read of several configs lists any that the node cannot decrypt in `unavailable`, instead of ' +
    'failing with 503 `secrets-key-missing`.',
  schema: { type: 'string' as const },
};

const config = { $ref: getSchemaPath(ReadConfigDto) };
const project = { $ref: getSchemaPath(ReadSnapshotDto) };
const raw = { description: 'With `raw=true`, only the content, which can be any JSON value.' };

const text = { 'text/plain': { schema: { type: 'string' as const, description: 'With `format=text`, the text.' } } };

const responseSchemas = {
  config: [config, raw],
  project: [project],
  either: [config, raw, project],
} as const;

/** The OpenAPI security requirement for each way of sending the API key: the header is required, unused or optional. */
const security: Readonly<Record<ReadRouteDocs['credential'], Record<string, string[]>[]>> = {
  header: [{ apiKey: [] }],
  path: [],
  either: [{}, { apiKey: [] }],
};

export interface ReadRouteDocs {
  readonly operationId: string;
  readonly summary: string;
  readonly description: string;
  readonly returns: keyof typeof responseSchemas;
  /** Where the API key is sent. */
  readonly credential: 'header' | 'path' | 'either';
}

/** Documents one route of the read API. */
export function ReadRoute({ operationId, summary, description, returns, credential }: ReadRouteDocs) {
  const schema = returns === 'project' ? project : { anyOf: [...responseSchemas[returns]] };
  return applyDecorators(
    ApiExtraModels(ReadConfigDto, ReadSnapshotDto),
    ApiOperation({ operationId, summary, description, security: security[credential] }),
    ReadResponses(
      { 'application/json': { schema }, ...(returns !== 'project' && text) },
      returns === 'project' ? [] : ['config-not-found', 'config-not-text'],
    ),
    ...(returns === 'config' ? [] : [ApiHeader(partialHeader)]),
  );
}

/** Documents the responses that all reads with an API key share, plus the route's own content and problems. */
export function ReadResponses(content: NonNullable<ApiResponseOptions['content']>, problems: readonly ProblemCode[]) {
  return applyDecorators(
    ApiHeader({
      name: 'If-None-Match',
      required: false,
      description: 'The ETag of an earlier response, in any encoding. Returns 304 if nothing has changed.',
      schema: { type: 'string' },
    }),
    ApiResponse({ status: 200, description: 'OK', headers, content }),
    ApiResponse({ status: 304, description: 'Not modified. The response has no body.', headers }),
    Problems(
      'secrets-key-missing',
      'validation-failed',
      'invalid-api-key',
      'config-not-permitted',
      ...problems,
      'rate-limited',
      'internal-error',
      'no-leader',
      'not-ready',
      'overloaded',
      'too-stale',
      'index-not-reached',
      'timeout',
    ),
  );
}

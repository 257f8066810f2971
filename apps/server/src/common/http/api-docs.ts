import { applyDecorators, HttpCode, type Type } from '@nestjs/common';
import { ApiBody, ApiConsumes, ApiHeader, ApiProperty, ApiQuery, ApiResponse } from '@nestjs/swagger';
import type { ProblemCode } from '../problems/problems';
import { describeProblems, Problems } from './problem-docs';

/** Problems that any route may return. */
const commonProblems: readonly ProblemCode[] = [
  'validation-failed',
  'internal-error',
  'no-leader',
  'not-ready',
  'overloaded',
  'timeout',
  'rate-limited',
];
/** Includes `forbidden`, because a backup token gets it on every route but one. */
const authProblems: readonly ProblemCode[] = ['unauthenticated', 'token-expired', 'forbidden'];
const readProblems: readonly ProblemCode[] = ['too-stale', 'index-not-reached'];
/** The problems that a request body can cause. */
export const bodyProblems: readonly ProblemCode[] = [
  'malformed-json',
  'request-timeout',
  'payload-too-large',
  'unsupported-media-type',
  'value-not-representable',
];
/** The problems that the new content of a config can cause. */
export const contentProblems: readonly ProblemCode[] = [
  'content-invalid',
  'secrets-key-missing',
  'state-too-large',
  'too-many-secrets',
  'validation-cut-off',
];
const writeProblems: readonly ProblemCode[] = [...bodyProblems, 'outcome-unknown', 'idempotency-mismatch'];

const consistencyParameters = applyDecorators(
  ApiQuery({
    name: 'consistency',
    required: false,
    enum: ['linearizable', 'local'],
    description:
      "`linearizable` (default) reflects every acknowledged write. `local` reads this node's state, which may be stale.",
  }),
  ApiQuery({
    name: 'maxStaleness',
    required: false,
    type: String,
    example: '500ms',
    description: "With `consistency=local`: fail if the node's state may be older than this.",
  }),
  ApiQuery({
    name: 'minIndex',
    required: false,
    schema: { type: 'integer', minimum: 0 },
    description: 'Wait until the node has applied this log index.',
  }),
);

const indexHeader = {
  'X-Config-Index': { description: 'The log index that the response reflects.', schema: { type: 'integer' as const } },
};
export const ageHeader = {
  'X-Config-Age': {
    description: 'With `consistency=local`: the maximum staleness of the response, in milliseconds.',
    schema: { type: 'integer' as const },
  },
};
const etagHeader = {
  ETag: { description: 'Use with If-Match and If-None-Match.', schema: { type: 'string' as const } },
};

const conditionalRead = applyDecorators(
  ApiHeader({
    name: 'If-None-Match',
    required: false,
    description: 'The ETag of an earlier response. Returns 304 if it is still current.',
    schema: { type: 'string' },
  }),
  ApiResponse({
    status: 304,
    description: 'Not modified: the ETag in If-None-Match is still current.',
    headers: { ...indexHeader, ...etagHeader },
  }),
);

/**
 * Documents a read route that returns 200 with `type`. Set `list` if the route's query DTO already documents the
 * consistency parameters, and `tagged` if the response has an ETag.
 */
export function Reads(
  type: Type<unknown>,
  {
    list = false,
    tagged = false,
    isArray = false,
    problems: codes = [],
  }: { list?: boolean; tagged?: boolean; isArray?: boolean; problems?: readonly ProblemCode[] } = {},
) {
  return applyDecorators(
    ...(list ? [] : [consistencyParameters]),
    ...(tagged ? [conditionalRead] : []),
    ApiResponse({
      status: 200,
      type,
      isArray,
      description: 'OK',
      headers: { ...indexHeader, ...ageHeader, ...(tagged && etagHeader) },
    }),
    describeProblems([...commonProblems, ...authProblems, ...readProblems, ...codes], false),
  );
}

const ifMatch = ApiHeader({
  name: 'If-Match',
  required: false,
  description:
    "Apply the change only if the resource's current ETag is this one, or one in this list. Otherwise returns 412.",
  schema: { type: 'string', example: '"42"' },
});

const successDescriptions = { 200: 'OK', 201: 'Created', 204: 'Done' } as const;

/** Documents a route that proposes a command, and sets its status. A 201 has a Location header; a 204 has no body. */
export function Writes(
  type: Type<unknown> | null,
  {
    status = 200,
    problems: codes = [],
    takesIfMatch: acceptsIfMatch = codes.includes('version-conflict'),
  }: { status?: 200 | 201 | 204; problems?: readonly ProblemCode[]; takesIfMatch?: boolean } = {},
) {
  const location = { Location: { description: 'The URL of the new resource.', schema: { type: 'string' as const } } };
  return applyDecorators(
    HttpCode(status),
    ApiHeader({
      name: 'Idempotency-Key',
      required: false,
      description:
        'A unique key that makes the request safe to retry. A retry with the same key returns the original result.',
      schema: { type: 'string', maxLength: 255 },
    }),
    ...(acceptsIfMatch ? [ifMatch] : []),
    ApiResponse({
      status,
      description: successDescriptions[status],
      headers: { ...indexHeader, ...(status === 201 && location), ...(status !== 204 && etagHeader) },
      ...(type && { type }),
    }),
    describeProblems([...commonProblems, ...authProblems, ...writeProblems, ...codes], acceptsIfMatch),
  );
}

const binaryContent = { schema: { type: 'string' as const, format: 'binary' } };

/** The schema of an exported JSON file. Go clients keep the file's text, because a map would round large integers. */
export const jsonFileSchema = { type: 'object' as const, additionalProperties: true, 'x-go-type': 'json.RawMessage' };

const jsonContent = { schema: jsonFileSchema };

/** Documents a read route that streams its response. */
export function ReadsStream(
  mediaTypes: string | readonly string[],
  {
    description,
    headers = {},
    problems: codes = [],
  }: {
    description: string;
    headers?: Readonly<Record<string, string>>;
    problems?: readonly ProblemCode[];
  },
) {
  const extraHeaders = Object.entries(headers).map(([name, headerDescription]) => [
    name,
    { description: headerDescription, schema: { type: 'string' as const } },
  ]);
  return applyDecorators(
    consistencyParameters,
    ApiResponse({
      status: 200,
      description,
      headers: { ...indexHeader, ...(Object.fromEntries(extraHeaders) as typeof etagHeader) },
      content: Object.fromEntries(
        [mediaTypes].flat().map((type) => [type, type.endsWith('json') ? jsonContent : binaryContent]),
      ),
    }),
    Problems(...commonProblems, ...authProblems, ...readProblems, ...codes),
  );
}

/** Documents a route that accepts a byte stream and returns `type`. */
export function AcceptsStream(
  mediaTypes: string | readonly string[],
  type: Type<unknown>,
  { problems: codes = [] }: { problems?: readonly ProblemCode[] } = {},
) {
  const streamProblems = ['request-timeout', 'payload-too-large', 'unsupported-media-type'] as const;
  return applyDecorators(
    ApiBody({ required: true, schema: binaryContent.schema }),
    ApiConsumes(...[mediaTypes].flat()),
    ApiResponse({ status: 200, type, description: 'OK', headers: indexHeader }),
    Problems(...commonProblems, ...authProblems, ...streamProblems, ...codes),
  );
}

/** Creates the page DTO for an item type. Call it once per type. */
export function PageOf<Item>(item: Type<Item>) {
  class PageDto {
    @ApiProperty({ type: [item] })
    readonly items: Item[];

    @ApiProperty({
      type: String,
      nullable: true,
      description: 'Pass as `cursor` to get the next page. Null on the last page.',
    })
    readonly nextCursor: string | null;
  }
  Object.defineProperty(PageDto, 'name', { value: `PageOf${item.name}` });
  return PageDto;
}

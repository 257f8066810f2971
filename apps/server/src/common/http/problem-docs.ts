import { applyDecorators } from '@nestjs/common';
import { ApiExtraModels, ApiProperty, ApiResponse, getSchemaPath } from '@nestjs/swagger';
import type { Warning } from '@config-guardian/values';
import { type ProblemCode, problems } from '../problems/problems';
import { WarningsProperty } from './warnings.dto';

export class InputErrorDto {
  @ApiProperty({ required: false, description: 'A JSON Pointer into the request body.', example: '/content/port' })
  readonly pointer?: string;

  @ApiProperty({ required: false, description: 'The name of the query or path parameter.' })
  readonly parameter?: string;

  @ApiProperty({ required: false, description: 'The name of the header.' })
  readonly header?: string;

  @ApiProperty({
    required: false,
    description: 'The validation rule or JSON Schema keyword that failed.',
    example: 'type',
  })
  readonly keyword?: string;

  @ApiProperty({ example: 'must be integer' })
  readonly message: string;

  @ApiProperty({
    required: false,
    description:
      'The name of the item missing at `pointer`: a field that the schema requires, or a secret that the content references.',
  })
  readonly missing?: string;

  @ApiProperty({
    required: false,
    type: [String],
    description: 'The types that the schema accepts at `pointer`, if the value has the wrong type.',
  })
  readonly types?: readonly string[];

  @ApiProperty({
    required: false,
    description: 'The schema pattern that the value does not match. Omitted if longer than 200 characters.',
  })
  readonly pattern?: string;

  @ApiProperty({
    required: false,
    type: 'integer',
    description: "The config's current version, if a changeset expected a different one.",
  })
  readonly currentVersion?: number;

  @ApiProperty({
    required: false,
    description: 'For errors of rollouts and safeguards: `message` without the advice on what to do.',
  })
  readonly cause?: string;

  @ApiProperty({
    required: false,
    description: 'For `rollout-running`: the ID of the change request whose rollout blocks the write.',
  })
  readonly rolloutId?: string;
}

/** An RFC 9457 problem document. */
export class ProblemDto {
  @ApiProperty({ format: 'uri-reference', example: '/problems/config-not-found' })
  readonly type: string;

  @ApiProperty({ example: 'Config not found' })
  readonly title: string;

  @ApiProperty({ type: 'integer', example: 404 })
  readonly status: number;

  @ApiProperty()
  readonly detail: string;

  @ApiProperty({ format: 'uri-reference', example: '/v1/projects/p1/configs/app' })
  readonly instance: string;

  @ApiProperty({ example: 'config-not-found' })
  readonly code: string;

  @ApiProperty({ description: 'The X-Request-Id of this response.' })
  readonly requestId: string;

  @ApiProperty({ required: false, type: [InputErrorDto] })
  readonly errors?: InputErrorDto[];

  @ApiProperty({
    required: false,
    type: 'integer',
    description:
      'The current version, for a `version-conflict` on a config or schema. Other resources have no version.',
  })
  readonly currentVersion?: number;

  @ApiProperty({
    required: false,
    type: 'array',
    items: { type: 'object', additionalProperties: true },
    description: 'For `schema-breaks-configs`: the configs that would become invalid.',
  })
  readonly breaks?: object[];

  @ApiProperty({
    required: false,
    type: 'integer',
    description:
      'For `schema-breaks-configs`: the number of other configs that may become invalid, but whose values you are ' +
      'not allowed to see.',
  })
  readonly hidden?: number;

  @ApiProperty({
    required: false,
    type: [String],
    description:
      'If the request was split into several changesets: the IDs of those already applied. Repeat the request to resume.',
  })
  readonly changesets?: string[];

  @WarningsProperty('For `risky-change`: the likely mistakes')
  readonly warnings?: readonly Warning[];
}

/** Documents the problems of a route: one response per status, with its codes. */
export const Problems = (...codes: readonly ProblemCode[]) =>
  describeProblems(codes, codes.includes('version-conflict'));

export function describeProblems(codes: readonly ProblemCode[], acceptsIfMatch: boolean) {
  const byStatus = new Map<number, ProblemCode[]>();
  for (const code of new Set(codes)) {
    const { status } = problems[code];
    byStatus.set(status, [...(byStatus.get(status) ?? []), code]);
  }
  const etagHeader = { ETag: { description: 'The current ETag.', schema: { type: 'string' as const } } };
  return applyDecorators(
    ApiExtraModels(ProblemDto),
    ...[...byStatus].map(([status, statusCodes]) => problemResponse(status, statusCodes)),
    ...(acceptsIfMatch ? [problemResponse(412, ['version-conflict'], etagHeader)] : []),
  );
}

const problemResponse = (status: number, codes: readonly ProblemCode[], headers = {}) =>
  ApiResponse({
    status,
    description: codes.map((code) => `\`${code}\`: ${problems[code].title}.`).join(' '),
    ...(Object.keys(headers).length > 0 && { headers }),
    content: { 'application/problem+json': { schema: { $ref: getSchemaPath(ProblemDto) } } },
  });

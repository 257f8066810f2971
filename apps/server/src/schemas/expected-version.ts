import { applyDecorators } from '@nestjs/common';
import { ApiPropertyOptional } from '@nestjs/swagger';
import { Transform } from 'class-transformer';
import { IsInt, IsOptional, Max, Min } from 'class-validator';
import { IsFlag } from '../common/http/is-flag';
import type { Precondition } from '../common/http/precondition';
import { preconditionOf } from '../common/http/precondition';
import type { RequestContext } from '../common/http/request-context';
import { reject } from '../common/problems/rejected';
import { TakesNote } from '../common/http/note';
import type { MayHaveNote } from '../consensus/command-note';

export const largestVersion = 2_147_483_647;

const about = {
  type: 'integer',
  minimum: 1,
  maximum: largestVersion,
  example: 3,
  description:
    'Only apply the change if this is the current version. If-Match does the same with an ETag. If you send ' +
    'both, both must match.',
} as const;

const IsVersion = () =>
  applyDecorators(
    IsInt({ message: 'must be a positive integer' }),
    Min(1, { message: 'must be a positive integer' }),
    Max(largestVersion, { message: `must be at most ${largestVersion}` }),
  );

/** Decorates the `expectedVersion` field of a request body. */
export const TakesExpectedVersion = () => applyDecorators(ApiPropertyOptional(about), IsOptional(), IsVersion());

/** Parses and validates a version in a query parameter. */
export const TakesVersion = () =>
  applyDecorators(
    Transform(({ value }: { value: unknown }) =>
      typeof value === 'string' && /^\d{1,10}$/.test(value) ? Number(value) : value,
    ),
    IsVersion(),
  );

/** Query parameters of a write. Read options such as `consistency` are not accepted. */
export class ExpectedVersionQuery {
  @ApiPropertyOptional(about)
  @IsOptional()
  @TakesVersion()
  readonly expectedVersion?: number;
}

export class DeletionQuery extends ExpectedVersionQuery {
  @TakesNote()
  readonly note?: string | null;

  /** Documented by the route's deletion decorator. */
  @IsFlag()
  readonly dryRun?: boolean;
}

/** The optional body of a DELETE request, which OpenAPI cannot describe. */
export class DeletionBody {
  @IsOptional()
  @IsVersion()
  readonly expectedVersion?: number;

  @TakesNote()
  readonly note?: string | null;
}

interface MaySayVersion {
  readonly expectedVersion?: number;
}

export type AboutDeletion = MaySayVersion & MayHaveNote;

/** Combines the version preconditions from the body, the query, If-Match and If-None-Match. */
export function preconditionFrom(
  body: MaySayVersion,
  query: MaySayVersion,
  context: RequestContext,
  etag: string | undefined,
): Precondition {
  // `expectedVersion: null` in a body is treated as missing.
  const said = [body.expectedVersion ?? undefined, query.expectedVersion].filter((version) => version !== undefined);
  if (new Set(said).size > 1) {
    const message = 'must match the expectedVersion in the body';
    reject('validation-failed', { errors: [{ parameter: 'expectedVersion', message }] });
  }
  return preconditionOf(said[0], context, etag);
}

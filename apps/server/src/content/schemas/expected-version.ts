import { applyDecorators } from '@nestjs/common';
import { ApiPropertyOptional } from '@nestjs/swagger';
import { Transform } from 'class-transformer';
import { IsInt, IsOptional, Max, Min } from 'class-validator';
import { IsFlag } from '../../common/http/validation/is-flag';
import { type Precondition, preconditionOf } from '../../common/http/precondition';
import type { RequestContext } from '../../common/http/request-context';
import { reject } from '../../common/problems/rejected';
import { NoteProperty } from '../../common/http/note';
import type { OptionalNote } from '../../storage/consensus/command-note';

export const maxVersion = 2_147_483_647;

const expectedVersionProperty = {
  type: 'integer',
  minimum: 1,
  maximum: maxVersion,
  example: 3,
  description:
    'Only apply the change if this is the current version. If-Match does the same with an ETag. If you send ' +
    'both, both must match.',
} as const;

const IsVersion = () =>
  applyDecorators(
    IsInt({ message: 'must be a positive integer' }),
    Min(1, { message: 'must be a positive integer' }),
    Max(maxVersion, { message: `must be at most ${maxVersion}` }),
  );

/** Decorates the `expectedVersion` field of a request body. */
export const ExpectedVersionProperty = () =>
  applyDecorators(ApiPropertyOptional(expectedVersionProperty), IsOptional(), IsVersion());

/** Parses and validates a version in a query parameter. */
export const VersionParameter = () =>
  applyDecorators(
    Transform(({ value }: { value: unknown }) =>
      typeof value === 'string' && /^\d{1,10}$/.test(value) ? Number(value) : value,
    ),
    IsVersion(),
  );

/** Query parameters of a write. Read options such as `consistency` are not accepted. */
export class ExpectedVersionQuery {
  @ApiPropertyOptional(expectedVersionProperty)
  @IsOptional()
  @VersionParameter()
  readonly expectedVersion?: number;
}

export class DeletionQuery extends ExpectedVersionQuery {
  @NoteProperty()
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

  @NoteProperty()
  readonly note?: string | null;
}

interface ExpectedVersionField {
  readonly expectedVersion?: number;
}

export type DeletionOptions = ExpectedVersionField & OptionalNote;

/** Combines the version preconditions from the body, the query, If-Match and If-None-Match. */
export function preconditionFrom(
  body: ExpectedVersionField,
  query: ExpectedVersionField,
  context: RequestContext,
  etag: string | undefined,
): Precondition {
  // `expectedVersion: null` in a body is treated as missing.
  const versions = [body.expectedVersion ?? undefined, query.expectedVersion].filter(
    (version) => version !== undefined,
  );
  if (new Set(versions).size > 1) {
    const message = 'must match the expectedVersion in the body';
    reject('validation-failed', { errors: [{ parameter: 'expectedVersion', message }] });
  }
  return preconditionOf(versions[0], context, etag);
}

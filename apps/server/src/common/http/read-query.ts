import { ApiPropertyOptional } from '@nestjs/swagger';
import { IsIn, IsOptional, Matches } from 'class-validator';
import type { Request } from 'express';
import { durationPattern, parseDuration } from '@config-guardian/values';
import { type InputError, reject } from '../problems/rejected';
import type { ReadConsistency } from './request-context';

/** Matches any log index, even after many restores: a safe integer has at most 16 digits. */
export const indexPattern = /^\d{1,16}$/;

/**
 * The parameters that every read accepts. The access guard handles them; query DTOs extend this class so that they pass
 * validation.
 */
export class ReadQuery {
  @ApiPropertyOptional({
    enum: ['linearizable', 'local'],
    default: 'linearizable',
    description:
      "`linearizable` reflects every acknowledged write. `local` reads this node's state, which may be stale.",
  })
  @IsOptional()
  @IsIn(['linearizable', 'local'])
  readonly consistency?: 'linearizable' | 'local';

  @ApiPropertyOptional({
    type: String,
    example: '500ms',
    description: "With `consistency=local`: fail if the node's state may be older than this.",
  })
  @IsOptional()
  @Matches(durationPattern, { message: 'maxStaleness must be a duration such as 500ms or 5s' })
  readonly maxStaleness?: string;

  @ApiPropertyOptional({
    type: 'integer',
    minimum: 0,
    description: 'Wait until the node has applied this log index (the X-Config-Index of an earlier response).',
  })
  @IsOptional()
  @Matches(indexPattern, { message: 'minIndex must be a non-negative integer' })
  readonly minIndex?: string;
}

export const readParameters: ReadonlySet<string> = new Set(['consistency', 'maxStaleness', 'minIndex']);

/** For routes without a query DTO: rejects unknown parameters, just as unknown body fields are rejected. */
export function rejectUnknownParameters(request: Pick<Request, 'query'>, knownParameters: ReadonlySet<string>): void {
  const errors = Object.keys(request.query)
    .filter((name) => !knownParameters.has(name))
    .map((parameter) => ({ parameter, message: 'is not recognized' }));
  if (errors.length > 0) reject('validation-failed', { errors });
}

/** Parses and validates a request's consistency parameters. */
export function parseReadConsistency(request: Pick<Request, 'query'>): ReadConsistency {
  const { consistency = 'linearizable', maxStaleness, minIndex } = request.query;
  const errors: InputError[] = [];
  if (consistency !== 'linearizable' && consistency !== 'local')
    errors.push({ parameter: 'consistency', message: 'must be linearizable or local' });
  const maxStalenessMs = typeof maxStaleness === 'string' ? parseDuration(maxStaleness) : undefined;
  if (maxStaleness !== undefined && maxStalenessMs === undefined)
    errors.push({ parameter: 'maxStaleness', message: 'must be a duration such as 500ms or 5s' });
  if (maxStaleness !== undefined && consistency === 'linearizable')
    errors.push({ parameter: 'maxStaleness', message: 'requires consistency=local' });
  if (minIndex !== undefined && !(typeof minIndex === 'string' && indexPattern.test(minIndex)))
    errors.push({ parameter: 'minIndex', message: 'must be a non-negative integer' });
  if (errors.length > 0) reject('validation-failed', { errors });
  return {
    level: consistency === 'local' ? 'local' : 'linearizable',
    maxStalenessMs: maxStalenessMs ?? null,
    minIndex: minIndex === undefined ? null : Number(minIndex),
  };
}

/** The value of X-Config-Age, rounded up to whole milliseconds. */
export const formatConfigAge = (ageMs: number): string => String(Math.ceil(ageMs));

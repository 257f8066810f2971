import { applyDecorators } from '@nestjs/common';
import { ApiProperty, ApiPropertyOptional, type ApiPropertyOptions } from '@nestjs/swagger';
import { ArrayMaxSize, ArrayMinSize, IsArray, IsBoolean, IsInt, IsNumber, IsOptional, Max, Min } from 'class-validator';
import { IsName, nameSchema } from '../../../common/http/validation/is-name';
import { type Check, ignorableSignals, type Stage } from '../../../content/write-gate/stages.rules';
import { IsNonEmptyStringUpTo } from '../../../common/http/validation/bounds';
import { parseField, rejectField } from '../../changesets/body-fields';

const maxStages = 10;
const maxChecks = 10;
const maxQueryLength = 2_000;
const maxStageSeconds = 7 * 24 * 3_600;

export class StageDto {
  @ApiProperty({
    type: 'integer',
    minimum: 1,
    maximum: 100,
    example: 10,
    description: "The share of each app's instances that use the candidates, rounded up.",
  })
  @IsInt({ message: 'must be an integer from 1 to 100' })
  @Min(1)
  @Max(100)
  readonly percent: number;

  @ApiProperty({
    type: 'integer',
    minimum: 1,
    maximum: maxStageSeconds,
    example: 600,
    description: 'How long the instances must stay healthy.',
  })
  @IsInt({ message: 'must be a whole number of seconds' })
  @Min(1)
  @Max(maxStageSeconds)
  readonly seconds: number;
}

export class PrometheusCheckDto {
  @ApiProperty({ ...nameSchema, example: 'error rate' })
  @IsName()
  readonly name: string;

  @ApiProperty({
    maxLength: maxQueryLength,
    example:
      'sum by (pod) (rate(http_errors_total{pod=~"$holders"}[4m]) or 0 * rate(http_requests_total{pod=~"$holders"}[4m]))',
    description: 'A PromQL query. `$holders` becomes a regular expression of the instances that use the candidates.',
  })
  @IsNonEmptyStringUpTo(maxQueryLength)
  readonly query: string;

  @ApiPropertyOptional({ example: 0.05, description: 'The highest good value. Specify `max`, `min` or both.' })
  @IsOptional()
  @IsNumber({}, { message: 'must be a number' })
  readonly max?: number;

  @ApiPropertyOptional({ description: 'The lowest good value.' })
  @IsOptional()
  @IsNumber({}, { message: 'must be a number' })
  readonly min?: number;
}

export const StagesProperty = (description: string) =>
  applyDecorators(
    ApiPropertyOptional({ type: [StageDto], nullable: true, minItems: 1, maxItems: maxStages, description }),
    IsOptional(),
    IsArray(),
    ArrayMinSize(1),
    ArrayMaxSize(maxStages),
  );

export const ChecksProperty = (description: string) =>
  applyDecorators(
    ApiPropertyOptional({ type: [PrometheusCheckDto], maxItems: maxChecks, description }),
    IsOptional(),
    IsArray(),
    ArrayMaxSize(maxChecks),
  );

export const ignoreSchema = {
  type: 'array',
  items: { type: 'string', enum: [...ignorableSignals] },
  example: ['refusals'],
  description:
    'The signals that neither halt nor delay the rollout, because the change affects them on purpose. ' +
    'With `reads`, a stage can pass although no instance has read the change.',
} satisfies ApiPropertyOptions;

export const IgnoreProperty = () =>
  applyDecorators(ApiPropertyOptional(ignoreSchema), IsOptional(), IsArray({ message: 'must be a list of signals' }));

export const requireWorkSchema = {
  type: Boolean,
  example: true,
  description:
    'Whether each stage needs 20 successful requests or jobs with the change in one app, and a restarted instance in ' +
    'each app that reads the change only at startup. By default, that is so if an instance counts requests or jobs, ' +
    'and `reads` is not ignored. The safeguards can require it whatever this says. True excludes ignoring `reads`.',
} satisfies ApiPropertyOptions;

export const RequireWorkProperty = () =>
  applyDecorators(
    ApiPropertyOptional({ ...requireWorkSchema, nullable: true }),
    IsOptional(),
    IsBoolean({ message: 'must be true or false' }),
  );

/** Validates the `stages` of a request body, and returns them as they are stored and hashed. */
export function serializeStages(input: readonly unknown[] | null | undefined): string | null {
  if (!input) return null;
  const stages = input.map((entry, position): Stage => {
    const { percent, seconds } = parseField(entry, StageDto, `/stages/${position}`);
    return { percent, seconds };
  });
  for (const [position, { percent }] of stages.entries()) {
    const pointer = `/stages/${position}/percent`;
    if (percent <= (stages[position - 1]?.percent ?? 0))
      rejectField(pointer, 'must be higher than in the stage before');
    if (position === stages.length - 1 && percent !== 100)
      rejectField(pointer, 'must be 100 in the last stage, which is the bake time');
  }
  return JSON.stringify(stages);
}

/** Like `serializeStages`, for `checks`. */
export function serializeChecks(input: readonly unknown[] | null | undefined): string | null {
  if (!input || input.length === 0) return null;
  const names = new Set<string>();
  const checks = input.map((entry, position): Check => {
    const pointer = `/checks/${position}`;
    const { name, query, max = null, min = null } = parseField(entry, PrometheusCheckDto, pointer);
    if (max === null && min === null) rejectField(pointer, 'needs max or min');
    if (max !== null && min !== null && min > max) rejectField(`${pointer}/min`, 'must not be higher than max');
    if (names.has(name)) rejectField(`${pointer}/name`, 'is the name of another check');
    names.add(name);
    return { name, query, ...(max !== null && { max }), ...(min !== null && { min }) };
  });
  return JSON.stringify(checks);
}

/** Like `serializeStages`, for `ignore`. The order and any duplicates do not affect the result. */
export function serializeIgnore(input: readonly unknown[] | null | undefined): string | null {
  if (!input || input.length === 0) return null;
  for (const [position, name] of input.entries()) {
    const pointer = `/ignore/${position}`;
    if (name === 'responses') rejectField(pointer, 'failed responses cannot be ignored');
    if (!ignorableSignals.some((signal) => signal === name))
      rejectField(pointer, `must be one of ${ignorableSignals.join(', ')}`);
  }
  return JSON.stringify(ignorableSignals.filter((signal) => input.includes(signal)));
}

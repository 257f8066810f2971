import { ApiProperty, ApiPropertyOptional, PickType } from '@nestjs/swagger';
import { ArrayMaxSize, IsArray, IsBoolean, IsIn, IsOptional, IsString, Matches, ValidateBy } from 'class-validator';
import { IsIntBetween, IsStringUpTo } from '../../../common/http/validation/bounds';
import { maxNameLength } from '../../instances/instance';
import { AppliedDto } from '../../instances/instances.dto';
import {
  candidateListRule,
  HeldCandidateDto,
  isCandidateList,
  maxCandidates,
} from '../../instances/service-report.dto';
import { type RestartFailure, restartFailureKinds } from '../rule/turn.rules';

const maxKeys = 200;
const maxUnavailablePattern = /^(?:[1-9][0-9]{0,5}|(?:[1-9][0-9]?|100)%)$/;
const results = ['healthy', 'failed', 'skipped'] as const;

class RestartFailureDto implements RestartFailure {
  @ApiProperty({ enum: restartFailureKinds, example: 'exit' })
  readonly kind: RestartFailure['kind'];

  @ApiPropertyOptional({ type: 'integer', example: 1 })
  readonly exitCode?: number;
}

const isFailure = (value: Partial<RestartFailure> | null | undefined): boolean =>
  restartFailureKinds.some((kind) => kind === value?.kind) && Number.isSafeInteger(value?.exitCode ?? 0);

class TurnClientDto extends PickType(AppliedDto, ['app', 'instance', 'client']) {
  @ApiProperty({
    maxLength: maxNameLength,
    example: '5e1d7c0a9b3f2e48',
    description: 'Equal for instances that run the same program, such as a hash of the command line.',
  })
  @IsStringUpTo(maxNameLength)
  readonly command: string;

  @ApiProperty({
    type: 'integer',
    format: 'int64',
    minimum: 0,
    example: 42,
    description: 'The log index of the published values, or 0 if it is unknown.',
  })
  @IsIntBetween(0, Number.MAX_SAFE_INTEGER)
  readonly index: number;

  @ApiPropertyOptional({
    type: [HeldCandidateDto],
    maxItems: maxCandidates,
    description: 'The candidates among the values.',
  })
  @IsOptional()
  @ValidateBy({ name: 'isCandidateList', validator: { validate: isCandidateList } }, { message: candidateListRule })
  readonly candidates?: readonly HeldCandidateDto[];
}

export class TurnAskDto extends TurnClientDto {
  @ApiProperty({
    type: [String],
    maxItems: maxKeys,
    example: ['env'],
    description: 'The configs whose value differs from the one that the service runs with.',
  })
  @IsString({ each: true })
  @ArrayMaxSize(maxKeys)
  @IsArray()
  readonly keys: readonly string[];

  @ApiProperty({
    pattern: maxUnavailablePattern.source,
    example: '25%',
    description:
      "How many of the app's instances may restart at a time. A percentage is rounded down, to at least one.",
  })
  @Matches(maxUnavailablePattern, { message: 'must be a string with a count or a percentage, such as "2" or "25%"' })
  readonly maxUnavailable: string;

  @ApiPropertyOptional({
    type: 'integer',
    minimum: 0,
    example: 40,
    description: 'The log index up to which the running service has all changes.',
  })
  @IsOptional()
  @IsIntBetween(0, Number.MAX_SAFE_INTEGER)
  readonly runningIndex?: number;

  @ApiPropertyOptional({ description: 'True if the service runs with a candidate that has been withdrawn.' })
  @IsOptional()
  @IsBoolean()
  readonly dropsCandidate?: boolean;

  @ApiPropertyOptional({ description: "True if the client's own process exits in order to restart." })
  @IsOptional()
  @IsBoolean()
  readonly exits?: boolean;

  @ApiPropertyOptional({ description: 'True if the service is not ready, so that its restart costs no capacity.' })
  @IsOptional()
  @IsBoolean()
  readonly unready?: boolean;
}

export class TurnDto {
  @ApiProperty({
    enum: ['granted', 'waiting', 'stopped'],
    example: 'granted',
    description:
      'Ask again unless it is `granted`. With `stopped`, an earlier restart, or the work after it, has failed.',
  })
  readonly status: 'granted' | 'waiting' | 'stopped';

  @ApiPropertyOptional({ description: 'With a turn: whether to stop taking traffic for a while before the restart.' })
  readonly drain?: boolean;
}

export class TurnResultDto extends TurnClientDto {
  @ApiProperty({ enum: results, example: 'healthy', description: '`skipped` gives a turn back without a restart.' })
  @IsIn(results)
  readonly result: (typeof results)[number];

  @ApiPropertyOptional({ type: RestartFailureDto, description: 'Required if the result is `failed`.' })
  @ValidateBy(
    {
      name: 'isFailure',
      validator: {
        validate: (value: RestartFailure, context) =>
          (context?.object as TurnResultDto | undefined)?.result !== 'failed' || isFailure(value),
      },
    },
    { message: `must have a kind (${restartFailureKinds.join(', ')}), and may have an integer exitCode` },
  )
  readonly failure?: RestartFailureDto;

  @ApiPropertyOptional({
    type: 'integer',
    minimum: 0,
    example: 8_000,
    description: 'The time since the service was last started or reloaded.',
  })
  @IsOptional()
  @IsIntBetween(0, 2 ** 40)
  readonly serviceUptimeMs?: number;
}

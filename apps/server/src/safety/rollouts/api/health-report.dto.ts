import { ApiProperty, ApiPropertyOptional, PickType } from '@nestjs/swagger';
import { IsBoolean, IsIn, IsInt, IsOptional, IsString, Length, Max, MaxLength, Min, ValidateBy } from 'class-validator';
import { findCountersProblem, ReportedCountersDto } from '../../instances/counters.dto';
import { maxNameLength } from '../../instances/instance';
import { AppliedDto, ReportedKeysProperty } from '../../instances/instances.dto';
import { type HealthStatus, healthStatuses } from '../../judging/process.rules';

const maxReasonLength = 2_000;
const milliseconds = { type: 'integer', minimum: 0, default: 0 } as const;

export class HealthReportDto extends PickType(AppliedDto, ['app', 'instance', 'service']) {
  @ApiProperty({
    maxLength: maxNameLength,
    example: '9f3c2a1b7d4e6f80',
    description: "The stream's X-Config-Client header.",
  })
  @IsString()
  @Length(0, maxNameLength)
  readonly client: string;

  @ApiProperty({
    example: '3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2',
    description: 'The `id` from the `candidates` event.',
  })
  @IsString()
  @Length(1, 64)
  readonly rollout: string;

  @ApiProperty({ type: 'integer', minimum: 0, example: 42, description: 'The `attempt` from the `candidates` event.' })
  @IsInt()
  @Min(0)
  @Max(Number.MAX_SAFE_INTEGER)
  readonly attempt: number;

  @ApiProperty({
    enum: healthStatuses,
    example: 'healthy',
    description:
      '`starting` means alive, but not yet healthy with the candidates. `rejected` halts the rollout. `dropped` means ' +
      'that the instance gave the candidates up because its values became too old.',
  })
  @IsIn(healthStatuses)
  readonly status: HealthStatus;

  @ApiPropertyOptional({
    default: false,
    description: 'Whether the program has read a candidate, or listens to its config.',
  })
  @IsOptional()
  @IsBoolean()
  readonly used?: boolean;

  @ReportedKeysProperty(
    'The configs that the process read only at startup, and with another value: those of the candidates, or any after a halt.',
  )
  readonly unreadKeys?: readonly string[];

  @ApiPropertyOptional({ ...milliseconds, description: 'The time since the client was created.' })
  @IsOptional()
  @IsInt()
  @Min(0)
  @Max(2 ** 40)
  readonly uptimeMs?: number;

  @ApiPropertyOptional({
    ...milliseconds,
    description: 'How long it has been healthy with the candidates, without interruption.',
  })
  @IsOptional()
  @IsInt()
  @Min(0)
  @Max(2 ** 40)
  readonly healthyMs?: number;

  @ApiPropertyOptional({
    maxLength: maxReasonLength,
    description:
      'Why it rejected the candidates. If the instance may hold a secret, the text is not shown, so log it too.',
  })
  @IsOptional()
  @IsString()
  @MaxLength(maxReasonLength)
  readonly reason?: string;

  @ApiPropertyOptional({
    type: ReportedCountersDto,
    description:
      'The work in the periods that the `candidates` event gives as `counters`. Leave out the first `warmUpMs` of the ' +
      'client, and any signal that it cannot measure. Unknown signals are ignored.',
  })
  @IsOptional()
  @ValidateBy(
    { name: 'isCounters', validator: { validate: (value: unknown) => findCountersProblem(value) === undefined } },
    { message: ({ value }) => findCountersProblem(value) ?? '' },
  )
  readonly counters?: ReportedCountersDto;
}

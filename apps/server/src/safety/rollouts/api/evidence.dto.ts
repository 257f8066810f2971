import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { AppLocationDto } from '../../instances/consumer.dto';
import { assessmentCodes } from '../evidence/assessment.rules';
import { recoveryStates } from '../evidence/recovery.rules';
import { findings } from '../evidence/findings.rules';

export class EvidenceCountsDto {
  @ApiProperty({
    type: 'integer',
    minimum: 1,
    example: 12_400,
    description: 'The number of events, or of seconds for `stalls` and `probes`.',
  })
  readonly all: number;

  @ApiPropertyOptional({
    type: 'integer',
    example: 3,
    description: 'How many of `all` were bad. Omitted for `latency`.',
  })
  readonly bad?: number;

  @ApiPropertyOptional({
    type: 'integer',
    example: 248_000,
    description: 'The total response time. Only for `latency`.',
  })
  readonly totalMs?: number;
}

const levelSchema = { type: Number, nullable: true, example: 0.01 };

export class EvidencePointDto {
  @ApiProperty({ example: 35, description: 'The time since the `startedAt` of the rollout.' })
  readonly seconds: number;

  @ApiProperty({
    ...levelSchema,
    description:
      'The bad share (for `latency`, the mean in milliseconds) of the instances with the change since the previous ' +
      'point, or null if nothing was counted. After a halt, it describes the instances that had the change.',
  })
  readonly with: number | null;

  @ApiProperty({ ...levelSchema, description: 'Like `with`, for the instances without the change.' })
  readonly without: number | null;
}

const countsSchema = { type: EvidenceCountsDto, nullable: true };

export class EvidenceDto extends AppLocationDto {
  @ApiProperty({ example: 'checkout' })
  readonly app: string;

  @ApiProperty({
    example: 'responses',
    description: '`responses`, `stalls`, `calls`, `probes`, `refusals`, `latency`, or `outcomes:` and its name.',
  })
  readonly signal: string;

  @ApiProperty({ ...countsSchema, description: 'The counts of instances while they had the change, in all stages.' })
  readonly with: EvidenceCountsDto | null;

  @ApiProperty({ ...countsSchema, description: 'The counts of the other instances during the rollout.' })
  readonly without: EvidenceCountsDto | null;

  @ApiProperty({ ...countsSchema, description: 'The counts of up to ten minutes before the rollout.' })
  readonly before: EvidenceCountsDto | null;

  @ApiPropertyOptional({ enum: findings, example: 'worse', description: 'Omitted if nothing stands out.' })
  readonly finding?: string;

  @ApiPropertyOptional({
    type: [EvidencePointDto],
    description: 'The signal over time. Only the first 10 rows have it, and only with `series=true`.',
  })
  readonly series?: readonly EvidencePointDto[];
}

export class AssessmentDto extends AppLocationDto {
  @ApiProperty({ example: 'checkout' })
  readonly app: string;

  @ApiProperty({ enum: assessmentCodes, example: 'good' })
  readonly code: string;

  @ApiProperty({ type: String, nullable: true, example: 'responses', description: "The app's most telling signal." })
  readonly signal: string | null;

  @ApiProperty({ example: '3 of 12,400 responses failed with the change, 9 of 51,000 without.' })
  readonly message: string;
}

const namesSchema = { type: String, isArray: true, example: ['checkout/checkout-7d9f'] };

export class RecoveryDto {
  @ApiProperty({
    enum: recoveryStates,
    example: 'recovered',
    description: 'Stops changing two minutes after the halt, or ten if the instances restart in turns.',
  })
  readonly state: string;

  @ApiProperty({
    type: 'integer',
    nullable: true,
    example: 5,
    description: 'The time from the halt until all former holders worked again. Null unless `state` is `recovered`.',
  })
  readonly seconds: number | null;

  @ApiProperty({ ...namesSchema, description: 'Up to 50 former holders that still fail or hang, as `app/instance`.' })
  readonly failing: readonly string[];

  @ApiProperty({ ...namesSchema, description: 'Up to 50 former holders that are not connected.' })
  readonly gone: readonly string[];

  @ApiPropertyOptional({
    ...namesSchema,
    description: 'Up to 50 former holders that read the change at startup, and use it until they are restarted.',
  })
  readonly needRestart?: readonly string[];

  @ApiPropertyOptional({
    example: false,
    description: 'Whether the watch has ended. If so, the other fields describe its end, and not the present.',
  })
  readonly final?: boolean;

  @ApiProperty({ example: 'Recovered within 5 s.' })
  readonly message: string;
}

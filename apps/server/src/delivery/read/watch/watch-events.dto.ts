import { ApiProperty, ApiPropertyOptional, PickType } from '@nestjs/swagger';
import { AnyJson } from '../../../content/schemas/any-json';
import { ReadConfigDto } from '../read.dto';

const int64 = { type: 'integer', format: 'int64' } as const;

export class ChangeEventDto extends PickType(ReadConfigDto, ['key', 'version']) {
  @AnyJson({ description: 'The new content. Omitted for a deletion.', example: { port: 8080 }, required: false })
  readonly content?: unknown;

  @ApiPropertyOptional({ description: 'True for a deletion, and otherwise omitted.' })
  readonly deleted?: boolean;
}

class OfferedCandidateDto extends PickType(ReadConfigDto, ['key', 'content']) {}

class OfferedCutDto {
  @ApiProperty()
  readonly app: string;

  @ApiProperty({ ...int64, description: 'The highest rank that uses the candidates.' })
  readonly cut: number;

  @ApiProperty({ ...int64, nullable: true, description: 'Instances above this rank report only a rejection.' })
  readonly reportCut: number | null;
}

class CounterPeriodsDto {
  @ApiProperty(int64)
  readonly warmUpMs: number;

  @ApiProperty(int64)
  readonly beforeMs: number;
}

class OfferedRolloutDto {
  @ApiProperty({ description: 'Send this as `rollout` in health reports.' })
  readonly id: string;

  @ApiProperty({ ...int64, description: 'Send this as `attempt` in health reports.' })
  readonly attempt: number;

  @ApiProperty({ description: 'Whether every instance uses the candidates, regardless of `cuts`.' })
  readonly everyone: boolean;

  @ApiProperty({ type: [OfferedCutDto] })
  readonly cuts: readonly OfferedCutDto[];

  @ApiProperty({ ...int64, description: 'The interval between health reports.' })
  readonly reportMs: number;

  @ApiProperty({ type: CounterPeriodsDto, description: 'The periods for `counters` in health reports.' })
  readonly counters: CounterPeriodsDto;

  @ApiPropertyOptional({ description: 'True after a halt, while the instance should report its recovery.' })
  readonly halted?: boolean;

  @ApiProperty({ type: [OfferedCandidateDto], description: 'The values to try. Empty for a control.' })
  readonly candidates: readonly OfferedCandidateDto[];
}

export class CandidatesEventDto {
  @ApiProperty({ ...int64, description: 'The log index that the node had applied.' })
  readonly index: number;

  @ApiProperty({ type: [OfferedRolloutDto], description: 'Replaces the rollouts of the previous event.' })
  readonly rollouts: readonly OfferedRolloutDto[];
}

class WindowPeriodsDto extends CounterPeriodsDto {
  @ApiProperty(int64)
  readonly recentMs: number;
}

class OfferedChangeDto {
  @ApiProperty({ ...int64, description: 'Send this as `change` with the counters.' })
  readonly index: number;

  @ApiProperty({ ...int64, description: 'The time since the change. The period `recent` ends there.' })
  readonly ageMs: number;
}

class OfferedWindowDto {
  @ApiProperty({
    ...int64,
    description:
      'Send this as `window` with the counters. With 0, the node only checks which signals the client counts.',
  })
  readonly id: number;

  @ApiProperty({ ...int64, description: 'The time since the split between `before` and `since`.' })
  readonly ageMs: number;

  @ApiProperty({ type: OfferedChangeDto })
  readonly change: OfferedChangeDto;

  @ApiProperty({ type: [String], description: 'The changed configs that this stream watches.' })
  readonly keys: readonly string[];

  @ApiProperty({ ...int64, description: 'The interval between reports.' })
  readonly reportMs: number;

  @ApiProperty({ type: WindowPeriodsDto })
  readonly counters: WindowPeriodsDto;
}

export class HealthEventDto {
  @ApiProperty({ type: OfferedWindowDto, nullable: true, description: 'Null if there is nothing to report.' })
  readonly window: OfferedWindowDto | null;

  @ApiPropertyOptional({ description: 'Always true: reports may have `unreadKeys`, `startupKeys` and `baseline`.' })
  readonly acceptsUnreadKeys?: boolean;

  @ApiPropertyOptional({ description: 'Always true: instances can ask for turns to restart.' })
  readonly acceptsTurns?: boolean;
}

import { ApiProperty, ApiPropertyOptional, PickType } from '@nestjs/swagger';
import { ArrayMaxSize, IsArray, IsOptional, IsString, ValidateBy } from 'class-validator';
import { IsIntBetween } from '../../../common/http/validation/bounds';
import { CountersDto, findCountersProblem } from '../../instances/counters.dto';
import { ReportedKeysProperty } from '../../instances/instances.dto';
import { HealthReportDto } from '../../rollouts/api/health-report.dto';
import { maxOfferedKeys } from '../rule/noted-changes';

class WindowCountersDto {
  @ApiProperty({ type: CountersDto, description: 'The `beforeMs` before the window began.' })
  readonly before: CountersDto;

  @ApiProperty({ type: CountersDto, description: 'The `recentMs` before `change`, including any warm-up.' })
  readonly recent: CountersDto;

  @ApiProperty({ type: CountersDto, description: 'All the time since the window began. These counts never decrease.' })
  readonly since: CountersDto;
}

const findProblem = (value: unknown): string | undefined => findCountersProblem(value, ['before', 'recent', 'since']);
const logIndex = { type: 'integer', format: 'int64', minimum: 0, example: 42 } as const;

export class CounterReportDto extends PickType(HealthReportDto, ['app', 'instance', 'client', 'uptimeMs', 'service']) {
  @ApiProperty({ ...logIndex, description: 'The `id` from the `health` event.' })
  @IsIntBetween(0, Number.MAX_SAFE_INTEGER)
  readonly window: number;

  @ApiProperty({ ...logIndex, description: 'The `change.index` from the `health` event.' })
  @IsIntBetween(0, Number.MAX_SAFE_INTEGER)
  readonly change: number;

  @ApiProperty({
    type: [String],
    maxItems: maxOfferedKeys,
    example: ['checkout'],
    description: 'The offered `keys` that the program has ever read, or listens to.',
  })
  @IsString({ each: true })
  @ArrayMaxSize(maxOfferedKeys)
  @IsArray()
  readonly used: readonly string[];

  @ReportedKeysProperty('The offered `keys` that the process read only at startup, and whose value has changed since.')
  readonly unreadKeys?: readonly string[];

  @ReportedKeysProperty('The offered `keys` that the process read only in its first minute, once that is over.')
  readonly startupKeys?: readonly string[];

  @ApiPropertyOptional({ type: WindowCountersDto, description: 'Omit this if the client measures nothing.' })
  @IsOptional()
  @ValidateBy(
    { name: 'isCounters', validator: { validate: (value: unknown) => findProblem(value) === undefined } },
    { message: ({ value }) => findProblem(value) ?? '' },
  )
  readonly counters?: WindowCountersDto;
}

import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { ConsumerProperty } from '../../instances/consumer.dto';
import { CountDto } from '../../instances/counters.dto';
import { type HealthState, healthStates } from '../rule/assessment.rules';

const ReasonProperty = (): PropertyDecorator =>
  ApiPropertyOptional({
    example: 'not-read',
    description:
      'Why the state is `unknown`, or why no work counts yet: `not-read` (the value waits for a restart), ' +
      '`too-little-work`, `gap` (reports are missing), `replaced` or `inconclusive` (a failure that is not blamed on ' +
      'this change). Later releases may add reasons.',
  });

const EndedFailureProperty = (): PropertyDecorator =>
  ApiPropertyOptional({
    description: 'True if the state is `failing-before`, and the failure ended after this change.',
  });

export class AppHealthDto {
  @ApiProperty({ example: 'web', description: 'Untrusted text.' })
  readonly app: string;

  @ApiProperty({ description: 'The project or environment that the app reads.' })
  readonly projectId: string;

  @ConsumerProperty()
  readonly consumer?: string;

  @ApiPropertyOptional({
    description: 'Set with `consumer`: the project whose change reached the app, and can be undone.',
  })
  readonly sourceProjectId?: string;

  @ApiProperty({ enum: healthStates, example: 'worse' })
  readonly state: HealthState;

  @ReasonProperty()
  readonly reason?: string;

  @EndedFailureProperty()
  readonly endedFailure?: boolean;

  @ApiPropertyOptional({ example: 'responses', description: 'The signal that got worse.' })
  readonly signal?: string;

  @ApiPropertyOptional({ format: 'date-time', description: 'The latest time at which the failure can have begun.' })
  readonly failedAt?: string;

  @ApiPropertyOptional({
    format: 'date-time',
    description: 'The restart that first used the change, if the app reads its configs only at startup.',
  })
  readonly restartedAt?: string;

  @ApiPropertyOptional({ description: 'True if its latest work is good, but not yet enough to prove a recovery.' })
  readonly isRecovering?: boolean;

  @ApiPropertyOptional({
    description:
      'Describes an ongoing failure that followed this change, but for which no change is a likely cause. Untrusted text.',
  })
  readonly unexplainedFailure?: string;

  @ApiPropertyOptional({ type: CountDto, description: 'For `latency`, `bad` is the total time in milliseconds.' })
  readonly before?: CountDto;

  @ApiPropertyOptional({ type: CountDto, description: 'The same counts during the failure.' })
  readonly after?: CountDto;

  @ApiProperty({ type: 'integer', description: 'For how long this app has worked normally after the change.' })
  readonly healthyMs: number;

  @ApiProperty({ description: 'A sentence for people. Untrusted text.' })
  readonly message: string;
}

export class ChangeHealthDto {
  @ApiProperty({ enum: healthStates, example: 'worse', description: '`unknown` does not mean healthy.' })
  readonly state: HealthState;

  @ReasonProperty()
  readonly reason?: string;

  @EndedFailureProperty()
  readonly endedFailure?: boolean;

  @ApiProperty({ format: 'date-time', description: 'When the watch of this change ends or ended.' })
  readonly until: string;

  @ApiProperty({
    type: 'array',
    items: { type: 'integer', format: 'int64' },
    description: 'The indexes of the changes that preceded the failure, the most likely one first.',
  })
  readonly suspects: readonly number[];

  @ApiPropertyOptional({
    type: 'array',
    items: { type: 'integer', format: 'int64' },
    description: 'The indexes of older changes that a minute of good work followed. Their own state is `unknown`.',
  })
  readonly lessLikely?: readonly number[];

  @ApiProperty({ type: [AppHealthDto] })
  readonly apps: readonly AppHealthDto[];

  @ApiProperty({
    type: 'integer',
    description:
      'For how long work was measured after the change. 0 while a failure is suspected or reports are missing.',
  })
  readonly healthyMs: number;

  @ApiProperty({ description: 'Explains the state to people. Untrusted text.' })
  readonly message: string;
}

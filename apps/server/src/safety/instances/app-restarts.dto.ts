import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { AppLocationDto } from './consumer.dto';

const stopKinds = ['exit', 'unhealthy', 'reload', 'start', 'gone', 'loop', 'worse'] as const;
const blockerReasons = ['unready', 'failed', 'left'] as const;

export class RestartBlockerDto {
  @ApiProperty({ example: 'web-3', description: 'Untrusted text.' })
  readonly instance: string;

  @ApiProperty({
    enum: blockerReasons,
    example: 'unready',
    description:
      'With `unready`, it is connected but not ready. With `failed`, its restart has failed, and it is not back. With ' +
      '`left`, it has shut down in its turn.',
  })
  readonly reason: (typeof blockerReasons)[number];
}

class RestartStopDto {
  @ApiProperty({ example: 'web-3', description: 'Untrusted text.' })
  readonly instance: string;

  @ApiProperty({
    enum: stopKinds,
    example: 'exit',
    description:
      'With `gone`, the instance has not come back, and with `loop` it came back twice without the change. Restart any ' +
      "instance to continue. With `worse`, the app's requests or jobs are failing. The other kinds are failures that " +
      'the instance reported. For these and for `worse`, undo or fix the change.',
  })
  readonly kind: (typeof stopKinds)[number];

  @ApiPropertyOptional({ type: 'integer', example: 1 })
  readonly exitCode?: number | undefined;

  @ApiPropertyOptional({ description: 'True if the instance was not ready before its turn either.' })
  readonly wasUnready?: boolean;

  @ApiProperty({ format: 'date-time' })
  readonly at: string;
}

export class AppRestartsDto extends AppLocationDto {
  @ApiProperty({ example: 'web', description: 'Untrusted text.' })
  readonly app: string;

  @ApiProperty({ enum: ['restarting', 'stopped'], example: 'restarting' })
  readonly state: 'restarting' | 'stopped';

  @ApiProperty({ type: [String], example: ['env'], description: 'The configs that its instances restart for.' })
  readonly keys: readonly string[];

  @ApiProperty({
    type: 'array',
    items: { type: 'integer', format: 'int64' },
    example: [42],
    description:
      'The log indexes of the published changes that the current turns try, newest first. After a stop, only those ' +
      'that the restarts first stopped for.',
  })
  readonly changes: readonly number[];

  @ApiPropertyOptional({
    type: 'array',
    items: { type: 'integer', format: 'int64' },
    example: [44],
    description: 'After a stop, the latest change of each config that has changed since, newest first.',
  })
  readonly laterChanges?: readonly number[];

  @ApiProperty({ type: 'integer', example: 3, description: 'The instances that have restarted, and are healthy.' })
  readonly doneCount: number;

  @ApiProperty({ type: 'integer', example: 3, description: 'The instances that wait for a turn.' })
  readonly waitingCount: number;

  @ApiProperty({ type: 'integer', example: 8, description: 'These two, and the instances that hold a turn.' })
  readonly totalCount: number;

  @ApiProperty({ type: [String], description: 'The first ten instances that hold a turn. Untrusted text.' })
  readonly instances: readonly string[];

  @ApiPropertyOptional({
    type: [RestartBlockerDto],
    description:
      'The first ten unavailable instances that the restarts wait for, or that have failed and are not back.',
  })
  readonly blockers?: readonly RestartBlockerDto[];

  @ApiPropertyOptional({ type: RestartStopDto, description: 'Why the restarts have stopped.' })
  readonly stop?: RestartStopDto;

  @ApiProperty({ example: 'Restarting: 3 of 8 done', description: 'The state, for people. Untrusted text.' })
  readonly text: string;
}

export class ExpectedRestartDto extends AppLocationDto {
  @ApiProperty({ example: 'web', description: 'Untrusted text.' })
  readonly app: string;

  @ApiProperty({ type: 'integer', example: 8, description: 'Its connected instances that take turns.' })
  readonly instanceCount: number;

  @ApiPropertyOptional({
    type: 'integer',
    example: 14,
    description: "The time from the app's latest turn until that instance was ready. Absent if no turn has ended.",
  })
  readonly lastTurnSeconds?: number | undefined;

  @ApiProperty({
    example: 'This change restarts or reloads 8 instances in turns. Last time, one instance took 14 seconds.',
    description: 'The same, for people.',
  })
  readonly text: string;
}

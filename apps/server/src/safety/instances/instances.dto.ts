import { applyDecorators } from '@nestjs/common';
import { ApiProperty, ApiPropertyOptional, IntersectionType, PickType } from '@nestjs/swagger';
import {
  ArrayMaxSize,
  IsArray,
  IsBoolean,
  IsInt,
  IsOptional,
  IsString,
  Length,
  Max,
  Min,
  ValidateBy,
} from 'class-validator';
import { ApiKeyDto } from '../../access/projects/projects.dto';
import { type BooleanString, BooleanStringProperty } from '../../common/http/validation/boolean-string';
import { AppRestartsDto, ExpectedRestartDto } from './app-restarts.dto';
import { AppLocationDto } from './consumer.dto';
import { CountersDto, findPeriodProblem } from './counters.dto';
import { failureKinds, type FallbackProblem, fallbackProblems, maxNameLength, type ValueFailure } from './instance';
import { ServiceProperty, ServiceReportDto } from './service-report.dto';

const maxProblemLength = 200;
const maxFailures = 20;
const maxReportedKeys = 200;
const nameLength = { minLength: 1, maxLength: maxNameLength };

const FailingAppsProperty = (): PropertyDecorator =>
  ApiProperty({
    type: [String],
    description:
      'The apps that are failing now, including those of consumers (as `PROJECT:APP`) after a change of a shared config. ' +
      'Known only while a recent change is watched. Untrusted text.',
  });

const WorkingAppsProperty = (): PropertyDecorator =>
  ApiPropertyOptional({
    type: [String],
    description:
      'The apps whose work is measured now, and goes well. Known only while a recent change is watched. Untrusted text.',
  });

const UncountedAppsProperty = (): PropertyDecorator =>
  ApiPropertyOptional({
    type: [String],
    description:
      'The apps for which no request or job has been counted, so that failed ones would go unnoticed. Known only while ' +
      'a recent change is watched. Absent if there are none. Untrusted text.',
  });

/** An optional list of configs in a report. */
export const ReportedKeysProperty = (description: string): PropertyDecorator =>
  applyDecorators(
    ApiPropertyOptional({
      type: [String],
      maxItems: maxReportedKeys,
      description: `${description} Send this only if the latest \`health\` event had \`acceptsUnreadKeys\`.`,
    }),
    IsOptional(),
    IsArray(),
    ArrayMaxSize(maxReportedKeys),
    IsString({ each: true }),
  );

const findBaselineProblem = (value: unknown): string | undefined => findPeriodProblem('baseline', value);

class ValueFailureDto implements ValueFailure {
  @ApiProperty({ example: 'checkout' })
  readonly key: string;

  @ApiProperty({ enum: failureKinds, example: 'listener' })
  readonly kind: ValueFailure['kind'];
}

const isFailure = (value: Partial<ValueFailure> | null): boolean =>
  typeof value?.key === 'string' && failureKinds.some((kind) => kind === value.kind);

const isFailureList = (value: unknown): boolean =>
  Array.isArray(value) && value.length <= maxFailures && value.every(isFailure);

export class AppliedDto {
  @ApiProperty({ ...nameLength, example: 'checkout' })
  @IsString()
  @Length(1, maxNameLength)
  readonly app: string;

  @ApiProperty({
    ...nameLength,
    example: 'checkout-7d9f',
    description: 'Identifies this instance among the instances of the service.',
  })
  @IsString()
  @Length(1, maxNameLength)
  readonly instance: string;

  @ApiPropertyOptional({
    maxLength: maxNameLength,
    description:
      "A random value that distinguishes instances with the same name. Must match the stream's X-Config-Client header.",
  })
  @IsOptional()
  @IsString()
  @Length(0, maxNameLength)
  readonly client?: string;

  @ApiProperty({
    type: 'integer',
    minimum: 0,
    description: 'The log index up to which the instance has applied all changes.',
  })
  @IsInt({ message: 'index must be an integer' })
  @Min(0)
  @Max(Number.MAX_SAFE_INTEGER)
  readonly index: number;

  @ApiPropertyOptional({ description: 'Set to true when the instance shuts down, so that it is not reported as lost.' })
  @IsOptional()
  @IsBoolean()
  readonly leaving?: boolean;

  @ApiPropertyOptional({
    maxLength: maxProblemLength,
    example: '--health fails with HTTP 500',
    description:
      'Why the instance has not applied later changes. Shown in the instance list until its next report, ' +
      'unless the instance may hold a secret, so log it too.',
  })
  @IsOptional()
  @IsString()
  @Length(0, maxProblemLength)
  readonly problem?: string;

  @ApiPropertyOptional({
    type: [ValueFailureDto],
    maxItems: maxFailures,
    description:
      'All configs whose published value the instance currently fails to apply. Send this only if the stream has ' +
      'sent a `health` event.',
  })
  @IsOptional()
  @ValidateBy(
    { name: 'isFailureList', validator: { validate: isFailureList } },
    { message: `must have at most ${maxFailures} items, each with a key and a kind (${failureKinds.join(', ')})` },
  )
  readonly failures?: readonly ValueFailureDto[];

  @ReportedKeysProperty('The configs that the process read only at startup, and whose value has changed since.')
  readonly unreadKeys?: readonly string[];

  @ApiPropertyOptional({ description: 'True while the service of a client that takes turns is not ready.' })
  @IsOptional()
  @IsBoolean()
  readonly unready?: boolean;

  @ApiPropertyOptional({
    type: 'integer',
    minimum: 0,
    description: 'The time since the client was created. Send it with `unreadKeys`.',
  })
  @IsOptional()
  @IsInt()
  @Min(0)
  @Max(2 ** 40)
  readonly uptimeMs?: number;

  @ApiPropertyOptional({
    type: CountersDto,
    description: 'The work of the last ten minutes. Send it with `unreadKeys`.',
  })
  @IsOptional()
  @ValidateBy(
    { name: 'isCounters', validator: { validate: (value: unknown) => findBaselineProblem(value) === undefined } },
    { message: ({ value }) => findBaselineProblem(value) ?? '' },
  )
  readonly baseline?: CountersDto;

  @ServiceProperty()
  readonly service?: ServiceReportDto;
}

export class InstancesQuery {
  @ApiPropertyOptional({ description: 'Omit the instances that are known not to watch this config.' })
  @IsOptional()
  @IsString()
  readonly key?: string;

  @BooleanStringProperty(
    'false',
    'If true, the items include the instances of other projects that watch linked copies. With `key`, they always do.',
  )
  readonly consumers?: BooleanString;
}

export class InstanceDto extends AppLocationDto {
  @ApiProperty({ example: 'checkout' })
  readonly app: string;

  @ApiProperty({ example: 'checkout-7d9f' })
  readonly instance: string;

  @ApiProperty({
    example: 'config-guardian-client/0.1.0 node/24.1.0',
    description: "The instance's User-Agent. Empty for a consumer's instance.",
  })
  readonly sdk: string;

  @ApiPropertyOptional({ example: 'default', description: "The name of the instance's API key." })
  readonly apiKeyName?: string;

  @ApiProperty({ example: 'node-1', description: 'The node that the instance is connected to, or last contacted.' })
  readonly node: string;

  @ApiProperty({ format: 'date-time' })
  readonly connectedSince: string;

  @ApiProperty({
    type: 'integer',
    description: 'The log index up to which the instance has reported applying all changes to the configs it watches.',
  })
  readonly appliedIndex: number;

  @ApiProperty({
    description:
      'Whether the instance disconnected without shutting down cleanly. Lost instances are listed for one minute.',
  })
  readonly lost: boolean;

  @ApiPropertyOptional({
    description: 'True if a lost instance is an agent or a JVM, which shuts down cleanly on SIGTERM by itself.',
  })
  readonly handlesSigterm?: boolean;

  @ApiPropertyOptional({
    description:
      "True if the instance's API key was rotated, so it no longer receives updates. Detected only for instances " +
      'that were connected before.',
  })
  readonly refused?: boolean;

  @ApiPropertyOptional({
    description: 'Why the instance has not applied later changes, in its own words. Untrusted text.',
  })
  readonly problem?: string;

  @ApiPropertyOptional({ type: [ValueFailureDto], description: 'The published values that it failed to apply.' })
  readonly failures?: readonly ValueFailureDto[];

  @ApiPropertyOptional({
    enum: fallbackProblems,
    description:
      'What was wrong with its fallback file when it started. A new instance with this file cannot be relied on to ' +
      "start during an outage. The instance's log has the details.",
  })
  readonly fallbackProblem?: FallbackProblem;

  @ApiPropertyOptional({
    type: [String],
    description: 'The configs whose current value the instance uses only after a restart.',
  })
  readonly unreadKeys?: readonly string[];

  @ApiPropertyOptional({ description: 'True if it restarts its service by itself, in turns with the other instances.' })
  readonly takesTurns?: boolean;

  @ApiPropertyOptional({ description: 'True if it takes turns, and its service is not ready for requests.' })
  readonly unready?: boolean;
}

export class PendingRestartDto extends AppLocationDto {
  @ApiProperty({ example: 'database' })
  readonly key: string;

  @ApiProperty({ example: 'checkout', description: 'Untrusted text.' })
  readonly app: string;

  @ApiProperty({ type: 'integer', example: 2, description: 'The instances that wait for a restart.' })
  readonly pendingCount: number;

  @ApiProperty({ type: 'integer', example: 3, description: 'The instances of the app that follow the config.' })
  readonly instanceCount: number;

  @ApiProperty({ type: [String], description: 'The first ten that wait for a restart, by name. Untrusted text.' })
  readonly instances: readonly string[];
}

export class InstancesDto {
  @ApiProperty({ type: [InstanceDto] })
  readonly items: InstanceDto[];

  @ApiProperty({ type: 'integer', description: 'The log index that this response reflects.' })
  readonly index: number;

  @ApiProperty({
    type: [String],
    description: 'Nodes that did not respond. Instances known only to these nodes are missing from the list.',
  })
  readonly unreachableNodes: string[];

  @ApiProperty({
    type: [String],
    description: 'Nodes that have been serving for less than 15 seconds. Their instances may not have reconnected yet.',
  })
  readonly startingNodes: string[];

  @FailingAppsProperty()
  readonly failingApps: readonly string[];

  @WorkingAppsProperty()
  readonly workingApps?: readonly string[];

  @UncountedAppsProperty()
  readonly uncountedApps?: readonly string[];

  @ApiPropertyOptional({
    type: [PendingRestartDto],
    description:
      'The configs that an app read only at startup, and whose value has changed since. Includes the apps of consumers.',
  })
  readonly pendingRestarts?: readonly PendingRestartDto[];

  @ApiPropertyOptional({
    type: [AppRestartsDto],
    description:
      'The apps that are restarting in turns, or whose restarts have stopped. Includes the apps of consumers.',
  })
  readonly restarts?: readonly AppRestartsDto[];

  @ApiPropertyOptional({
    type: [ExpectedRestartDto],
    description:
      'The apps that restart or reload in turns if the config in `key` changes. Includes the apps of consumers. ' +
      'Absent if there are none, and without `key`.',
  })
  readonly expectedRestarts?: readonly ExpectedRestartDto[];
}

export class UsedApiKeyDto extends PickType(ApiKeyDto, ['hint']) {
  @ApiProperty({ type: 'integer', description: 'The connected instances that use the key and identify themselves.' })
  readonly instanceCount: number;

  @ApiProperty({
    type: String,
    format: 'date-time',
    nullable: true,
    example: '2026-01-31T12:00:00.000Z',
    description:
      'When any client last used the key, or the current time if it has an open stream. A node forgets this when it ' +
      'restarts, and only `lastUsedOn` remains.',
  })
  readonly lastUsedAt: string | null;

  @ApiProperty({
    type: String,
    nullable: true,
    example: '2026-01-31',
    description:
      'The day in UTC on which the key was last used, or null if no use is recorded. It is stored within a minute.',
  })
  readonly lastUsedOn: string | null;

  @ApiProperty({
    type: String,
    nullable: true,
    example: '2026-01-01',
    description:
      'The day in UTC on which the cluster began to store uses, or null if it has stored none yet. A key without ' +
      '`lastUsedOn` may have been used before then.',
  })
  readonly useRecordedSince: string | null;

  @ApiProperty({ description: 'Whether the key has an open stream or was used within the last hour.' })
  readonly recentlyUsed: boolean;
}

class ReplacedApiKeyDto extends UsedApiKeyDto {
  @ApiProperty({
    format: 'date-time',
    example: '2026-01-31T12:00:00.000Z',
    description: 'The end of the grace period.',
  })
  readonly expiresAt: string;
}

class ListedApiKeyDto extends IntersectionType(ApiKeyDto, UsedApiKeyDto) {
  @ApiPropertyOptional({
    type: [ReplacedApiKeyDto],
    description:
      'The earlier default keys that are still in their grace period, newest first. Their use does not count for ' +
      'the current key. Absent if there are none.',
  })
  readonly replacedKeys?: readonly ReplacedApiKeyDto[];

  @ApiProperty({ type: [String], description: 'The patterns in `configs` that match no config.' })
  readonly unmatched: readonly string[];
}

export class ApiKeysDto extends PickType(InstancesDto, ['unreachableNodes', 'startingNodes']) {
  @ApiProperty({ type: [ListedApiKeyDto], description: 'The default key, then the named keys by name.' })
  readonly items: ListedApiKeyDto[];
}

export class RestartStateDto extends PickType(AppRestartsDto, ['app', 'state', 'blockers']) {}

export class ConnectionsDto {
  @ApiProperty({
    type: 'integer',
    example: 3,
    description: 'The instances that identify themselves and receive updates. Processes that share a name count once.',
  })
  readonly instanceCount: number;

  @ApiProperty({ type: 'integer', example: 1, description: 'The number of services that these instances belong to.' })
  readonly appCount: number;

  @ApiProperty({
    type: [String],
    example: ['checkout'],
    description: 'The first ten of these services, by name. Untrusted text.',
  })
  readonly apps: readonly string[];

  @FailingAppsProperty()
  readonly failingApps: readonly string[];

  @WorkingAppsProperty()
  readonly workingApps?: readonly string[];

  @UncountedAppsProperty()
  readonly uncountedApps?: readonly string[];

  @ApiPropertyOptional({
    type: [RestartStateDto],
    description: 'The apps in which an instance holds a turn to restart, or waits for one.',
  })
  readonly restarts?: readonly RestartStateDto[];

  @ApiProperty({
    type: String,
    format: 'date-time',
    nullable: true,
    example: '2026-01-31T12:00:00.000Z',
    description:
      'When a node last accepted an API key of the project, also from a client that does not identify itself, such as ' +
      'Spring. A node forgets this when it restarts, so null does not prove that the key is unused.',
  })
  readonly apiKeyUsedAt: string | null;

  @ApiPropertyOptional({
    example: '2026-01-31',
    description: 'The latest stored day in UTC on which an API key of the project was used. It survives restarts.',
  })
  readonly apiKeyUsedOn?: string;
}

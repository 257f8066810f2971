import { ApiProperty, ApiPropertyOptional, PickType } from '@nestjs/swagger';
import { ArrayMaxSize, IsArray, IsBoolean, IsIn, IsOptional, IsString, Length, MaxLength } from 'class-validator';
import { DecideRequestDto } from '../../../changes/change-requests/input/change-request-input.dto';
import { ChangeIntentDto } from '../../../content/write-gate/change-intent.dto';
import { type BooleanString, BooleanStringProperty } from '../../../common/http/validation/boolean-string';
import { PageQuery } from '../../../common/http/pagination/page';
import { ReadQuery } from '../../../common/http/read-query';
import { nameProperty } from '../../../common/http/stamped.dto';
import { checkOutcomes } from '../rule/check-results.rules';
import {
  ChecksProperty,
  IgnoreProperty,
  ignoreSchema,
  PrometheusCheckDto,
  RequireWorkProperty,
  requireWorkSchema,
  StageDto,
  StagesProperty,
} from '../../../changes/change-requests/input/stages.dto';
import type { IgnorableSignal } from '../../../content/write-gate/stages.rules';
import { AppLocationDto } from '../../instances/consumer.dto';
import { untriedCodes } from '../rule/untried.rules';
import { warningCodes } from '../evidence/warnings.rules';
import { AssessmentDto, EvidenceDto, RecoveryDto } from './evidence.dto';

const requestIdExample = { example: '3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2' };
const time = { type: String, format: 'date-time', example: '2026-01-31T12:00:00.000Z' };
const userId = { type: String, nullable: true, example: '0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11' };
const optionalText = { type: String, nullable: true, example: null };
const stageNumber = { type: 'integer', minimum: 1, example: 1 } as const;

export class StartRolloutDto extends PickType(DecideRequestDto, ['hash']) {
  @ApiProperty({ ...requestIdExample, description: 'A change request that has stages.' })
  @IsString()
  @Length(1, 200)
  readonly requestId: string;

  @ApiPropertyOptional({
    default: false,
    description: 'Publishes the change immediately if no connected instance can take part. Otherwise it has no effect.',
  })
  @IsOptional()
  @IsBoolean()
  readonly unstaged?: boolean;
}

export class PreviewRolloutDto extends PickType(StartRolloutDto, ['unstaged']) {
  @ApiProperty({
    type: [String],
    maxItems: 200,
    example: ['limits'],
    description: 'The configs to update. If empty, the instances and Prometheus are not consulted.',
  })
  @IsArray()
  @ArrayMaxSize(200)
  @IsString({ each: true })
  readonly keys: readonly string[];

  @StagesProperty('Defaults to the `defaultStages` of the safeguards.')
  readonly stages?: readonly unknown[] | null;

  @ChecksProperty('The checks to run in addition to those of the safeguards.')
  readonly checks?: readonly unknown[];

  @IgnoreProperty()
  readonly ignore?: readonly unknown[];

  @RequireWorkProperty()
  readonly requireWork?: boolean;
}

export class RolloutWarningDto {
  @ApiProperty({ enum: warningCodes, example: 'shared-name' })
  readonly code: string;

  @ApiProperty({ type: [String], example: ['billing'] })
  readonly apps: readonly string[];

  @ApiPropertyOptional({ ...requestIdExample, description: 'The change request whose expiry or schedule is due.' })
  readonly requestId?: string;

  @ApiProperty({ example: 'All processes of billing share one instance name.' })
  readonly message: string;
}

export class RolloutPreviewDto {
  @ApiProperty({ type: [StageDto], description: 'The stages that the rollout would have.' })
  readonly stages: readonly StageDto[];

  @ApiPropertyOptional({
    type: 'integer',
    example: 8,
    description: 'The connected instances that can take part. Absent if `keys` is empty.',
  })
  readonly instanceCount?: number;

  @ApiPropertyOptional({
    example: true,
    description:
      'True if there are apps, and each is known to count requests or jobs, so that their failures can halt the ' +
      'rollout. The warnings `requests-not-counted`, `no-request-metric` and `counting-unknown` name the others. ' +
      'Absent if `keys` is empty.',
  })
  readonly countsWork?: boolean;

  @ApiProperty({
    type: [RolloutWarningDto],
    description: 'Why the rollout may be halted, or protect less than its stages suggest.',
  })
  readonly warnings: readonly RolloutWarningDto[];
}

export class ControlRolloutDto extends PickType(ChangeIntentDto, ['note']) {}

export class FinishRolloutDto extends PickType(ChangeIntentDto, ['note', 'emergency']) {}

export class GetRolloutQuery extends ReadQuery {
  @BooleanStringProperty('false', 'If true, the evidence includes its course over time.')
  readonly series?: BooleanString;
}

export class ListRolloutsQuery extends PageQuery {
  @ApiPropertyOptional({ description: 'Only return the rollouts of this project.' })
  @IsOptional()
  @IsString()
  @MaxLength(200)
  readonly projectId?: string;

  @BooleanStringProperty('false', "If true, `projectId` includes the project's environments that you can access.")
  readonly environments?: BooleanString;

  @BooleanStringProperty(
    'false',
    'If true, the list includes the rollouts of the shared configs that the projects link.',
  )
  readonly shared?: BooleanString;

  @ApiPropertyOptional({
    enum: ['active', 'unfinished'],
    description:
      '`active` returns only running and paused rollouts. `unfinished` adds the halted ones whose change request ' +
      'has not been edited, published, withdrawn or superseded (`isSuperseded`) since.',
  })
  @IsOptional()
  @IsIn(['active', 'unfinished'])
  readonly only?: 'active' | 'unfinished';
}

export class RolloutSummaryDto {
  @ApiProperty({ ...requestIdExample, description: 'The ID of the change request, which also identifies the rollout.' })
  readonly requestId: string;

  @ApiProperty({ example: '5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90' })
  readonly projectId: string;

  @ApiPropertyOptional({
    example: 'platform/production',
    description:
      'The name of the project in `projectId`. Set only if you have no role there, but one in a project that links the ' +
      'configs. You then see only your own apps, and cannot read the change request.',
  })
  readonly owner?: string;

  @ApiProperty({ example: 'Raise the limit' })
  readonly title: string;

  @ApiProperty({ type: [String], example: ['limits'] })
  readonly keys: readonly string[];

  @ApiProperty({ enum: ['running', 'paused', 'finished', 'halted'], example: 'running' })
  readonly state: string;

  @ApiProperty({ ...stageNumber, description: 'The current or last stage, starting at 1.' })
  readonly stage: number;

  @ApiProperty({ type: [StageDto] })
  readonly stages: readonly StageDto[];

  @ApiPropertyOptional(ignoreSchema)
  readonly ignore?: readonly IgnorableSignal[];

  @ApiPropertyOptional(requireWorkSchema)
  readonly requireWork?: boolean;

  @ApiProperty(time)
  readonly stageStartedAt: string;

  @ApiProperty({ ...time, description: 'The earliest time at which the stage can pass.' })
  readonly stageEndsAt: string;

  @ApiProperty({ ...optionalText, description: 'Why the rollout was halted or finished early. May quote an instance.' })
  readonly reason: string | null;

  @ApiProperty({
    example: false,
    description: 'Whether it was published immediately, because no instance could take part.',
  })
  readonly unstaged: boolean;

  @ApiProperty(time)
  readonly startedAt: string;

  @ApiProperty(userId)
  readonly startedBy: string | null;

  @ApiProperty(nameProperty)
  readonly startedByName: string | null;

  @ApiProperty({ ...time, nullable: true })
  readonly endedAt: string | null;

  @ApiProperty({
    type: [String],
    enum: ['pause', 'resume', 'halt', 'finish'],
    description: 'The actions currently available to you.',
  })
  readonly actions: readonly string[];
}

/** The most urgent first. */
export const instanceStates = ['rejected', 'silent', 'candidate', 'healthy', 'former', 'value'] as const;
export type InstanceState = (typeof instanceStates)[number];

export class RolloutInstanceDto {
  @ApiProperty({ example: 'checkout-7d9f' })
  readonly instance: string;

  @ApiProperty({
    enum: instanceStates,
    example: 'healthy',
    description:
      '`value`: uses the published values. `candidate`: picked, but has not proved healthy. `silent`: crashed, hangs or ' +
      'is cut off. `healthy`: runs with the candidates; `evidence` shows how well. ' +
      '`former`: held the candidates of a rollout that has ended.',
  })
  readonly state: InstanceState;
}

export class RolloutAppDto extends AppLocationDto {
  @ApiProperty({ example: 'checkout' })
  readonly app: string;

  @ApiProperty({
    type: 'integer',
    example: 20,
    description: 'The instances that take part. After the end, only the former holders.',
  })
  readonly total: number;

  @ApiProperty({ type: 'integer', example: 2, description: 'The instances that were picked for the candidates.' })
  readonly holders: number;

  @ApiProperty({
    type: [RolloutInstanceDto],
    description: 'At most 500, by name. Instances in trouble are never left out first.',
  })
  readonly instances: readonly RolloutInstanceDto[];

  @ApiPropertyOptional({
    example: true,
    description: 'Present if the app uses the Java SDK. After a halt, Spring can keep a field that the change added.',
  })
  readonly mayKeepAddedFields?: boolean;
}

export class BystanderDto extends AppLocationDto {
  @ApiProperty({ example: 'billing' })
  readonly app: string;

  @ApiProperty({ example: 'billing-0' })
  readonly instance: string;
}

export class CheckResultDto {
  @ApiProperty(time)
  readonly at: string;

  @ApiProperty(stageNumber)
  readonly stage: number;

  @ApiProperty({ enum: checkOutcomes, example: 'good' })
  readonly outcome: string;

  @ApiProperty({
    type: Number,
    nullable: true,
    example: 0.01,
    description: 'The worst value of all series, if it is finite.',
  })
  readonly value: number | null;

  @ApiProperty({ example: '0.01 is within the bounds.' })
  readonly detail: string;
}

export class RolloutCheckDto extends PrometheusCheckDto {
  @ApiProperty({ ...optionalText, description: 'The latest query as it was sent.' })
  readonly sentQuery: string | null;

  @ApiProperty({
    type: [CheckResultDto],
    description: 'The latest results, oldest first. Empty once the rollout has ended.',
  })
  readonly results: readonly CheckResultDto[];
}

export class RolloutEventDto {
  @ApiProperty({ type: 'integer', example: 42 })
  readonly index: number;

  @ApiProperty({ enum: ['started', 'advanced', 'paused', 'resumed', 'halted', 'finished'], example: 'started' })
  readonly type: string;

  @ApiProperty(time)
  readonly at: string;

  @ApiProperty(userId)
  readonly actorId: string | null;

  @ApiProperty(nameProperty)
  readonly actorName: string | null;

  @ApiProperty(stageNumber)
  readonly stage: number;

  @ApiProperty(optionalText)
  readonly reason: string | null;
}

export class UntriedDto {
  @ApiProperty({ enum: untriedCodes, example: 'unread' })
  readonly code: string;

  @ApiProperty({ type: [String], example: ['billing'] })
  readonly apps: readonly string[];

  @ApiProperty({ example: 'Never read the change: billing.' })
  readonly message: string;
}

export class RolloutDto extends RolloutSummaryDto {
  @ApiProperty({ ...optionalText, description: 'Why the current stage has not passed yet.' })
  readonly waitingFor: string | null;

  @ApiProperty({
    ...optionalText,
    description:
      'The kind of `waitingFor`, such as `time`, `pause`, `no-reader`, `restart`, `no-work` or `gap` (reports may be missing). ' +
      '`finding` and `no-holder` mean that the change is under suspicion.',
  })
  readonly waitingCause: string | null;

  @ApiProperty({ ...time, nullable: true, description: 'When the rollout halts if nothing changes, if that is known.' })
  readonly haltsAt: string | null;

  @ApiProperty({ type: [AssessmentDto], description: 'What is known about each app, the most urgent first.' })
  readonly assessments: readonly AssessmentDto[];

  @ApiProperty({ type: [EvidenceDto], description: 'Up to 100 signals of the apps, the most important first.' })
  readonly evidence: readonly EvidenceDto[];

  @ApiProperty({
    type: RecoveryDto,
    nullable: true,
    description: 'Whether the former holders work again after a halt.',
  })
  readonly recovery: RecoveryDto | null;

  @ApiProperty({
    type: 'integer',
    nullable: true,
    example: 18,
    description: 'After a halt, the instances that never got the change.',
  })
  readonly spared: number | null;

  @ApiPropertyOptional({
    example: false,
    description: 'Whether `reason` contains text from an instance, which anyone with an API key can choose.',
  })
  readonly reasonQuotesInstance?: boolean;

  @ApiProperty({ ...optionalText, description: 'Why the previous attempt of this change request was halted.' })
  readonly earlierReason: string | null;

  @ApiProperty({
    type: [UntriedDto],
    description: 'What the rollout has not shown to be safe. Empty unless it has finished.',
  })
  readonly untried: readonly UntriedDto[];

  @ApiPropertyOptional({
    ...optionalText,
    description:
      'Why a finished rollout has published its change untested. Null if it was tested, or has not finished.',
  })
  readonly untested?: string | null;

  @ApiProperty({ type: [RolloutAppDto] })
  readonly apps: readonly RolloutAppDto[];

  @ApiProperty({
    type: [BystanderDto],
    description: 'Up to 500 connected instances that cannot take part. They switch together when the rollout finishes.',
  })
  readonly bystanders: readonly BystanderDto[];

  @ApiProperty({ type: 'integer', example: 0 })
  readonly bystanderCount: number;

  @ApiProperty({ type: [RolloutCheckDto] })
  readonly checks: readonly RolloutCheckDto[];

  @ApiProperty({ type: [RolloutEventDto], description: 'The last 100 steps of all attempts, oldest first.' })
  readonly events: readonly RolloutEventDto[];
}

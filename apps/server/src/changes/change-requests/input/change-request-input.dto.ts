import { applyDecorators } from '@nestjs/common';
import { ApiProperty, ApiPropertyOptional, PickType } from '@nestjs/swagger';
import {
  ArrayMaxSize,
  IsArray,
  isEmail,
  IsIn,
  IsOptional,
  IsString,
  Matches,
  ValidateBy,
  IsBoolean,
} from 'class-validator';
import { ChangesetItemRequestDto, IsRollbackProperty, RevertsProperty } from '../../changesets/changesets.dto';
import { IsName, nameSchema } from '../../../common/http/validation/is-name';
import { NoteProperty } from '../../../common/http/note';
import { type BooleanString, BooleanStringProperty } from '../../../common/http/validation/boolean-string';
import { PageQuery } from '../../../common/http/pagination/page';
import { ExpectedConfigDto, PromoteDto } from '../../environments/promotions.dto';
import { ChecksProperty, IgnoreProperty, RequireWorkProperty, StagesProperty } from './stages.dto';
import {
  changeRequestStates,
  hashProperty,
  type PublicChangeRequestState,
  timestampProperty,
} from './change-request.dto';
import { ChangeIntentDto, ConfirmProperty } from '../../../content/write-gate/change-intent.dto';
import { IsNonEmptyStringUpTo, IsStringUpTo } from '../../../common/http/validation/bounds';

const projectIdExample = { example: '5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90' };

export class RequestedPromotionDto extends PickType(PromoteDto, ['include', 'mergeText', 'keepConflicts']) {
  @ApiProperty({ ...projectIdExample, description: 'The ID of the environment to promote to.' })
  readonly projectId: string;

  @ApiPropertyOptional({
    example: 'staging',
    description: 'The sibling environment to promote from. Defaults to the base project.',
  })
  readonly from?: string;

  @ApiPropertyOptional({ type: [String], description: 'The keys to promote. Defaults to all configs.' })
  readonly keys?: readonly string[];

  @ApiPropertyOptional({ type: [ExpectedConfigDto], description: 'Promotes only these items of a dry run.' })
  readonly expected?: readonly unknown[];
}

export class RequestTimesDto {
  @ApiPropertyOptional({
    ...timestampProperty,
    nullable: true,
    description: 'Schedules the change to be published at this time, provided that it is approved by then.',
  })
  @IsOptional()
  @IsStringUpTo(64)
  readonly publishAt?: string | null;

  @ApiPropertyOptional({
    ...timestampProperty,
    nullable: true,
    description: 'Makes the change temporary. It is reverted at this time.',
  })
  @IsOptional()
  @IsStringUpTo(64)
  readonly until?: string | null;

  @ApiPropertyOptional({
    type: String,
    nullable: true,
    example: 'Europe/Berlin',
    description: 'The IANA time zone in which the times were entered. Used only for display.',
  })
  @IsOptional()
  @IsStringUpTo(64)
  readonly timeZone?: string | null;
}

const maxAuthors = 100;

/**
 * Skips oversized lists, which `ArrayMaxSize` rejects anyway: validating 100,000 addresses would block the event loop
 * for seconds.
 */
const AreEmails = () =>
  ValidateBy(
    {
      name: 'isEmail',
      validator: {
        validate: (list: unknown) =>
          !Array.isArray(list) || list.length > maxAuthors || list.every((address) => isEmail(address)),
      },
    },
    { message: 'must contain only email addresses' },
  );

export class CreateRequestDto extends RequestTimesDto {
  @ApiProperty({ ...nameSchema, example: 'Raise the limit' })
  @IsName()
  readonly title: string;

  @NoteProperty()
  readonly note?: string | null;

  @ApiPropertyOptional({
    type: [ChangesetItemRequestDto],
    minItems: 1,
    maxItems: 200,
    description: 'The changes, in the same format as a changeset. Specify either `items` or `promotion`.',
  })
  @IsOptional()
  @IsArray()
  readonly items?: readonly unknown[];

  @ApiPropertyOptional({
    type: RequestedPromotionDto,
    description: 'Uses the changes that this promotion would currently make.',
  })
  @IsOptional()
  readonly promotion?: object;

  @ApiPropertyOptional({
    type: [String],
    example: ['ada@example.com'],
    description:
      'The email addresses of co-authors, such as commit authors. Like you, they cannot approve the change request.',
  })
  @IsOptional()
  @IsArray()
  @ArrayMaxSize(maxAuthors)
  @AreEmails()
  readonly authors?: readonly string[];

  @ApiPropertyOptional({
    maxLength: 200,
    example: 'git main',
    description:
      'Identifies the origin, such as a Git branch. Any open change request of yours with the same source is ' +
      'withdrawn and replaced by this one.',
  })
  @IsOptional()
  @IsNonEmptyStringUpTo(200)
  readonly source?: string;

  @RevertsProperty()
  readonly reverts?: number | string;

  @IsRollbackProperty()
  readonly isRollback?: boolean;

  @ApiPropertyOptional({
    description:
      'Publishes the change request, or starts its rollout, as soon as it has its approvals, or immediately if it ' +
      'needs none. Has no effect together with `publishAt`. A temporary change that needs no approval is published ' +
      'immediately unless this is false.',
  })
  @IsOptional()
  @IsBoolean()
  readonly publishOnApproval?: boolean;

  @ConfirmProperty()
  readonly confirm?: boolean;

  @StagesProperty('Rolls the change out in these stages instead of publishing it at once. See POST /v1/rollouts.')
  readonly stages?: readonly unknown[] | null;

  @ChecksProperty('Prometheus queries that must stay within their bounds during the rollout. Requires `stages`.')
  readonly checks?: readonly unknown[];

  @IgnoreProperty()
  readonly ignore?: readonly unknown[];

  @RequireWorkProperty()
  readonly requireWork?: boolean | null;
}

const IsHash = () =>
  applyDecorators(
    IsString(),
    Matches(/^[0-9a-f]{64}$/, { message: 'must be the "hash" of the change request that you reviewed' }),
  );

export class EditRequestDto extends CreateRequestDto {
  @ApiProperty({
    ...hashProperty,
    description: 'The `hash` that you read. The edit fails with `request-changed` if there has been another since.',
  })
  @IsHash()
  readonly hash: string;
}

export class DecideRequestDto {
  @ApiProperty({ ...hashProperty, example: 'e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855' })
  @IsHash()
  readonly hash: string;

  @NoteProperty()
  readonly note?: string | null;
}

export class ConfirmRequestDto {
  @NoteProperty()
  readonly note?: string | null;
}

export class ExpireRequestDto extends ChangeIntentDto {}

export class WithdrawRequestDto extends ConfirmRequestDto {
  @ApiPropertyOptional({
    ...hashProperty,
    description: 'If set, the request fails when the change request has been edited since you read this hash.',
  })
  @IsOptional()
  @IsHash()
  readonly hash?: string;
}

export class ListRequestsQuery extends PageQuery {
  @ApiPropertyOptional({ description: 'Only return change requests that affect this project.' })
  @IsOptional()
  @IsStringUpTo(200)
  readonly projectId?: string;

  @BooleanStringProperty('false', "If true, `projectId` includes the project's environments that you can access.")
  readonly environments?: BooleanString;

  @ApiPropertyOptional({ enum: changeRequestStates, description: 'Only return change requests in this state.' })
  @IsOptional()
  @IsIn(changeRequestStates)
  readonly state?: PublicChangeRequestState;

  @ApiPropertyOptional({
    enum: ['me'],
    description:
      'Only return change requests that need your action: those you can approve or acknowledge, and your own ' +
      'that were rejected, failed, are outdated or are ready to publish.',
  })
  @IsOptional()
  @IsIn(['me'])
  readonly waitingFor?: 'me';

  @ApiPropertyOptional({
    enum: ['active'],
    description:
      'Only return change requests that are not over: those that are not published yet, running temporary ' +
      'changes, failed expiries and unacknowledged emergency changes.',
  })
  @IsOptional()
  @IsIn(['active'])
  readonly only?: 'active';

  @ApiPropertyOptional({ description: 'Only return active change requests that the user with this ID opened.' })
  @IsOptional()
  @IsStringUpTo(200)
  readonly createdBy?: string;

  @ApiPropertyOptional({ description: 'Only return active change requests that change this config of `projectId`.' })
  @IsOptional()
  @IsStringUpTo(255)
  readonly key?: string;
}

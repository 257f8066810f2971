import { ApiProperty, ApiPropertyOptional, IntersectionType, PickType } from '@nestjs/swagger';
import { Transform } from 'class-transformer';
import { IsOptional, Matches } from 'class-validator';
import { AuditPlaceDto } from '../../storage/audit/audit.dto';
import { IsTimestamp } from '../../storage/audit/is-timestamp';
import { PersonDto } from '../../changes/change-requests/input/change-request.dto';
import { ChangesetItemDto } from '../../changes/changesets/changesets.dto';
import { PageOf } from '../../common/http/api-docs';
import { ChangeHealthDto } from '../../safety/change-health/api/change-health.dto';
import { RolloutSummaryDto } from '../../safety/rollouts/api/rollouts.dto';
import { IsFlag } from '../../common/http/validation/is-flag';
import { PageQuery } from '../../common/http/pagination/page';
import { nameProperty } from '../../common/http/stamped.dto';
import {
  ContentRemovedProperty,
  PlainDataProperty,
  ShownChangeDto,
} from '../../content/configs/history/config-revisions.dto';
import { keyPattern } from '../../content/configs/config.rules';
import { UndoDto } from '../../changes/undo/undo.dto';
import type { RemovalReason } from '../../storage/database/columns';
import { SecretDto } from '../../content/secrets/secrets.dto';
import { IsIntBetween, IsNonEmptyStringUpTo, IsStringUpTo } from '../../common/http/validation/bounds';
import { type ConfigSourceDto, SourceProperty } from '../../content/configs/copies/config-source.dto';

const projectIdExample = { example: '5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90' };
const actorIdExample = { example: '0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11' };

export class ActivityQuery extends PageQuery {
  @ApiPropertyOptional({
    ...projectIdExample,
    description: 'Only return changes in this project and in its environments where you have a role.',
  })
  @IsOptional()
  @IsNonEmptyStringUpTo(200)
  readonly projectId?: string;

  @ApiPropertyOptional({
    format: 'date-time',
    example: '2026-01-31T12:00:00Z',
    description: 'Only return changes made at or after this time (RFC 3339).',
  })
  @IsOptional()
  @IsTimestamp()
  readonly since?: string;

  @ApiPropertyOptional({
    format: 'date-time',
    example: '2026-01-31T13:00:00Z',
    description: 'Only return changes made at or before this time (RFC 3339).',
  })
  @IsOptional()
  @IsTimestamp()
  readonly until?: string;

  @ApiPropertyOptional({ example: 'staging', description: 'Only return changes in environments with this name.' })
  @IsOptional()
  @IsNonEmptyStringUpTo(200)
  readonly environment?: string;

  @ApiPropertyOptional({
    type: Boolean,
    default: false,
    description:
      'Only return changes in production environments. Their names contain `prod`, `prd` or `live`, other than in ' +
      'words such as `preprod`, `non-prod`, `product` and `delivery`.',
  })
  @IsFlag()
  readonly production?: boolean;

  @ApiPropertyOptional({
    example: 'checkout',
    description: 'Only return changes to configs with this key. With `index`, `health` also covers only that config.',
  })
  @IsOptional()
  @Matches(keyPattern, { message: 'must be a valid config key' })
  readonly key?: string;

  @ApiPropertyOptional({ ...actorIdExample, description: 'Only return changes made by this user.' })
  @IsOptional()
  @IsStringUpTo(200)
  readonly actorId?: string;

  @ApiPropertyOptional({
    type: Boolean,
    default: false,
    description: 'Adds `activeRollouts` and `rolloutEvents`. A page then also ends after `limit` events.',
  })
  @IsFlag()
  readonly rollouts?: boolean;

  @ApiPropertyOptional({ type: 'integer', minimum: 1, description: 'Only return the change with this log index.' })
  @IsOptional()
  @Transform(({ value }: { value: unknown }) =>
    typeof value === 'string' && /^\d+$/.test(value) ? Number(value) : value,
  )
  @IsIntBetween(1, Number.MAX_SAFE_INTEGER)
  readonly index?: number;

  @ApiPropertyOptional({
    type: Boolean,
    default: false,
    description:
      'Only return the suspects of failures that are still watched and have not recovered. For a failure without ' +
      'suspects, returns the less likely changes, whose apps have `unexplainedFailure`.',
  })
  @IsFlag()
  readonly worse?: boolean;
}

export class ActivityItemDto extends ChangesetItemDto {
  @ContentRemovedProperty('`changes` is then empty.')
  readonly contentRemoved?: RemovalReason;

  @ApiProperty({ type: [ShownChangeDto], maxItems: 5, description: 'The first few changed values.' })
  readonly changes: readonly ShownChangeDto[];

  @PlainDataProperty()
  readonly isPlainData?: true;

  @SourceProperty()
  readonly source?: ConfigSourceDto;
}

export class ActivityEmergencyDto {
  @ApiProperty({ example: 'Checkout is down.' })
  readonly reason: string;
}

export class ActivityTemporaryDto {
  @ApiProperty({ format: 'date-time', example: '2026-01-31T18:00:00.000Z', description: 'The planned expiry time.' })
  readonly until: string;

  @ApiProperty({
    example: true,
    description: 'Whether values are left to expire. False once they have all expired, or were undone or replaced.',
  })
  readonly isLive: boolean;
}

export class RotatedSecretDto extends PickType(SecretDto, ['projectId', 'name', 'version']) {}

export class ActivityRotationDto extends PickType(SecretDto, ['name']) {
  @ApiProperty({ example: false, description: 'Whether it restored the value that the previous rotation kept.' })
  readonly isUndo: boolean;
}

export class ActivityDto {
  @ApiProperty({ type: 'integer', example: 42, description: 'The log index that identifies the change.' })
  readonly index: number;

  @ApiProperty({ format: 'date-time', example: '2026-01-31T12:00:00.000Z' })
  readonly at: string;

  @ApiProperty({
    type: String,
    nullable: true,
    ...actorIdExample,
    description: 'The ID of the author, or null for a change made by the system.',
  })
  readonly actorId: string | null;

  @ApiProperty(nameProperty)
  readonly actorName: string | null;

  @ApiProperty({
    type: String,
    nullable: true,
    example: null,
    description: 'The ID of the changeset, or null for a single-config change.',
  })
  readonly changesetId: string | null;

  @ApiProperty({ type: String, nullable: true, example: null, description: 'The title of the changeset, if any.' })
  readonly title: string | null;

  @ApiProperty({
    type: String,
    nullable: true,
    example: 'Switch to the new payment provider.',
    description: 'The reason for the change.',
  })
  readonly note: string | null;

  @ApiProperty({
    type: String,
    nullable: true,
    example: null,
    description:
      'The change request that this change published, that records it as an emergency, or whose temporary values it ended.',
  })
  readonly changeRequestId: string | null;

  @ApiProperty({ example: false, description: 'Whether a rollout published the change. Its ID is `changeRequestId`.' })
  readonly isRollout: boolean;

  @ApiProperty({
    type: PersonDto,
    nullable: true,
    description: 'The user who opened the published change request. `actorId` may be another user, who published it.',
  })
  readonly requestedBy: PersonDto | null;

  @ApiProperty({ type: [PersonDto], description: 'The users who approved the change.' })
  readonly approvers: readonly PersonDto[];

  @ApiProperty({
    type: ActivityEmergencyDto,
    nullable: true,
    description: 'Set if the change bypassed the approvals or stages that one of your projects requires.',
  })
  readonly emergency: ActivityEmergencyDto | null;

  @ApiPropertyOptional({ type: ActivityTemporaryDto, description: 'Present if this is a temporary change.' })
  readonly temporary?: ActivityTemporaryDto;

  @ApiProperty({ type: [AuditPlaceDto], description: 'The affected projects and environments where you have a role.' })
  readonly places: readonly AuditPlaceDto[];

  @ApiProperty({ type: 'integer', minimum: 1, example: 1, description: 'The number of configs changed in `places`.' })
  readonly configs: number;

  @ApiProperty({
    type: [ActivityItemDto],
    maxItems: 5,
    description:
      'The first few changed configs, with at most five changed values in total. Configs that match the filters come first.',
  })
  readonly items: readonly ActivityItemDto[];

  @ApiProperty({ example: false, description: 'Whether the change includes more than is listed in `items`.' })
  readonly hasMore: boolean;

  @ApiProperty({
    type: String,
    nullable: true,
    example: null,
    description: 'The ID of the changeset that reverted this one.',
  })
  readonly revertedBy: string | null;

  @ApiProperty({
    example: false,
    description:
      'Whether the change was undone, either by a revert or because the next version of each config restored its ' +
      'previous content.',
  })
  readonly isUndone: boolean;

  @ApiProperty({ example: false, description: 'Whether only some of its configs or values were undone.' })
  readonly isPartlyUndone: boolean;

  @ApiProperty({
    type: UndoDto,
    nullable: true,
    description:
      'Details for undoing the change with `POST /v1/activity/{index}/undo`. Null if you cannot undo it or it is ' +
      'already undone.',
  })
  readonly undo: UndoDto | null;

  @ApiPropertyOptional({ description: 'True if a copy was unlinked and kept, which changed no value.' })
  readonly isKeptCopy?: boolean;

  @ApiPropertyOptional({ type: ActivityRotationDto, description: 'Set if a secret got another value.' })
  readonly rotation?: ActivityRotationDto;

  @ApiPropertyOptional({ type: RotatedSecretDto, description: 'Set for a secret rotation that an editor can undo.' })
  readonly undoableSecret?: RotatedSecretDto;

  @ApiPropertyOptional({
    type: ChangeHealthDto,
    description: 'How apps fared after the change. Omitted if no instance that can report followed its configs.',
  })
  readonly health?: ChangeHealthDto;
}

export class ActivityRolloutDto extends IntersectionType(
  PickType(ActivityDto, ['index', 'at', 'actorId', 'actorName']),
  PickType(RolloutSummaryDto, ['requestId', 'title', 'stage', 'stages', 'reason', 'owner']),
) {
  @ApiProperty({ enum: ['running', 'paused', 'started', 'halted', 'finished'], example: 'halted' })
  readonly type: string;

  @ApiProperty({ type: AuditPlaceDto })
  readonly place: AuditPlaceDto;
}

export class PageOfActivityDto extends PageOf(ActivityDto) {
  @ApiPropertyOptional({
    type: [ActivityRolloutDto],
    description: 'The running and paused rollouts, each with its start. Empty after the first page.',
  })
  readonly activeRollouts?: readonly ActivityRolloutDto[];

  @ApiPropertyOptional({
    type: [ActivityRolloutDto],
    description: 'The starts, halts and finishes of rollouts, newest first. Merge them with `items` by `index`.',
  })
  readonly rolloutEvents?: readonly ActivityRolloutDto[];

  @ApiPropertyOptional({
    description:
      'True on the first page if a project or environment has been deleted. Its changes are only in the audit log.',
  })
  readonly omitsDeletedProjects?: boolean;
}

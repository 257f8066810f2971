import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import type { JsonValue, Warning } from '@config-guardian/values';
import { secretNameProperty } from '../../../content/secrets/secrets.dto';
import { patchProperty } from '../../changesets/changesets.dto';
import { type LinkedConfigDto, LinkedConfigsProperty } from '../../changesets/linked-configs.dto';
import { nameSchema } from '../../../common/http/validation/is-name';
import { InputErrorDto } from '../../../common/http/problem-docs';
import { nameProperty } from '../../../common/http/stamped.dto';
import type { RevisionOperation } from '../../../content/configs/tables/config-revision.entity';
import { ChangeDto, ContentRemovedProperty } from '../../../content/configs/history/config-revisions.dto';
import { configContentProperty, keyProperty, versionProperty } from '../../../content/configs/configs.dto';
import {
  type SkippedConfigDto,
  skippedProperty,
  unmergedProperty,
  type UnmergedTextDto,
} from '../../environments/promotions.dto';
import type { IgnorableSignal } from '../../../content/write-gate/stages.rules';
import { ignoreSchema, PrometheusCheckDto, requireWorkSchema, StageDto } from './stages.dto';
import { AnyJson } from '../../../content/schemas/any-json';
import { NamedSchemaDto, previousSchemaProperty, schemaProperty } from '../../../content/schemas/named-schema';
import { type RequestEventType, requestEventTypes } from '../../../content/pending-changes/request-event.entity';
import type { RemovalReason } from '../../../storage/database/columns';
import { WarningsProperty } from '../../../common/http/warnings.dto';

const projectIdExample = { example: '5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90' };
const userIdExample = { example: '0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11' };
export const timestampProperty = { type: String, format: 'date-time', example: '2026-01-31T09:00:00+01:00' };
export const hashProperty = {
  pattern: '^[0-9a-f]{64}$',
  description: 'A hash of everything that an approval covers. Any edit changes it.',
};

export const changeRequestStates = [
  'open',
  'approved',
  'rejected',
  'failed',
  'published',
  'ended',
  'withdrawn',
] as const;
export type PublicChangeRequestState = (typeof changeRequestStates)[number];

/** `update` rebases the change request, and `seen` acknowledges an emergency change. */
export type ChangeRequestAction = (typeof actions)[number];
const actions = [
  'approve',
  'reject',
  'edit',
  'withdraw',
  'update',
  'publish',
  'seen',
  'expire',
  'reopen',
  'start',
] as const;

export class PersonDto {
  @ApiProperty(userIdExample)
  readonly id: string;

  @ApiProperty(nameProperty)
  readonly name: string | null;
}

export class ProjectApprovalsDto {
  @ApiProperty(projectIdExample)
  readonly projectId: string;

  @ApiProperty({ type: 'integer', example: 2, description: 'The number of approvals that the project requires.' })
  readonly needed: number;

  @ApiProperty({ type: 'integer', example: 1, description: 'The number of approvals that the project still lacks.' })
  readonly missing: number;

  @ApiProperty({ type: [PersonDto], description: 'The users whose approval counts for the project.' })
  readonly approvals: readonly PersonDto[];
}

export class ApprovalProgressDto {
  @ApiProperty({ type: 'integer', example: 25, description: 'The number of projects that require approvals.' })
  readonly projects: number;

  @ApiProperty({ type: 'integer', example: 15, description: 'The number of those that have all their approvals.' })
  readonly approvedProjects: number;

  @ApiProperty({ example: false, description: 'Whether your approval is the only one that is still missing.' })
  readonly needsOnlyYou: boolean;
}

export class RequestRolloutDto {
  @ApiProperty({ enum: ['running', 'paused', 'halted'], example: 'running' })
  readonly state: string;

  @ApiProperty({ type: String, nullable: true, example: null, description: 'Why the rollout was halted.' })
  readonly reason: string | null;
}

export class ReplacingChangeDto {
  @ApiProperty({ type: 'integer', example: 42, description: 'The log index of the change.' })
  readonly index: number;

  @ApiProperty(timestampProperty)
  readonly at: string;

  @ApiProperty({
    type: String,
    nullable: true,
    example: 'Extend: Sale',
    description: 'Null for a single-config change.',
  })
  readonly title: string | null;

  @ApiProperty({
    type: String,
    nullable: true,
    example: null,
    description: 'The change request that it published, if any.',
  })
  readonly requestId: string | null;
}

export class RequestDto {
  @ApiProperty({
    example: '3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2',
    description: 'The ID of the change request, and of its changeset once published. A rotation has no changeset.',
  })
  readonly id: string;

  @ApiProperty({ ...nameSchema, example: 'Raise the limit' })
  readonly title: string;

  @ApiProperty({
    enum: changeRequestStates,
    example: 'open',
    description:
      'A temporary change is `published` while it owns a value, `ended` afterwards, and `failed` while its expiry ' +
      'cannot restore a value. In that last case `isLive` is true.',
  })
  readonly state: PublicChangeRequestState;

  @ApiProperty({ example: false, description: 'Whether it is a temporary change that services still read values of.' })
  readonly isLive: boolean;

  @ApiProperty({ ...hashProperty, example: 'e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855' })
  readonly hash: string;

  @ApiProperty({
    type: [String],
    example: [projectIdExample.example],
    description: 'The affected projects that you can access.',
  })
  readonly projectIds: readonly string[];

  @ApiProperty({
    type: [PersonDto],
    description: 'The user who opened it, and co-authors who have a role in one of its projects.',
  })
  readonly authors: readonly PersonDto[];

  @ApiProperty({ type: [PersonDto], description: 'The users who have approved the current version.' })
  readonly approvals: readonly PersonDto[];

  @ApiPropertyOptional({ type: PersonDto, description: 'Present while the change request is rejected.' })
  readonly rejectedBy?: PersonDto;

  @ApiPropertyOptional({ type: PersonDto, description: 'Present if a user withdrew the change request.' })
  readonly withdrawnBy?: PersonDto;

  @ApiPropertyOptional({
    type: ReplacingChangeDto,
    description:
      'Present if a temporary change ended without expiring, because this later change extended its last values, ' +
      'made them permanent or overwrote them. Services may still read those values.',
  })
  readonly replacedBy?: ReplacingChangeDto;

  @ApiPropertyOptional({ type: 'integer', example: 2, description: 'Present if it has comments that you can read.' })
  readonly commentCount?: number;

  @ApiProperty({
    type: 'integer',
    example: 1,
    description: 'The number of approvals required. It grows if approvals count for only some of the projects.',
  })
  readonly approvalsNeeded: number;

  @ApiProperty({
    type: [ProjectApprovalsDto],
    description: 'The approvals of each affected project that you can access. Empty once the change request is closed.',
  })
  readonly projectApprovals: readonly ProjectApprovalsDto[];

  @ApiPropertyOptional({
    type: ApprovalProgressDto,
    description:
      'Present until it is published, if several projects require approvals, including those that you cannot ' +
      'access. Show it instead of `approvalsNeeded`, which is then only a lower bound.',
  })
  readonly approvalProgress?: ApprovalProgressDto;

  @ApiProperty({ ...timestampProperty, nullable: true })
  readonly publishAt: string | null;

  @ApiProperty({ ...timestampProperty, nullable: true })
  readonly until: string | null;

  @ApiProperty({ type: String, nullable: true, example: 'Europe/Berlin' })
  readonly timeZone: string | null;

  @ApiProperty({ example: false, description: 'Whether the last required approval also publishes the change request.' })
  readonly publishOnApproval: boolean;

  @ApiPropertyOptional({ example: true, description: 'Present if the author confirmed the change for the size guard.' })
  readonly confirm?: boolean;

  @ApiPropertyOptional({ type: [StageDto], description: 'Present if the change is rolled out in stages.' })
  readonly stages?: readonly StageDto[];

  @ApiPropertyOptional({ type: [PrometheusCheckDto], description: 'Present together with `stages`.' })
  readonly checks?: readonly PrometheusCheckDto[];

  @ApiPropertyOptional(ignoreSchema)
  readonly ignore?: readonly IgnorableSignal[];

  @ApiPropertyOptional(requireWorkSchema)
  readonly requireWork?: boolean;

  @ApiPropertyOptional({
    type: RequestRolloutDto,
    description: 'Present from the start of its rollout until the change request is published, edited or withdrawn.',
  })
  readonly rollout?: RequestRolloutDto;

  @ApiProperty({
    type: 'integer',
    nullable: true,
    example: null,
    description: 'The log index of the change that it undoes.',
  })
  readonly reverts: number | null;

  @ApiProperty({
    type: String,
    nullable: true,
    example: null,
    description: 'The reason for bypassing approval, if this is an emergency change.',
  })
  readonly emergency: string | null;

  @ApiProperty({
    type: String,
    nullable: true,
    example: null,
    description: 'The reason why the change request cannot be published now.',
  })
  readonly problem: string | null;

  @ApiProperty({
    example: false,
    description: 'Whether a config has changed since the change request was written. Use `update` to rebase it.',
  })
  readonly isBehind: boolean;

  @ApiPropertyOptional({
    example: true,
    description:
      'Present in lists if a changed schema or secret keeps it from being published. The `errors` of its items have the details.',
  })
  readonly isInvalid?: boolean;

  @ApiPropertyOptional({
    example: true,
    description: 'Present if its author can no longer make the change. Another editor can reopen it as their own.',
  })
  readonly needsAuthor?: boolean;

  @ApiPropertyOptional({
    example: true,
    description: 'Present if `until` has passed before the change was published. It needs an edit, not an approval.',
  })
  readonly isPastExpiry?: boolean;

  @ApiPropertyOptional({
    example: 'It was not published automatically. The reason at that time: It needs one more approval.',
    description: 'Why the server has not published it. Present if `state` is `failed`, but `problem` is null by now.',
  })
  readonly failure?: string;

  @ApiPropertyOptional({
    example: true,
    description:
      'Present if a patch no longer applies to its config, or a rotation is outdated, which `update` cannot resolve.',
  })
  readonly hasConflict?: boolean;

  @ApiPropertyOptional({
    example: true,
    description:
      'Present if its rollout was halted, and later changes have set all of its fields. It needs no action, but ' +
      'repeating its values remains a risk.',
  })
  readonly isSuperseded?: boolean;

  @ApiPropertyOptional({
    example: '9d2c7b1a-6e4f-4a38-b5d0-7f1e3c8a2b64',
    description: 'The ID of the copy. Present if the change request was withdrawn by reopening it.',
  })
  readonly reopenedAs?: string;

  @ApiProperty({ example: true, description: 'False for an emergency change that has not been acknowledged yet.' })
  readonly isSeen: boolean;

  @ApiProperty({ format: 'date-time', example: '2026-01-31T12:00:00.000Z' })
  readonly createdAt: string;

  @ApiProperty({ type: String, nullable: true, ...userIdExample })
  readonly createdBy: string | null;

  @ApiProperty(nameProperty)
  readonly createdByName: string | null;

  @ApiPropertyOptional({
    example: true,
    description:
      'Set if an API token of `createdBy` opened it. Anyone who holds that token may be the real author. Absent once ' +
      'the change request is closed.',
  })
  readonly isOpenedWithToken?: boolean;

  @ApiProperty({
    type: [String],
    enum: actions,
    description: 'The actions currently available to you.',
  })
  readonly actions: readonly ChangeRequestAction[];
}

export class OwnedValuesDto {
  @ApiProperty({
    type: [String],
    nullable: true,
    example: ['/discount'],
    description:
      'JSON Pointers into `currentVersion`. A patch that names them takes the values over. A removed field has its ' +
      'former path, a removed list entry that of its list, and the whole config an empty one. Null if there are too ' +
      'many to list, or if the change owns lines of a text that other temporary changes share.',
  })
  readonly paths: readonly string[] | null;

  @ApiProperty({ example: false, description: 'Whether the expiry also restores the earlier schema.' })
  readonly schema: boolean;
}

export class RequestItemDto {
  @ContentRemovedProperty('`changes` is then empty, `content` is null and `patch` is omitted.')
  readonly contentRemoved?: RemovalReason;

  @ApiProperty(projectIdExample)
  readonly projectId: string;

  @ApiProperty(keyProperty)
  readonly key: string;

  @ApiProperty({ enum: ['create', 'update', 'rollback', 'delete'], example: 'update' })
  readonly operation: RevisionOperation;

  @ApiProperty({
    ...versionProperty,
    minimum: 0,
    description: 'The version that the item is based on, or 0 if the config did not exist.',
  })
  readonly expectedVersion: number;

  @ApiProperty({
    ...versionProperty,
    minimum: 0,
    description: 'The current version of the config, ignoring versions created by secret rotations.',
  })
  readonly currentVersion: number;

  @ApiProperty(previousSchemaProperty)
  readonly previousSchema: NamedSchemaDto | null;

  @ApiProperty(schemaProperty)
  readonly schema: NamedSchemaDto | null;

  @AnyJson({ ...configContentProperty, description: 'The proposed content, or null for a deletion.' })
  readonly content: JsonValue;

  @ApiPropertyOptional({
    ...patchProperty,
    description:
      'Present if the item is a patch. Until it is published, `content` and `changes` show its effect on the current version.',
  })
  readonly patch?: JsonValue;

  @ApiPropertyOptional({
    type: Boolean,
    example: true,
    description:
      'Present if each `$template` in `content` is plain data, which services receive unchanged. If `content` has ' +
      'none, this describes the content that it replaces.',
  })
  readonly isPlainData?: true;

  @ApiProperty({ type: [ChangeDto], description: 'The diff against `expectedVersion`.' })
  readonly changes: readonly ChangeDto[];

  @ApiProperty({
    type: [InputErrorDto],
    description: 'The reasons why the item cannot currently be applied. Empty if it is valid.',
  })
  readonly errors: readonly InputErrorDto[];

  @ApiPropertyOptional({
    type: OwnedValuesDto,
    description: 'Present while a temporary change has something left to restore in this config.',
  })
  readonly owned?: OwnedValuesDto;
}

export class RequestEventDto {
  @ApiProperty({ type: 'integer', example: 42 })
  readonly index: number;

  @ApiProperty({ enum: requestEventTypes, example: 'approved' })
  readonly type: RequestEventType;

  @ApiProperty({ format: 'date-time', example: '2026-01-31T12:00:00.000Z' })
  readonly at: string;

  @ApiProperty({ type: String, nullable: true, ...userIdExample })
  readonly actorId: string | null;

  @ApiProperty(nameProperty)
  readonly actorName: string | null;

  @ApiProperty({ type: String, nullable: true, example: 'Looks good.' })
  readonly note: string | null;
}

export class RotationDto {
  @ApiProperty(secretNameProperty)
  readonly name: string;

  @ApiProperty({
    type: [String],
    example: ['checkout'],
    description: 'The keys of the configs that use the secret now.',
  })
  readonly usedBy: readonly string[];

  @ApiProperty({ example: true, description: 'Whether publishing keeps the replaced value for an undo.' })
  readonly keepPrevious: boolean;
}

export class RequestWithChangesDto extends RequestDto {
  @ApiProperty({ type: String, nullable: true, example: 'Switch to the new payment provider.' })
  readonly note: string | null;

  @ApiProperty({ type: [RequestItemDto], description: 'The items in projects that you can access.' })
  readonly items: readonly RequestItemDto[];

  @ApiPropertyOptional({ type: RotationDto, description: 'Present if it rotates a secret. `items` is then empty.' })
  readonly rotation?: RotationDto;

  @ApiProperty({ type: [RequestEventDto], description: 'The history of the change request, oldest first.' })
  readonly events: readonly RequestEventDto[];

  @ApiPropertyOptional({
    type: [String],
    description:
      'If the changes did not fit in one change request, the IDs of the change requests that contain the rest.',
  })
  readonly others?: readonly string[];

  @ApiPropertyOptional(skippedProperty)
  readonly skipped?: readonly SkippedConfigDto[];

  @ApiPropertyOptional(unmergedProperty)
  readonly unmerged?: readonly UnmergedTextDto[];

  @LinkedConfigsProperty()
  readonly linkedConfigs?: readonly LinkedConfigDto[];

  @WarningsProperty('Likely mistakes in a change request that is open or was just submitted')
  readonly warnings?: readonly Warning[];
}

import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import {
  ArrayNotEmpty,
  IsArray,
  IsBoolean,
  IsIn,
  IsInt,
  IsOptional,
  IsString,
  Matches,
  Max,
  Min,
  ValidateIf,
  ValidateBy,
} from 'class-validator';
import type { JsonValue, Warning } from '@config-guardian/values';
import { applyDecorators } from '@nestjs/common';
import { ChangeIntentDto } from '../../content/write-gate/change-intent.dto';
import { IsName, nameSchema } from '../../common/http/validation/is-name';
import { PageQuery } from '../../common/http/pagination/page';
import { InputErrorDto } from '../../common/http/problem-docs';
import { nameProperty } from '../../common/http/stamped.dto';
import type { RevisionOperation } from '../../content/configs/tables/config-revision.entity';
import {
  ChangeDto,
  ContentRemovedProperty,
  PlainDataProperty,
} from '../../content/configs/history/config-revisions.dto';
import { keyPattern } from '../../content/configs/config.rules';
import { configContentProperty, keyProperty, versionProperty } from '../../content/configs/configs.dto';
import { AnyJson } from '../../content/schemas/any-json';
import { maxVersion, ExpectedVersionProperty } from '../../content/schemas/expected-version';
import { NamedSchemaDto, previousSchemaProperty, schemaProperty } from '../../content/schemas/named-schema';
import { exampleSchemaId } from '../../content/schemas/schemas.dto';
import { maxPatchOperations } from './patches/patch-content';
import { ExpiryWarningDto } from './warnings/expiry-warning.dto';
import type { RemovalReason } from '../../storage/database/columns';
import { IsIntBetween, IsNonEmptyStringUpTo, IsStringUpTo } from '../../common/http/validation/bounds';
import { WarningsProperty } from '../../common/http/warnings.dto';
import { AsRequestProperty } from './previewed-request.dto';

const operations: readonly RevisionOperation[] = ['create', 'update', 'rollback', 'delete'];
const projectIdExample = { example: '5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90' };
const operationProperty = { enum: operations, example: 'update' };
const titleProperty = { ...nameSchema, example: 'Move the database' };
const positiveIntegerError = { message: 'must be a positive integer' };

export class JsonPatchOperationDto {
  @ApiProperty({ enum: ['add', 'replace', 'remove', 'test'], example: 'replace' })
  readonly op: 'add' | 'replace' | 'remove' | 'test';

  @ApiProperty({ example: '/discount', description: 'A JSON Pointer into the stored content.' })
  readonly path: string;

  @AnyJson({ required: false, example: 20, description: 'Required, except for `remove`.' })
  readonly value?: JsonValue;
}

export const patchProperty = {
  type: [JsonPatchOperationDto] as [typeof JsonPatchOperationDto],
  minItems: 1,
  maxItems: maxPatchOperations,
};
const itemOperations = [...operations, 'patch'];

export class ChangesetItemRequestDto {
  @ApiProperty(projectIdExample)
  @IsNonEmptyStringUpTo(200)
  readonly projectId: string;

  @ApiProperty(keyProperty)
  @IsString()
  @Matches(keyPattern, { message: 'must be a valid config key' })
  readonly key: string;

  @ApiProperty({ ...operationProperty, enum: itemOperations })
  @IsIn(itemOperations)
  readonly operation: RevisionOperation | 'patch';

  /** Any JSON value. `@IsOptional` allows null, which is valid content. */
  @AnyJson({
    ...configContentProperty,
    required: false,
    description: 'The new content. Required for `create` and `update`.',
  })
  @IsOptional()
  readonly content?: JsonValue;

  @ApiPropertyOptional({
    ...patchProperty,
    description:
      'A JSON Patch (RFC 6902). Required for `patch`. It is applied to the content that the config has when the ' +
      'change is published, so it needs no `expectedVersion`. It takes over any temporary values that it names. ' +
      'A single operation that replaces the text of a text config by another writes only the lines that differ; in a ' +
      'change request, they are merged with later edits of other lines.',
  })
  @IsOptional()
  readonly patch?: JsonValue;

  @ApiPropertyOptional({
    example: exampleSchemaId,
    description:
      'The schema to validate against. Required for `create`. For `update`, switches the config to this schema.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsNonEmptyStringUpTo(200)
  readonly schemaId?: string;

  @ApiPropertyOptional({
    ...versionProperty,
    example: 1,
    description: 'The version to roll back to. Required for `rollback`.',
  })
  @IsOptional()
  @IsInt(positiveIntegerError)
  @Min(1, positiveIntegerError)
  @Max(maxVersion)
  readonly targetVersion?: number;

  @ExpectedVersionProperty()
  readonly expectedVersion?: number;

  @ApiPropertyOptional({
    ...versionProperty,
    nullable: true,
    example: 2,
    description:
      "Environments only. The version of the base project's config that this value is based on, as returned by a " +
      'restore preview, or null for none. If omitted, the base version is unchanged.',
  })
  @IsOptional()
  @IsInt(positiveIntegerError)
  @Min(1, positiveIntegerError)
  @Max(maxVersion)
  readonly baseVersion?: number | null;

  @ApiPropertyOptional({
    example: '7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22',
    description:
      "For an update in an environment, the ID of its base project. If another item updates the base project's " +
      'config, the version that it creates becomes the `baseVersion` of this item. Otherwise this has no effect.',
  })
  @IsOptional()
  @IsString()
  readonly follows?: string;
}

const dryRunProperty = {
  description: 'If true, returns the diff and any errors without applying the changes.',
  default: false,
};

/** Decorates the `isRollback` field of a changeset or a change request. */
export const IsRollbackProperty = () =>
  applyDecorators(
    ApiPropertyOptional({
      type: Boolean,
      description:
        'Whether the items restore an earlier state, as those of a restoration do. Their risks are then only ' +
        'reported, so that nothing delays a recovery, and they may use up to twice the memory budget. It skips required ' +
        'stages only for the items of a `lastGood` restoration.',
    }),
    IsOptional(),
    IsBoolean(),
  );

/** Decorates the `reverts` field of a changeset or a change request. */
export const RevertsProperty = () =>
  applyDecorators(
    ApiPropertyOptional({
      oneOf: [{ type: 'integer', minimum: 1 }, { type: 'string' }],
      example: 42,
      description:
        'The log index or changeset ID of the change that the items undo. Each item must equal the one that ' +
        '`POST /v1/activity/{index}/undo` returns. The undo then also ends or restores the temporary changes involved.',
    }),
    ValidateIf((_dto, value) => value !== undefined),
    ValidateBy(
      {
        name: 'isChangeReference',
        validator: {
          validate: (value: unknown) =>
            typeof value === 'string' ? /^[\w-]{1,200}$/.test(value) : Number.isSafeInteger(value) && Number(value) > 0,
        },
      },
      { message: 'must be the log index or the changeset ID of a change' },
    ),
  );

export class CreateChangesetDto extends ChangeIntentDto {
  @ApiProperty({ ...titleProperty, description: 'A short description of the changeset.' })
  @IsName()
  readonly title: string;

  @ApiPropertyOptional(dryRunProperty)
  @IsOptional()
  @IsBoolean()
  readonly dryRun?: boolean;

  @ApiProperty({
    type: [ChangesetItemRequestDto],
    minItems: 1,
    maxItems: 200,
    description: 'The changes to apply atomically, at most one per config.',
  })
  @IsArray()
  @ArrayNotEmpty({ message: 'must not be empty' })
  readonly items: readonly unknown[];

  @RevertsProperty()
  readonly reverts?: number | string;

  @IsRollbackProperty()
  readonly isRollback?: boolean;

  @AsRequestProperty()
  readonly asRequest?: object;

  @ApiPropertyOptional({
    type: 'integer',
    format: 'int64',
    example: 0,
    description:
      'For the dry runs of a change in several parts: 0 for the first part, and then the `growthBytes` of the ' +
      'previous one. The dry run returns 409 `state-too-large` if these parts together exceed the memory budget.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsIntBetween(Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER)
  readonly earlierGrowthBytes?: number;
}

export class RevertChangesetDto extends ChangeIntentDto {
  @ApiPropertyOptional(dryRunProperty)
  @IsOptional()
  @IsBoolean()
  readonly dryRun?: boolean;
}

export class ListChangesetsQuery extends PageQuery {
  @ApiPropertyOptional({ description: 'Only return changesets that affect this project.' })
  @IsOptional()
  @IsStringUpTo(200)
  readonly projectId?: string;
}

export class ChangesetItemDto {
  @ApiProperty(projectIdExample)
  readonly projectId: string;

  @ApiProperty(keyProperty)
  readonly key: string;

  @ApiProperty(operationProperty)
  readonly operation: RevisionOperation;

  @ApiProperty({ ...versionProperty, description: 'The version of the config after this change.' })
  readonly version: number;

  @ApiProperty({
    ...versionProperty,
    nullable: true,
    example: 2,
    description: 'The version before this change, or null if the config was created.',
  })
  readonly previousVersion: number | null;
}

class ChangesetMetadataDto {
  @ApiProperty(titleProperty)
  readonly title: string;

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
    description: 'The ID of the changeset that reverted this one.',
  })
  readonly revertedBy: string | null;

  @ApiProperty({ format: 'date-time', example: '2026-01-31T12:00:00.000Z' })
  readonly createdAt: string;

  @ApiProperty({ type: String, nullable: true, example: '0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11' })
  readonly createdBy: string | null;

  @ApiProperty(nameProperty)
  readonly createdByName: string | null;
}

class AppliedChangesetDto extends ChangesetMetadataDto {
  @ApiProperty({ example: '3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2' })
  readonly id: string;

  @ApiProperty({ type: 'integer', example: 42, description: 'The log index at which the changeset was applied.' })
  readonly index: number;

  @ApiPropertyOptional({
    example: true,
    description: 'Present if the changeset is undone. Unlike `revertedBy`, it disappears when the undo is undone.',
  })
  readonly isUndone?: boolean;

  @ApiPropertyOptional({ example: true, description: 'Present if only some of its values or configs are undone.' })
  readonly isPartlyUndone?: boolean;
}

export class ChangesetDto extends AppliedChangesetDto {
  @ApiProperty({ type: [ChangesetItemDto], description: 'The items in projects that you can access.' })
  readonly items: readonly ChangesetItemDto[];

  @WarningsProperty()
  readonly warnings?: readonly Warning[];
}

const changesProperty = {
  type: [ChangeDto] as [typeof ChangeDto],
  description:
    'The diff, in the same format as a version comparison. For `create` and `delete`, the whole content is added or removed.',
};

class ChangedItemDto extends ChangesetItemDto {
  @ContentRemovedProperty('`changes` is then empty.')
  readonly contentRemoved?: RemovalReason;

  @ApiProperty(previousSchemaProperty)
  readonly previousSchema: NamedSchemaDto | null;

  @ApiProperty(schemaProperty)
  readonly schema: NamedSchemaDto | null;

  @ApiProperty(changesProperty)
  readonly changes: readonly ChangeDto[];

  @PlainDataProperty()
  readonly isPlainData?: true;
}

export class ChangesetWithChangesDto extends AppliedChangesetDto {
  @ApiProperty({ type: [ChangedItemDto], description: 'The items in projects that you can access.' })
  readonly items: readonly ChangedItemDto[];
}

export class PartlyUndoneDto {
  @ApiProperty({ example: '3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2' })
  readonly changesetId: string;

  @ApiProperty({ example: 'Move the database' })
  readonly title: string;

  @ApiProperty({
    type: 'integer',
    example: 1,
    description: 'The number of configs that keep their part of the change.',
  })
  readonly remainingConfigs: number;

  @ApiProperty({
    example: 'This undoes only part of the approved change "Move the database".',
    description: 'The warning to show.',
  })
  readonly message: string;
}

export class AffectedRequestDto {
  @ApiProperty({ example: '3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2' })
  readonly id: string;

  @ApiProperty(titleProperty)
  readonly title: string;

  @ApiProperty({ type: String, format: 'date-time', nullable: true, example: '2026-01-31T09:00:00.000Z' })
  readonly publishAt: string | null;

  @ApiProperty({ example: '/discount', description: 'A path that both changes touch. Empty for the whole config.' })
  readonly pointer: string;

  @ApiPropertyOptional({ description: 'Present if its rollout is in progress. A write that is allowed halts it.' })
  readonly isRollingOut?: boolean;

  @ApiPropertyOptional({ description: 'Why its rollout was halted. Present only if the write sets one of its values.' })
  readonly haltReason?: string;
}

export class DryRunItemDto {
  @ApiProperty(projectIdExample)
  readonly projectId: string;

  @ApiProperty(keyProperty)
  readonly key: string;

  @ApiProperty(operationProperty)
  readonly operation: RevisionOperation;

  @ApiProperty({
    ...versionProperty,
    nullable: true,
    description: 'The version that the config would have, or null if the item has errors.',
  })
  readonly version: number | null;

  @ApiProperty({
    ...versionProperty,
    nullable: true,
    example: 2,
    description: 'The current version, or null if the config does not exist.',
  })
  readonly previousVersion: number | null;

  @ApiPropertyOptional({
    ...versionProperty,
    nullable: true,
    description:
      "The base project's config version that this config would be based on. Present for promotions, and for " +
      'reverts that change it.',
  })
  readonly baseVersion?: number | null;

  @ApiProperty(previousSchemaProperty)
  readonly previousSchema: NamedSchemaDto | null;

  @ApiProperty({
    ...schemaProperty,
    description: `${schemaProperty.description} If the item has errors, this is the schema it was validated against.`,
  })
  readonly schema: NamedSchemaDto | null;

  @ApiProperty(changesProperty)
  readonly changes: readonly ChangeDto[];

  @PlainDataProperty()
  readonly isPlainData?: true;

  @ApiPropertyOptional({
    type: [AffectedRequestDto],
    description: 'Open or scheduled change requests that touch a value which this item changes. At most 20.',
  })
  readonly affectedRequests?: readonly AffectedRequestDto[];

  @ApiPropertyOptional({
    type: [ExpiryWarningDto],
    description: 'The temporary changes whose values this item leaves without their expiry.',
  })
  readonly expiryWarnings?: readonly ExpiryWarningDto[];

  @ApiPropertyOptional({
    type: [String],
    example: ['In web, /a/b and /a.b are the same Spring property, a.b. Spring clients get only /a.b.'],
    description: 'Present if a field of the new content hides another one from Spring clients.',
  })
  readonly springWarnings?: readonly string[];

  @ApiPropertyOptional({
    type: PartlyUndoneDto,
    description: 'Present if the items undo only part of an approved changeset, which needs no approval.',
  })
  readonly partlyUndoes?: PartlyUndoneDto;

  @ApiProperty({
    type: [InputErrorDto],
    description: 'The reasons why the item cannot be applied. Empty if it is valid.',
  })
  readonly errors: readonly InputErrorDto[];
}

export class ChangesetDryRunDto extends ChangesetMetadataDto {
  @ApiProperty({ example: true, description: 'Whether the same request would currently succeed without `dryRun`.' })
  readonly valid: boolean;

  @ApiProperty({ type: [DryRunItemDto] })
  readonly items: readonly DryRunItemDto[];

  @ApiPropertyOptional({
    type: 'integer',
    format: 'int64',
    example: 4096,
    description: 'With `earlierGrowthBytes`: the memory that this part and the earlier ones need together.',
  })
  readonly growthBytes?: number;

  @WarningsProperty()
  readonly warnings?: readonly Warning[];
}

import { ApiProperty, ApiPropertyOptional, OmitType } from '@nestjs/swagger';
import { IsBoolean, IsInt, IsOptional, Max, Min } from 'class-validator';
import { TakesEmergency } from '../approvals/emergency.dto';
import { ReadQuery } from '../common/http/read-query';
import type { JsonValue } from '@config-guardian/values';
import { TakesNote } from '../common/http/note';
import { nameProperty } from '../common/http/stamped.dto';
import { AnyJson } from '../schemas/any-json';
import { largestVersion, TakesExpectedVersion, TakesVersion } from '../schemas/expected-version';
import { NamedSchemaDto, schemaNameProperty } from '../schemas/named-schema';
import { exampleSchemaId } from '../schemas/schemas.dto';
import { VersionsQuery } from '../schemas/version-page';
import type { RevisionOperation } from './config-revision.entity';
import type { TrueOrFalse } from '../common/http/true-or-false';
import { TakesTrueOrFalse } from '../common/http/true-or-false';
import { baseVersion, configContent, key, version } from './configs.dto';

export class RollbackDto {
  @ApiProperty({ ...version, example: 1, description: 'The version whose content comes back, as a new version.' })
  @IsInt({ message: 'must be a whole number from 1' })
  @Min(1, { message: 'must be a whole number from 1' })
  @Max(largestVersion)
  readonly targetVersion: number;

  @ApiPropertyOptional({
    default: false,
    description:
      'Bring the schema back too that the version had, in its version of now. Without this the content is checked against the schema that the config has.',
  })
  @IsOptional()
  @IsBoolean()
  readonly withSchema?: boolean;

  @TakesExpectedVersion()
  readonly expectedVersion?: number;

  @TakesNote()
  readonly note?: string | null;

  @TakesEmergency()
  readonly emergency?: string;
}

export class DiffQuery extends ReadQuery {
  @ApiProperty({ ...version, example: 1, description: 'The older version, usually.' })
  @TakesVersion()
  readonly from: number;

  @ApiProperty({ ...version, example: 2, description: 'The version to compare it with.' })
  @TakesVersion()
  readonly to: number;
}

const revisionContent = {
  ...configContent,
  description: 'Null for a deletion (and for a content that is null).',
};

export class RevisionDto {
  @ApiProperty({ example: '5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90' })
  readonly projectId: string;

  @ApiProperty(key)
  readonly key: string;

  @ApiProperty(version)
  readonly version: number;

  @ApiProperty({ enum: ['create', 'update', 'rollback', 'delete'] })
  readonly operation: RevisionOperation;

  @AnyJson(revisionContent)
  readonly content: JsonValue;

  @ApiProperty({ example: exampleSchemaId })
  readonly schemaId: string;

  @ApiProperty(schemaNameProperty)
  readonly schemaName: string | null;

  @ApiProperty({ ...version, example: 1 })
  readonly schemaVersion: number;

  @ApiProperty({
    ...version,
    nullable: true,
    example: null,
    description: 'The version whose content this brought back.',
  })
  readonly targetVersion: number | null;

  @ApiProperty({ type: 'integer', example: 42, description: 'Log index of the change.' })
  readonly modIndex: number;

  @ApiProperty({ format: 'date-time', example: '2026-01-31T12:00:00.000Z' })
  readonly createdAt: string;

  @ApiProperty({ type: String, nullable: true, example: '0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11' })
  readonly createdBy: string | null;

  @ApiProperty(nameProperty)
  readonly createdByName: string | null;

  @ApiProperty({ type: String, nullable: true, example: null, description: 'Why, in the words of whoever changed it.' })
  readonly note: string | null;

  @ApiPropertyOptional({ ...version, description: baseVersion })
  readonly baseVersion?: number;
}

class PatchOperationDto {
  @ApiProperty({ enum: ['add', 'remove', 'replace'], example: 'replace' })
  readonly op: 'add' | 'remove' | 'replace';

  @ApiProperty({ description: 'JSON pointer into the content.', example: '/port' })
  readonly path: string;

  @AnyJson({ required: false, description: 'Not with remove.', example: 5433 })
  readonly value?: JsonValue;
}

export class ChangeDto {
  @ApiProperty({ description: 'JSON pointer into the content.', example: '/port' })
  readonly pointer: string;

  @ApiProperty({
    required: false,
    type: [Number],
    description:
      'Which parts of `pointer`, counted from 0, are positions in lists and not names: `[1]` for `/rules/16/share`. Left out if none is.',
  })
  readonly positions?: readonly number[];

  @ApiProperty({ enum: ['added', 'removed', 'changed'], example: 'changed' })
  readonly kind: 'added' | 'removed' | 'changed';

  @AnyJson({ required: false, description: 'Not with added.', example: 5432 })
  readonly before?: JsonValue;

  @AnyJson({ required: false, description: 'Not with removed.', example: 5433 })
  readonly after?: JsonValue;

  @ApiPropertyOptional({
    example: false,
    description:
      'The values are left out, because the dry run of an import or promotion would exceed MAX_RESPONSE_BYTES.',
  })
  readonly isCut?: boolean;
}

export class ShownChangeDto extends OmitType(ChangeDto, ['isCut']) {
  @ApiProperty({
    example: false,
    description:
      'A value is longer than 1,000 characters and left out, or the pointer is longer than 256 and shortened. The revision of the config has both.',
  })
  readonly isCut: boolean;
}

export class RevisionsQuery extends VersionsQuery {
  @TakesTrueOrFalse('false', 'true: the items have `changes`, the first values that differ from the version before.')
  readonly changes?: TrueOrFalse;
}

export class RevisionItemDto extends OmitType(RevisionDto, ['content']) {
  @AnyJson({ ...revisionContent, leftOutBy: 'content' })
  readonly content?: JsonValue;

  @ApiPropertyOptional({
    type: [ShownChangeDto],
    maxItems: 5,
    description:
      'Only with `changes=true`: the first values that this version has changed. Left out if its content or the one before has more than 50,000 bytes; `GET .../diff` compares those.',
  })
  readonly changes?: readonly ShownChangeDto[];

  @ApiPropertyOptional({ example: false, description: 'Whether it has changed more than `changes` shows.' })
  readonly hasMoreChanges?: boolean;
}

export class DiffDto {
  @ApiProperty({ ...version, example: 1 })
  readonly from: number;

  @ApiProperty({ ...version, example: 2 })
  readonly to: number;

  @ApiProperty({ type: NamedSchemaDto, description: 'What `from` was checked against.' })
  readonly previousSchema: NamedSchemaDto;

  @ApiProperty({ type: NamedSchemaDto, description: 'What `to` was checked against.' })
  readonly schema: NamedSchemaDto;

  @ApiProperty({ type: [PatchOperationDto], description: 'RFC 6902: turns the content of `from` into that of `to`.' })
  readonly patch: readonly PatchOperationDto[];

  @ApiProperty({ type: [ChangeDto], description: 'The same for people: what is there no longer, newly, or different.' })
  readonly changes: readonly ChangeDto[];
}

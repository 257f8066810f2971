import { ApiProperty, ApiPropertyOptional, OmitType } from '@nestjs/swagger';
import { IsBoolean, IsInt, IsOptional, Max, Min } from 'class-validator';
import { ChangeIntentDto } from '../../write-gate/change-intent.dto';
import { ReadQuery } from '../../../common/http/read-query';
import type { JsonValue } from '@config-guardian/values';
import { nameProperty } from '../../../common/http/stamped.dto';
import { AnyJson } from '../../schemas/any-json';
import { maxVersion, ExpectedVersionProperty, VersionParameter } from '../../schemas/expected-version';
import { NamedSchemaDto, schemaNameProperty } from '../../schemas/named-schema';
import { exampleSchemaId } from '../../schemas/schemas.dto';
import { VersionsQuery } from '../../schemas/version-page';
import type { RevisionOperation } from '../tables/config-revision.entity';
import { type BooleanString, BooleanStringProperty } from '../../../common/http/validation/boolean-string';
import {
  hasTemplatesProperty,
  baseVersionDescription,
  configContentProperty,
  keyProperty,
  versionProperty,
} from '../configs.dto';
import type { RemovalReason } from '../../../storage/database/columns';
import { ConfigSourceDto, SourceProperty } from '../copies/config-source.dto';

export class RollbackDto extends ChangeIntentDto {
  @ApiProperty({
    ...versionProperty,
    example: 1,
    description: 'The version to roll back to. Its content becomes a new version.',
  })
  @IsInt({ message: 'must be a positive integer' })
  @Min(1, { message: 'must be a positive integer' })
  @Max(maxVersion)
  readonly targetVersion: number;

  @ApiPropertyOptional({
    default: false,
    description:
      "If true, also switches back to the schema that the target version used, at that schema's latest version. " +
      "Otherwise the content is validated against the config's current schema.",
  })
  @IsOptional()
  @IsBoolean()
  readonly withSchema?: boolean;

  @ExpectedVersionProperty()
  readonly expectedVersion?: number;
}

export class DiffQuery extends ReadQuery {
  @ApiProperty({ ...versionProperty, example: 1, description: 'The version to compare from, usually the older one.' })
  @VersionParameter()
  readonly from: number;

  @ApiProperty({ ...versionProperty, example: 2, description: 'The version to compare to.' })
  @VersionParameter()
  readonly to: number;
}

const revisionContentProperty = {
  ...configContentProperty,
  description: 'The content of this version. Null for a deletion, or if the content itself is null.',
};

export class RevisionDto {
  @ApiProperty({ example: '5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90' })
  readonly projectId: string;

  @ApiProperty(keyProperty)
  readonly key: string;

  @ApiProperty(versionProperty)
  readonly version: number;

  @ApiProperty({ enum: ['create', 'update', 'rollback', 'delete'] })
  readonly operation: RevisionOperation;

  @AnyJson(revisionContentProperty)
  readonly content: JsonValue;

  @ApiPropertyOptional(hasTemplatesProperty)
  readonly hasTemplates?: boolean;

  @ApiProperty({ example: exampleSchemaId })
  readonly schemaId: string;

  @ApiProperty(schemaNameProperty)
  readonly schemaName: string | null;

  @ApiProperty({ ...versionProperty, example: 1 })
  readonly schemaVersion: number;

  @ApiProperty({
    ...versionProperty,
    nullable: true,
    example: null,
    description: 'For a rollback, the version that was restored.',
  })
  readonly targetVersion: number | null;

  @ApiProperty({ type: 'integer', example: 42, description: 'The log index of the change.' })
  readonly modIndex: number;

  @ApiProperty({ format: 'date-time', example: '2026-01-31T12:00:00.000Z' })
  readonly createdAt: string;

  @ApiProperty({ type: String, nullable: true, example: '0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11' })
  readonly createdBy: string | null;

  @ApiProperty(nameProperty)
  readonly createdByName: string | null;

  @ApiProperty({
    type: String,
    nullable: true,
    example: null,
    description: 'The reason for the change, as given by its author.',
  })
  readonly note: string | null;

  @ApiPropertyOptional({ ...versionProperty, description: baseVersionDescription })
  readonly baseVersion?: number;

  @SourceProperty()
  readonly source?: ConfigSourceDto;
}

class PatchOperationDto {
  @ApiProperty({ enum: ['add', 'remove', 'replace'], example: 'replace' })
  readonly op: 'add' | 'remove' | 'replace';

  @ApiProperty({ description: 'A JSON Pointer into the content.', example: '/port' })
  readonly path: string;

  @AnyJson({ required: false, description: 'The new value. Omitted for `remove`.', example: 5433 })
  readonly value?: JsonValue;
}

export class ChangeDto {
  @ApiProperty({ description: 'A JSON Pointer into the content.', example: '/port' })
  readonly pointer: string;

  @ApiProperty({
    required: false,
    type: 'integer',
    isArray: true,
    description:
      'The zero-based segments of `pointer` that are array indexes rather than field names, for example `[1]` ' +
      'for `/rules/16/share`. Omitted if there are none.',
  })
  readonly positions?: readonly number[];

  @ApiProperty({ enum: ['added', 'removed', 'changed'], example: 'changed' })
  readonly kind: 'added' | 'removed' | 'changed';

  @AnyJson({ required: false, description: 'The old value. Omitted for `added`.', example: 5432 })
  readonly before?: JsonValue;

  @AnyJson({ required: false, description: 'The new value. Omitted for `removed`.', example: 5433 })
  readonly after?: JsonValue;

  @ApiPropertyOptional({
    example: false,
    description:
      'True if the values were omitted because the dry run of an import or promotion would exceed MAX_RESPONSE_BYTES.',
  })
  readonly isCut?: boolean;
}

class LineHunkDto {
  @ApiProperty({
    type: 'integer',
    example: 11,
    description: "The one-based number of the hunk's first line in the old text.",
  })
  readonly beforeLine: number;

  @ApiProperty({
    type: 'integer',
    example: 11,
    description: "The one-based number of the hunk's first line in the new text.",
  })
  readonly afterLine: number;

  @ApiProperty({
    type: [String],
    example: [' server {\n', '-  listen 80;\n', '+  listen 8080;\n'],
    description:
      'Each line starts with a space (unchanged), `-` (removed) or `+` (added), and keeps its line ending. Only ' +
      'the last line of a text can lack one.',
  })
  readonly lines: readonly string[];

  @ApiPropertyOptional({
    example: true,
    description: 'Present if a line of this hunk was shortened, or if further lines or hunks were omitted after it.',
  })
  readonly isCut?: boolean;
}

/** A change in a shortened diff preview. */
export class ShownChangeDto extends OmitType(ChangeDto, ['isCut']) {
  @ApiProperty({
    example: false,
    description:
      'True if a value longer than 1,000 characters was omitted, or a pointer longer than 256 was truncated. Get ' +
      'the revision for the full data.',
  })
  readonly isCut: boolean;

  @ApiPropertyOptional({
    type: [LineHunkDto],
    description:
      'A unified diff of up to 40 lines. Present if both values are strings or templates, or one is absent, and ' +
      'one of them has a line feed. Empty if a string became a template with the same text, or the reverse.',
  })
  readonly hunks?: readonly LineHunkDto[];
}

export class RevisionsQuery extends VersionsQuery {
  @BooleanStringProperty(
    'false',
    'If true, each item includes `changes`: the first few values that differ from the previous version.',
  )
  readonly changes?: BooleanString;
}

export const ContentRemovedProperty = (effect: string): PropertyDecorator =>
  ApiPropertyOptional({
    enum: ['pruned', 'erased'],
    description: `Present if a content that this item needs was pruned or erased. ${effect}`,
  });

export const PlainDataProperty = (): PropertyDecorator =>
  ApiPropertyOptional({
    type: Boolean,
    example: true,
    description:
      'Present if each `$template` on the `after` side of the diff is plain data, which services receive unchanged. ' +
      'If that side has none, this describes the `before` side.',
  });

export class RevisionItemDto extends OmitType(RevisionDto, ['content']) {
  @ContentRemovedProperty('`content` and `changes` are then omitted, as are the `changes` of the next version.')
  readonly contentRemoved?: RemovalReason;

  @AnyJson({ ...revisionContentProperty, omittedBy: 'content' })
  readonly content?: JsonValue;

  @ApiPropertyOptional({
    type: [ShownChangeDto],
    maxItems: 5,
    description:
      'The first few values changed by this version. Present only with `changes=true`, and omitted if this or ' +
      'the previous content exceeds 50,000 bytes, unless it is one of the first 24 MiB of texts in the page. ' +
      'Use `GET .../diff` for larger contents.',
  })
  readonly changes?: readonly ShownChangeDto[];

  @ApiPropertyOptional({
    example: false,
    description: 'Whether this version changed more than is listed in `changes`.',
  })
  readonly hasMoreChanges?: boolean;
}

export class DiffDto {
  @ApiProperty({ ...versionProperty, example: 1 })
  readonly from: number;

  @ApiProperty({ ...versionProperty, example: 2 })
  readonly to: number;

  @ApiProperty({ type: NamedSchemaDto, description: 'The schema that `from` was validated against.' })
  readonly previousSchema: NamedSchemaDto;

  @ApiProperty({ type: NamedSchemaDto, description: 'The schema that `to` was validated against.' })
  readonly schema: NamedSchemaDto;

  @ApiProperty({ type: [PatchOperationDto], description: 'A JSON Patch (RFC 6902) that transforms `from` into `to`.' })
  readonly patch: readonly PatchOperationDto[];

  @ApiProperty({
    type: [ChangeDto],
    description: 'The same difference as a readable list of added, removed and changed values.',
  })
  readonly changes: readonly ChangeDto[];

  @PlainDataProperty()
  readonly isPlainData?: true;
}

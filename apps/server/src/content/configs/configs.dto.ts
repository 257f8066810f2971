import { ApiProperty, ApiPropertyOptional, IntersectionType } from '@nestjs/swagger';
import { IsIn, IsOptional, IsString, Matches, ValidateIf } from 'class-validator';
import { ChangeIntentDto } from '../write-gate/change-intent.dto';
import { IsTimestamp } from '../../storage/audit/is-timestamp';
import { DeletedFlag } from '../../common/http/deleted-items';
import { PageQuery } from '../../common/http/pagination/page';
import { ReadQuery } from '../../common/http/read-query';
import { nameProperty, StampedDto } from '../../common/http/stamped.dto';
import type { JsonValue, Warning } from '@config-guardian/values';
import { AnyJson, AnyJsonInput } from '../schemas/any-json';
import { ExpectedVersionProperty, ExpectedVersionQuery } from '../schemas/expected-version';
import { schemaNameProperty } from '../schemas/named-schema';
import { exampleContent, exampleSchemaId } from '../schemas/schemas.dto';
import { IsNonEmptyStringUpTo, IsStringUpTo } from '../../common/http/validation/bounds';
import { keyPattern } from './config.rules';
import { WarningsProperty, WarningsQuery } from '../../common/http/warnings.dto';
import { ConfigSourceDto, SourceProperty } from './copies/config-source.dto';

export const configContentProperty = {
  description: 'Any JSON value. Stored and returned in canonical form.',
  example: exampleContent,
};
export const keyProperty = { pattern: keyPattern.source, maxLength: 255, example: 'database.primary' };
export const versionProperty = { type: 'integer', minimum: 1, example: 3 } as const;

export const baseVersionDescription =
  "Environments only. The version of the base project's config that this config was last promoted from.";

export class CreateConfigDto extends ChangeIntentDto {
  @ApiProperty({
    ...keyProperty,
    description:
      'The key of the config, unique within the project. May contain letters, digits, dots, dashes and underscores.',
  })
  @IsString()
  @Matches(keyPattern, {
    message: 'must be 1 to 255 ASCII letters, digits, dots, dashes or underscores, and start with a letter or digit',
  })
  readonly key: string;

  @ApiProperty({ example: exampleSchemaId, description: 'The ID of the schema to validate the content against.' })
  @IsNonEmptyStringUpTo(200)
  readonly schemaId: string;

  @AnyJsonInput(configContentProperty)
  readonly content: JsonValue;
}

export class UpdateConfigDto extends ChangeIntentDto {
  @AnyJsonInput(configContentProperty)
  readonly content: JsonValue;

  @ApiPropertyOptional({
    example: exampleSchemaId,
    description: 'Switches the config to another schema. Requires the `admin` role.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsNonEmptyStringUpTo(200)
  readonly schemaId?: string;

  @ExpectedVersionProperty()
  readonly expectedVersion?: number;
}

export class ConfigWriteQuery extends IntersectionType(ExpectedVersionQuery, WarningsQuery) {}

export class FindConfigsQuery extends PageQuery {
  @ApiProperty({
    minLength: 1,
    maxLength: 200,
    example: 'db.internal',
    description: 'The text to find in the key or the canonical JSON of the content. Case-insensitive.',
  })
  @IsNonEmptyStringUpTo(200)
  readonly q: string;

  @ApiPropertyOptional({
    enum: ['key'],
    description: 'Restricts the search to keys. By default, contents are searched too.',
  })
  @IsOptional()
  @IsIn(['key'])
  readonly in?: 'key';

  @ApiPropertyOptional({
    enum: ['words'],
    description:
      'Matches all words of `q` in any order, across the key, the content, and the project and environment ' +
      'names. Production environments are listed first, and `matches` contains the matching values.',
  })
  @IsOptional()
  @IsIn(['words'])
  readonly match?: 'words';
}

const timestampProperty = { format: 'date-time', example: '2026-01-31T12:00:00Z' };

export class ConfigQuery extends ReadQuery {
  @ApiPropertyOptional({ ...timestampProperty, description: 'Returns the config as it was at this time (RFC 3339).' })
  @IsOptional()
  @IsTimestamp()
  readonly at?: string;
}

export class ListConfigsQuery extends PageQuery {
  @ApiPropertyOptional({
    ...timestampProperty,
    description:
      'Returns the configs as they were at this time (RFC 3339), with current schema names. Cannot be combined with `q`.',
  })
  @IsOptional()
  @IsTimestamp()
  readonly at?: string;

  @ApiPropertyOptional({
    maxLength: 255,
    example: 'database.',
    description: 'Only return keys that start with this prefix.',
  })
  @IsOptional()
  @IsStringUpTo(255)
  readonly prefix?: string;

  @ApiPropertyOptional({
    maxLength: 200,
    example: 'db.internal',
    description: 'Only return configs whose key or canonical JSON content contains this text. Case-insensitive.',
  })
  @IsOptional()
  @IsStringUpTo(200)
  readonly q?: string;

  @ApiPropertyOptional({ enum: ['content'], description: 'Includes the content of each config.' })
  @IsOptional()
  @IsIn(['content'])
  readonly include?: 'content';

  @DeletedFlag(
    'Lists only deleted configs, in their last state, most recently deleted first. To restore one, create it ' +
      'again with the content of its last revision.',
  )
  readonly deleted?: boolean;
}

export const hasTemplatesProperty = {
  type: Boolean,
  example: true,
  description:
    'Present if each `{"$template": "..."}` in this version is a template, which services get as a string with its ' +
    'secrets filled in. Otherwise such a value is plain data.',
} as const;

class ConfigMetadataDto extends StampedDto {
  @ApiProperty({ example: '5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90' })
  readonly projectId: string;

  @ApiProperty(keyProperty)
  readonly key: string;

  @ApiProperty({ example: exampleSchemaId })
  readonly schemaId: string;

  @ApiProperty(schemaNameProperty)
  readonly schemaName: string | null;

  @ApiProperty({
    ...versionProperty,
    example: 1,
    description: 'The schema version that the content was validated against when it was last written.',
  })
  readonly schemaVersion: number;

  @ApiProperty({
    ...versionProperty,
    description: 'Incremented on every change. A recreated key continues its numbering.',
  })
  readonly version: number;

  @ApiProperty(nameProperty)
  readonly createdByName: string | null;

  @ApiProperty(nameProperty)
  readonly updatedByName: string | null;

  @ApiPropertyOptional(hasTemplatesProperty)
  readonly hasTemplates?: true;

  @SourceProperty()
  readonly source?: ConfigSourceDto;
}

export class ConfigDto extends ConfigMetadataDto {
  @AnyJson(configContentProperty)
  readonly content: JsonValue;

  @ApiPropertyOptional({ ...versionProperty, description: `${baseVersionDescription} Returned only by read requests.` })
  readonly baseVersion?: number;

  @ApiPropertyOptional({
    format: 'date-time',
    example: '2026-01-31T12:00:00.000Z',
    description: 'The expiry time, if the current value is a temporary change. Returned only by read requests.',
  })
  readonly until?: string;

  @ApiPropertyOptional({
    example: '3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2',
    description: 'The ID of the change request that made the temporary change.',
  })
  readonly untilBy?: string;

  @WarningsProperty()
  readonly warnings?: readonly Warning[];
}

export class ConfigItemDto extends ConfigMetadataDto {
  @AnyJson({ ...configContentProperty, required: false })
  readonly content?: JsonValue;

  @AnyJson({
    ...configContentProperty,
    required: false,
    description:
      'The content with the original values in place of temporary ones. Present only if the current `content` has ' +
      'temporary values, and the config itself is not temporary.',
  })
  readonly permanentContent?: JsonValue;

  @ApiPropertyOptional({
    type: Boolean,
    example: true,
    description:
      'With `include=content`, present if a temporary change created the config, so that its expiry deletes it. With ' +
      '`deleted=true`, present if the deletion is temporary.',
  })
  readonly isTemporary?: true;

  @ApiPropertyOptional({
    format: 'date-time',
    description: 'The time of the deletion. Present only with `deleted=true`.',
  })
  readonly deletedAt?: string;

  @ApiPropertyOptional({
    type: String,
    nullable: true,
    description: 'The ID of the user who deleted the config. Present only with `deleted=true`.',
  })
  readonly deletedBy?: string | null;

  @ApiPropertyOptional({
    ...nameProperty,
    description: 'The name of the user who deleted the config. Present only with `deleted=true`.',
  })
  readonly deletedByName?: string | null;
}

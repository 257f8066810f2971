import { ApiProperty, ApiPropertyOptional, OmitType, PickType } from '@nestjs/swagger';
import { IsOptional, ValidateIf } from 'class-validator';
import { RestorableDto, DeletedFlag } from '../../common/http/deleted-items';
import { IsName, nameSchema } from '../../common/http/validation/is-name';
import { SearchQuery } from '../../common/http/pagination/page';
import type { JsonValue } from '@config-guardian/values';
import { NoteProperty } from '../../common/http/note';
import { InputErrorDto } from '../../common/http/problem-docs';
import { IsNonEmptyStringUpTo, IsStringUpTo } from '../../common/http/validation/bounds';
import { AnyJson, AnyJsonInput } from './any-json';
import { type Draft, drafts } from './validation/validation.types';

export const exampleSchemaId = '7d0f0a6e-0f0b-4b53-8d5e-2f8f1f0b9c33';
export const exampleContent = { host: 'db.internal', port: 5432 };
const exampleSchema = {
  $schema: 'https://json-schema.org/draft/2020-12/schema',
  $id: 'https://schemas.example.com/database',
  type: 'object',
  properties: { host: { type: 'string' }, port: { type: 'integer', minimum: 1, maximum: 65535 } },
  required: ['host', 'port'],
};

export const schemaContent = {
  description:
    'A JSON Schema. `$schema` selects draft-04, -06, -07, 2019-09 or 2020-12 (the default). A `$ref` can point ' +
    "to the `$id` of another stored schema, either absolute or relative to this schema's `$id`. Remote schemas " +
    'are never fetched.',
  example: exampleSchema,
};
export const contentToValidate = { description: 'The JSON value to validate.', example: exampleContent };

const nameProperty = { ...nameSchema, example: 'database' };
const descriptionProperty = { type: String, nullable: true, maxLength: 2000, example: 'Database connection settings.' };

export const ownerProperty = {
  type: String,
  nullable: true,
  example: '5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90',
  description: 'The owning project, whose admins can also change the schema. If null, only system administrators can.',
};

export class CreateSchemaDto {
  @ApiProperty({ ...nameProperty, description: 'A unique name for the schema.' })
  @IsName()
  readonly name: string;

  @ApiPropertyOptional(descriptionProperty)
  @IsOptional()
  @IsStringUpTo(2000)
  readonly description?: string | null;

  @AnyJsonInput(schemaContent)
  readonly content: JsonValue;

  @ApiPropertyOptional({
    ...ownerProperty,
    // Null, so that the example request in /docs works unmodified.
    example: null,
    description:
      'The owning project, whose admins can also change the schema. You must be an admin of it. Optional for ' +
      'system administrators.',
  })
  @IsOptional()
  @IsNonEmptyStringUpTo(200)
  readonly projectId?: string | null;

  @NoteProperty()
  readonly note?: string | null;
}

export class ListSchemasQuery extends SearchQuery {
  @DeletedFlag('Lists only the deleted schemas that you can restore.')
  readonly deleted?: boolean;

  @ApiPropertyOptional({ description: 'Only return schemas owned by this project.' })
  @IsOptional()
  @IsStringUpTo(200)
  readonly projectId?: string;
}

export class RestoreSchemaDto {
  @ApiPropertyOptional({ ...nameProperty, description: 'A new name, in case the old one has been reused.' })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsName()
  readonly name?: string;
}

export class ContentDto {
  @AnyJsonInput(contentToValidate)
  readonly content: JsonValue;
}

export class SchemaReferenceDto {
  @ApiProperty({ example: exampleSchemaId })
  readonly schemaId: string;

  @ApiProperty({ type: 'integer', example: 3, description: 'The current version of the referenced schema.' })
  readonly version: number;
}

export class SchemaDto extends RestorableDto {
  @ApiProperty({ example: exampleSchemaId })
  readonly id: string;

  @ApiProperty({ example: nameProperty.example })
  readonly name: string;

  @ApiProperty(descriptionProperty)
  readonly description: string | null;

  @ApiProperty({
    type: String,
    nullable: true,
    description: 'The absolute `$id` that other schemas use to reference this one.',
    example: exampleSchema.$id,
  })
  readonly schemaUri: string | null;

  @ApiProperty({ enum: drafts, example: '2020-12' })
  readonly draft: Draft;

  @ApiProperty({ type: 'integer', minimum: 1, example: 1 })
  readonly version: number;

  @AnyJson(schemaContent)
  readonly content: JsonValue;

  @ApiProperty({ type: [SchemaReferenceDto], description: 'The stored schemas that this one references directly.' })
  readonly references: readonly SchemaReferenceDto[];

  @ApiProperty(ownerProperty)
  readonly projectId: string | null;
}

export class ContentErrorDto extends PickType(InputErrorDto, ['missing', 'types', 'pattern']) {
  @ApiProperty({
    description: 'A JSON Pointer (RFC 6901) to the invalid value, relative to the object that contains `content`.',
    example: '/content/port',
  })
  readonly pointer: string;

  @ApiProperty({ description: 'The schema keyword that failed.', example: 'maximum' })
  readonly keyword: string;

  @ApiProperty({ example: 'must be at most 65535, is 70000' })
  readonly message: string;
}

/** The response to a write: the schema and its warnings. */
export class WrittenSchemaDto extends SchemaDto {
  @ApiProperty({
    type: [ContentErrorDto],
    description:
      'Up to 20 parts of the schema that are accepted but have no effect: keywords that the draft does not ' +
      'define or ignores next to `$ref`, and formats that are not validated.',
  })
  readonly warnings: readonly ContentErrorDto[];
}

export class SchemaVersionDto {
  @ApiProperty({ example: exampleSchemaId })
  readonly schemaId: string;

  @ApiProperty({ type: 'integer', minimum: 1, example: 1 })
  readonly version: number;

  @AnyJson(schemaContent)
  readonly content: JsonValue;

  @ApiProperty({ format: 'date-time', example: '2026-01-31T12:00:00.000Z' })
  readonly createdAt: string;

  @ApiProperty({ type: String, nullable: true, example: '0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11' })
  readonly createdBy: string | null;

  @ApiProperty({
    type: String,
    nullable: true,
    example: null,
    description: 'The reason for the change, as given by its author.',
  })
  readonly note: string | null;
}

export class SchemaVersionItemDto extends OmitType(SchemaVersionDto, ['content']) {
  @AnyJson({ ...schemaContent, omittedBy: 'content' })
  readonly content?: JsonValue;
}

/** The result of validating a value against a schema. */
export class VerdictDto {
  @ApiProperty({ example: false })
  readonly valid: boolean;

  @ApiProperty({ type: [ContentErrorDto], description: 'Up to 100 validation errors. Empty if the content is valid.' })
  readonly errors: readonly ContentErrorDto[];

  @ApiPropertyOptional({ example: true, description: 'Present if there are more errors than are listed.' })
  readonly hasMoreErrors?: boolean;
}

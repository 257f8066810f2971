import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Transform } from 'class-transformer';
import { IsInt, IsOptional, Max, Min } from 'class-validator';
import { maxPreviewLength, valueKinds, type ValueSummary } from '@config-guardian/values';
import { IsFlag } from '../../common/http/validation/is-flag';
import { PageQuery } from '../../common/http/pagination/page';
import { keyProperty, versionProperty } from '../../content/configs/configs.dto';
import { IsStringUpTo } from '../../common/http/validation/bounds';
import { type ConfigSourceDto, SourceProperty } from '../../content/configs/copies/config-source.dto';

const exampleId = '5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90';
const defaultFields = 12;
const maxFields = 500;
const fieldsRange = { message: `fields must be an integer from 1 to ${maxFields}` };
const toInteger = ({ value }: { value: unknown }) => (/^\d{1,9}$/.test(String(value)) ? Number(value) : value);

export class ValuesQuery extends PageQuery {
  @ApiPropertyOptional({
    maxLength: 2000,
    description:
      'The columns to return and compare, as comma-separated IDs of the base project and its environments. ' +
      'Defaults to all in which you have a role.',
  })
  @IsOptional()
  @IsStringUpTo(2000)
  readonly environments?: string;

  @ApiPropertyOptional({ type: Boolean, default: false, description: 'Only return configs and fields that differ.' })
  @IsFlag()
  readonly differing?: boolean;

  @ApiPropertyOptional({
    maxLength: 200,
    description: 'Only return configs whose key or content contains this text in any environment. Case-insensitive.',
  })
  @IsOptional()
  @IsStringUpTo(200)
  readonly q?: string;

  @ApiPropertyOptional({ maxLength: 255, description: 'Only return keys that start with this prefix.' })
  @IsOptional()
  @IsStringUpTo(255)
  readonly prefix?: string;

  @ApiPropertyOptional({
    maxLength: 255,
    description: 'Only return this config. Takes precedence over `q` and `prefix`.',
  })
  @IsOptional()
  @IsStringUpTo(255)
  readonly key?: string;

  @ApiPropertyOptional({
    maxLength: 4000,
    description: 'Only return the first config of these folders, given as comma-separated prefixes.',
  })
  @IsOptional()
  @IsStringUpTo(4000)
  readonly collapsed?: string;

  @ApiPropertyOptional({
    type: 'integer',
    minimum: 0,
    description: 'Also collapse all folders with more configs than this.',
  })
  @IsOptional()
  @Transform(toInteger)
  @IsInt()
  readonly collapseAbove?: number;

  @ApiPropertyOptional({ maxLength: 4000, description: 'Comma-separated exceptions from `collapseAbove`.' })
  @IsOptional()
  @IsStringUpTo(4000)
  readonly expanded?: string;

  @ApiPropertyOptional({
    type: 'integer',
    minimum: 1,
    maximum: maxFields,
    default: defaultFields,
    description: 'The maximum number of fields per config.',
  })
  @IsOptional()
  @Transform(toInteger)
  @IsInt(fieldsRange)
  @Min(1, fieldsRange)
  @Max(maxFields, fieldsRange)
  readonly fields: number = defaultFields;
}

export class ValueColumnDto {
  @ApiProperty({ example: exampleId })
  readonly id: string;

  @ApiProperty({ type: String, nullable: true, example: 'production', description: 'Null for the base project.' })
  readonly environment: string | null;

  @ApiProperty({ example: true, description: 'Whether changes require approval.' })
  readonly isProtected: boolean;

  @ApiProperty({ example: true, description: 'Whether your role allows updating configs.' })
  readonly canEdit: boolean;
}

const markTypes = ['override', 'behind-base', 'temporary', 'change-request', 'rollout'] as const;

export class ValueMarkDto {
  @ApiProperty({
    enum: markTypes,
    example: 'temporary',
    description: '`override` and `behind-base` require a role in the base project.',
  })
  readonly type: (typeof markTypes)[number];

  @ApiPropertyOptional({ example: exampleId, description: 'The change request that causes the mark.' })
  readonly requestId?: string;

  @ApiPropertyOptional({ example: 'Weekend sale', description: 'The title of that change request.' })
  readonly title?: string;

  @ApiPropertyOptional({
    format: 'date-time',
    example: '2026-01-31T12:00:00.000Z',
    description: 'When the temporary value expires, or the scheduled change is published.',
  })
  readonly at?: string;
}

export class ValueCellDto {
  @ApiProperty({ ...versionProperty, nullable: true, description: 'Null if the config does not exist here.' })
  readonly version: number | null;

  @ApiProperty({ type: String, nullable: true, example: 'backend' })
  readonly schemaName: string | null;

  @ApiProperty({ type: [ValueMarkDto], description: 'Includes at most ten open change requests.' })
  readonly marks: readonly ValueMarkDto[];

  @SourceProperty()
  readonly source?: ConfigSourceDto;
}

export class DifferingLineDto {
  @ApiProperty({ type: 'integer', example: 12, description: 'The line number, starting at 1.' })
  readonly line: number;

  @ApiProperty({ example: 'listen 8080;', description: 'An excerpt of the line, quoted if only whitespace differs.' })
  readonly text: string;
}

export class FlagSummaryDto {
  @ApiProperty({ example: true })
  readonly enabled: boolean;

  @ApiProperty({ example: 'acme and 10% of users', description: 'Who gets the feature while the flag is enabled.' })
  readonly audience: string;
}

export class FieldValueDto implements ValueSummary {
  @ApiProperty({ enum: valueKinds, example: 'number', description: '`text` is a template or a multi-line string.' })
  readonly kind: ValueSummary['kind'];

  @ApiProperty({
    maxLength: maxPreviewLength,
    example: '20',
    description: 'The characters of a string or text, the name of a secret, and JSON for all other kinds.',
  })
  readonly preview: string;

  @ApiPropertyOptional({ example: false, description: 'True if `preview` is only the start of the value.' })
  readonly isTruncated?: boolean;

  @ApiPropertyOptional({ type: FlagSummaryDto, description: 'Set for a well-formed `$flag` object.' })
  readonly flag?: FlagSummaryDto;

  @ApiPropertyOptional({
    type: DifferingLineDto,
    description: 'For a long or multi-line text, the first line that differs from the most similar other column.',
  })
  readonly difference?: DifferingLineDto;

  @ApiProperty({ type: 'integer', example: 0, description: 'The position of the first column with an equal value.' })
  readonly variant: number;

  @ApiProperty({
    type: 'integer',
    isArray: true,
    example: [0],
    description: "The positions of the cell's `marks` that apply to this field.",
  })
  readonly marks: readonly number[];
}

export class ValueFieldDto {
  @ApiProperty({ example: '/pool/size', description: 'A JSON Pointer. Empty if the content is a single value.' })
  readonly pointer: string;

  @ApiProperty({ type: 'integer', example: 0, description: 'The position of the field in document order.' })
  readonly position: number;

  @ApiProperty({ example: true, description: 'Whether the value differs between the columns that have the config.' })
  readonly differs: boolean;

  @ApiProperty({ type: [FieldValueDto], description: 'One for each column.' })
  readonly values: readonly FieldValueDto[];
}

export class ValueFolderDto {
  @ApiProperty({ example: 'checkout.', description: 'The key up to the first dot after the requested `prefix`.' })
  readonly prefix: string;

  @ApiProperty({ type: 'integer', example: 8, description: 'The number of its configs that match `q`.' })
  readonly count: number;
}

export class ValueRowDto {
  @ApiProperty(keyProperty)
  readonly key: string;

  @ApiPropertyOptional({
    type: ValueFolderDto,
    description: 'Present if some, but not all, other matching configs share the folder.',
  })
  readonly folder?: ValueFolderDto;

  @ApiProperty({ example: true, description: 'Whether a value or the schema differs, or a column lacks the config.' })
  readonly differs: boolean;

  @ApiProperty({ example: false })
  readonly schemaDiffers: boolean;

  @ApiProperty({ type: [ValueCellDto], description: 'One for each column.' })
  readonly cells: readonly ValueCellDto[];

  @ApiProperty({
    type: [ValueFieldDto],
    description:
      'Fields that match `q` come first, then those that differ, then those with a temporary value or an open ' +
      'change request. An array is one field.',
  })
  readonly fields: readonly ValueFieldDto[];

  @ApiProperty({ type: 'integer', example: 7, description: 'The length that `fields` would have without limits.' })
  readonly fieldCount: number;

  @ApiProperty({ type: 'integer', example: 1, description: 'The number of fields that differ.' })
  readonly differingCount: number;

  @ApiPropertyOptional({
    example: false,
    description:
      'True if the contents together are too large to compare by field. `fields` is then empty, and `differs` and ' +
      'the marks compare JSON texts. Request fewer `environments`.',
  })
  readonly isTooLarge?: boolean;
}

export class ValuesRevisionDto {
  @ApiProperty({
    example: 'q1Zp0c3v9dUe7mXk',
    description: 'Changes whenever a config, mark or column that you can read changes.',
  })
  readonly revision: string;

  @ApiProperty({ type: [ValueColumnDto], description: 'The columns. By default, the base project comes first.' })
  readonly environments: readonly ValueColumnDto[];
}

export class ValueTableDto extends ValuesRevisionDto {
  @ApiProperty({ type: [ValueRowDto] })
  readonly items: readonly ValueRowDto[];

  @ApiProperty({ type: 'integer', example: 42, description: 'The number of configs that match `q` and `prefix`.' })
  readonly total: number;

  @ApiProperty({ example: true, description: 'False if marks may be missing because the database is unavailable.' })
  readonly hasAllMarks: boolean;

  @ApiProperty({
    type: String,
    nullable: true,
    description: 'Pass as `cursor` to get the next page. Null on the last page. Earlier pages can be short or empty.',
  })
  readonly nextCursor: string | null;
}

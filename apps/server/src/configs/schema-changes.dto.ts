import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsOptional, IsString, Length, MaxLength, ValidateIf } from 'class-validator';
import { IsName, nameSchema } from '../common/http/is-name';
import type { JsonValue } from '@config-guardian/values';
import { TakesNote } from '../common/http/note';
import { TakesAnyJson } from '../schemas/any-json';
import { TakesExpectedVersion } from '../schemas/expected-version';
import { ContentErrorDto, ownerProperty, schemaContent } from '../schemas/schemas.dto';

export class UpdateSchemaDto {
  @ApiPropertyOptional({ ...nameSchema, example: 'database', description: 'Left out, it stays.' })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsName()
  readonly name?: string;

  @ApiPropertyOptional({ type: String, nullable: true, maxLength: 2000, description: 'Left out, it stays.' })
  @IsOptional()
  @IsString()
  @MaxLength(2000)
  readonly description?: string | null;

  @TakesAnyJson(schemaContent)
  readonly content: JsonValue;

  @ApiPropertyOptional({
    ...ownerProperty,
    description:
      'The project whose administrators may change it too. Left out, it stays. Whoever changes this has to administer the old and the new one; null is for system administrators.',
  })
  @IsOptional()
  @IsString()
  @Length(1, 200)
  readonly projectId?: string | null;

  @TakesExpectedVersion()
  readonly expectedVersion?: number;

  @TakesNote()
  readonly note?: string | null;
}

export class SchemaContentDto {
  @TakesAnyJson(schemaContent)
  readonly content: JsonValue;
}

export class BrokenConfigDto {
  @ApiProperty({ example: '5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90' })
  readonly projectId: string;

  @ApiProperty({ example: 'database.primary' })
  readonly key: string;

  @ApiPropertyOptional({
    example: 'checkout',
    description: 'Only if its project was deleted and can still be brought back: the name that it had.',
  })
  readonly deletedProject?: string;

  @ApiProperty({ type: [ContentErrorDto] })
  readonly errors: readonly ContentErrorDto[];
}

export class ImpactDto {
  @ApiProperty({ type: [BrokenConfigDto], description: 'Configs that would no longer be valid; the first 100.' })
  readonly breaks: readonly BrokenConfigDto[];

  @ApiPropertyOptional({ example: true, description: 'Set if more configs would break than are listed.' })
  readonly hasMoreBreaks?: boolean;

  @ApiProperty({
    type: 'integer',
    example: 12,
    description: 'How many configs were checked: those of this schema and of all that refer to it, transitively.',
  })
  readonly checked: number;

  @ApiProperty({
    type: 'integer',
    example: 0,
    description:
      'How many more configs might no longer be valid. They are in projects that you do not see, or have secrets of projects that you do not administer, so nothing else is told of them, and their values are not checked. While there are any, only a system administrator can make this change. 0 for a change that accepts all that was accepted before.',
  })
  readonly hidden: number;

  @ApiProperty({ type: [ContentErrorDto], description: 'As in the answer to the change itself.' })
  readonly warnings: readonly ContentErrorDto[];
}

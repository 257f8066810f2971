import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { ArrayMaxSize, ArrayNotEmpty, IsArray, IsString, Length, MaxLength, ValidateIf } from 'class-validator';

const maxTextLength = 1_000;
const maxProjects = 1_000;

export class ReplaceDto {
  @ApiProperty({
    example: 'old-host.example.com',
    description: 'The text to find. Matching is literal and case-sensitive.',
  })
  @IsString()
  @Length(1, maxTextLength)
  readonly find: string;

  @ApiProperty({ example: 'new-host.example.com', description: 'The replacement text. May be empty.' })
  @IsString()
  @MaxLength(maxTextLength)
  readonly replace: string;

  @ApiPropertyOptional({
    type: [String],
    minItems: 1,
    maxItems: maxProjects,
    description: 'The IDs of the projects and environments to search. Defaults to all where you have a role.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsArray()
  @ArrayNotEmpty({ message: 'must not be empty; omit it to search all projects' })
  @ArrayMaxSize(maxProjects)
  @IsString({ each: true })
  readonly projectIds?: readonly string[];
}

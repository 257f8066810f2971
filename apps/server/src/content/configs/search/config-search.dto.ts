import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { ConfigItemDto } from '../configs.dto';

export class FoundValueDto {
  @ApiProperty({ example: '/database/host', description: 'A JSON Pointer into the content.' })
  readonly pointer: string;

  @ApiProperty({
    example: 'db.internal',
    description: 'The value as a string. A long value is truncated to the part that matches.',
  })
  readonly text: string;
}

export class FoundConfigDto extends ConfigItemDto {
  @ApiPropertyOptional({
    type: [FoundValueDto],
    description:
      "With `match=words`, up to three values that contain the search words not found in the key or the project's names.",
  })
  readonly matches?: readonly FoundValueDto[];

  @ApiPropertyOptional({
    type: 'integer',
    example: 2,
    description: 'The number of further values that match like those in `matches`. Absent if there are none.',
  })
  readonly moreMatches?: number;
}

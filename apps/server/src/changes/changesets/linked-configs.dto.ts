import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { keyProperty } from '../../content/configs/configs.dto';
import { ConfigSourceDto } from '../../content/configs/copies/config-source.dto';

export class LinkedConfigDto {
  @ApiProperty({ example: '7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22', description: 'The project that has the copy.' })
  readonly projectId: string;

  @ApiProperty(keyProperty)
  readonly key: string;

  @ApiProperty({ type: ConfigSourceDto })
  readonly source: ConfigSourceDto;

  @ApiProperty({
    example: 'Skipped kafka: checkout/production links it from platform/production, and only changes there reach it.',
    description: 'The explanation to show.',
  })
  readonly message: string;
}

export const LinkedConfigsProperty = (): PropertyDecorator =>
  ApiPropertyOptional({
    type: [LinkedConfigDto],
    description:
      'The linked configs that are left out, because only their source writes them. Absent if there are none.',
  });

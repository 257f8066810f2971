import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsOptional, IsString, Matches } from 'class-validator';
import { ReadQuery } from '../../../common/http/read-query';

export class SpringQuery extends ReadQuery {
  @ApiPropertyOptional({
    type: String,
    description: 'If present, with any value, a path of three segments ends in the name of a text config, not a label.',
  })
  @IsOptional()
  @IsString()
  readonly useDefaultLabel?: string;

  @ApiPropertyOptional({ enum: ['true', 'false'], description: 'If false, a text config is returned as it is stored.' })
  @IsOptional()
  @Matches(/^(?:true|on|yes|1|false|off|no|0)$/i, { message: 'resolvePlaceholders must be true or false' })
  readonly resolvePlaceholders?: string;
}

class SpringPropertySourceDto {
  @ApiProperty({ description: 'The config key.', example: 'orders-docker' })
  readonly name: string;

  @ApiProperty({
    type: 'object',
    additionalProperties: true,
    description: 'The values by their flat names. Placeholders are not resolved.',
    example: { 'server.port': 8080, 'hosts[0]': 'db' },
  })
  readonly source: object;
}

export class SpringEnvironmentDto {
  @ApiProperty({ example: 'orders' })
  readonly name: string;

  @ApiProperty({ type: [String], description: 'One entry with the requested profiles.', example: ['docker,mysql'] })
  readonly profiles: readonly string[];

  @ApiProperty({ type: String, nullable: true, example: 'main' })
  readonly label: string | null;

  @ApiProperty({ description: 'An opaque ID that changes when one of the sources changes.' })
  readonly version: string;

  @ApiProperty({ description: 'Always empty.' })
  readonly state: string;

  @ApiProperty({ type: [SpringPropertySourceDto], description: 'The first source that has a property wins.' })
  readonly propertySources: readonly SpringPropertySourceDto[];
}

import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';

export class ProjectLabelDto {
  @ApiProperty({ example: '9b2f6c1d-3e4a-4b7c-8d5e-2f1a0c9e7b64' })
  readonly projectId: string;

  @ApiProperty({
    type: String,
    nullable: true,
    example: 'platform',
    description: 'The name of the project or, for an environment, of its base project. Null if it was deleted.',
  })
  readonly projectName: string | null;

  @ApiProperty({
    type: String,
    nullable: true,
    example: 'production',
    description: 'The name of the environment. Null for a base project, or if it was deleted.',
  })
  readonly environment: string | null;
}

export class ConfigSourceDto extends ProjectLabelDto {
  @ApiProperty({ type: 'integer', minimum: 1, example: 7, description: "The version in the owner's project." })
  readonly version: number;
}

export const SourceProperty = (): PropertyDecorator =>
  ApiPropertyOptional({
    type: ConfigSourceDto,
    description: 'Present for a read-only copy of a shared config. Names the project that owns the config.',
  });

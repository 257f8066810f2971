import { ApiProperty, ApiPropertyOptional, PickType } from '@nestjs/swagger';
import { ValidateIf } from 'class-validator';
import { IsNonEmptyStringUpTo } from '../../common/http/validation/bounds';
import { IsName, nameSchema } from '../../common/http/validation/is-name';
import { CreateProjectDto } from '../../access/projects/projects.dto';

export class CreateEnvironmentDto extends PickType(CreateProjectDto, ['description']) {
  @ApiProperty({
    ...nameSchema,
    example: 'production',
    description:
      'Must be unique within the project, must not be `base`, and must not contain `/`. ' +
      'Leading and trailing whitespace is trimmed.',
  })
  @IsName()
  readonly name: string;

  @ApiPropertyOptional({
    example: '5d0c7a52-1f7e-4b43-8f0e-9d6f1c2b3a41',
    description:
      'The ID of another environment of the project, in which you have a role. Its roles, protection, ' +
      'safeguards and `editorsCreateConfigs` are copied atomically. Prometheus checks and the roles of the base ' +
      'project are not. If it has no protection or no safeguards, they are inherited as without `like`.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsNonEmptyStringUpTo(200)
  readonly like?: string;
}

import { ApiProperty, PickType } from '@nestjs/swagger';
import { IsName, nameSchema } from '../../common/http/validation/is-name';
import { CreateProjectDto } from '../../access/projects/projects.dto';

export class CreateEnvironmentDto extends PickType(CreateProjectDto, ['description']) {
  @ApiProperty({
    ...nameSchema,
    example: 'production',
    description: 'Must be unique within the project. Leading and trailing whitespace is trimmed.',
  })
  @IsName()
  readonly name: string;
}

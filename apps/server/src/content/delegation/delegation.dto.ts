import { anyJsonSchemaId } from '@config-guardian/values';
import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsBoolean, ValidateIf } from 'class-validator';

const adminsCopyProject = {
  example: false,
  description:
    "Whether the project's admins can create projects like it. Only a logged-in system administrator can change " +
    'this. It is never copied, and always false in an environment.',
};
const editorsCreateConfigs = {
  example: true,
  description:
    'Whether editors can create configs, and request and approve creations. They can use the schemas of the base ' +
    `project and those without an owner, such as the built-in \`any-json\` with the ID \`${anyJsonSchemaId}\`.`,
};

export class DelegationDto {
  @ApiProperty(adminsCopyProject)
  readonly adminsCopyProject: boolean;

  @ApiProperty(editorsCreateConfigs)
  readonly editorsCreateConfigs: boolean;
}

export class SetDelegationDto {
  @ApiPropertyOptional(adminsCopyProject)
  @ValidateIf((_dto, value) => value !== undefined)
  @IsBoolean()
  readonly adminsCopyProject?: boolean;

  @ApiPropertyOptional(editorsCreateConfigs)
  @ValidateIf((_dto, value) => value !== undefined)
  @IsBoolean()
  readonly editorsCreateConfigs?: boolean;
}

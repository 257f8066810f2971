import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsBoolean, IsOptional } from 'class-validator';
import { StampedDto } from '../../common/http/stamped.dto';
import { IsNonEmptyStringUpTo } from '../../common/http/validation/bounds';
import { exampleTeamId } from '../roles/named-team.dto';
import type { RoleName } from '../roles/role.entity';
import { roleNames } from '../roles/role.rules';
import { ChangeRoleDto } from '../roles/roles.dto';

const teamIdProperty = { example: exampleTeamId, description: 'To find it, use `GET /v1/teams?name=NAME`.' };

export class TeamQuery {
  @ApiProperty(teamIdProperty)
  @IsNonEmptyStringUpTo(200)
  readonly teamId: string;
}

export class GrantTeamRoleDto extends ChangeRoleDto {
  @ApiProperty(teamIdProperty)
  @IsNonEmptyStringUpTo(200)
  readonly teamId: string;

  @ApiPropertyOptional({
    example: true,
    description:
      'Sets the role in the project and all of its environments atomically, replacing any roles that the team has ' +
      'there. Requires the `admin` role in each.',
  })
  @IsOptional()
  @IsBoolean({ message: 'must be true or false' })
  readonly allEnvironments?: boolean;
}

export class TeamRoleDto extends StampedDto {
  @ApiProperty({ example: '7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22' })
  readonly projectId: string;

  @ApiProperty({ example: exampleTeamId })
  readonly teamId: string;

  @ApiProperty({ example: 'payments' })
  readonly teamName: string;

  @ApiProperty({ enum: roleNames, enumName: 'RoleName', example: 'editor' })
  readonly role: RoleName;
}

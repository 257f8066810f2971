import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsIn, ValidateIf } from 'class-validator';
import { StampedDto } from '../../common/http/stamped.dto';
import { IsStringUpTo } from '../../common/http/validation/bounds';
import { exampleTeamId } from './named-team.dto';
import type { RoleName } from './role.entity';
import { roleNames } from './role.rules';

const mustBeRole = { message: `role must be one of ${roleNames.join(', ')}` };
const userId = '0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11';

export class ChangeRoleDto {
  @ApiProperty({ enum: roleNames, enumName: 'RoleName', example: 'editor' })
  @IsIn(roleNames, mustBeRole)
  readonly role: RoleName;
}

export class GrantRoleDto extends ChangeRoleDto {
  @ApiPropertyOptional({ example: userId, description: "The user's ID. Provide either this or `email`." })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsStringUpTo(200)
  readonly userId?: string;

  @ApiPropertyOptional({
    format: 'email',
    maxLength: 254,
    example: 'ada@example.com',
    description: "The user's email address. Provide either this or `userId`.",
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsStringUpTo(254)
  readonly email?: string;
}

/** A role granted through an SSO group. */
export class RoleOfGroupDto {
  @ApiProperty({ example: 'shop-developers' })
  readonly group: string;

  @ApiProperty({ enum: roleNames, enumName: 'RoleName', example: 'admin' })
  readonly role: RoleName;
}

/** A role granted through a team. */
export class RoleOfTeamDto {
  @ApiProperty({ example: exampleTeamId })
  readonly teamId: string;

  @ApiProperty({ example: 'payments' })
  readonly teamName: string;

  @ApiProperty({ enum: roleNames, enumName: 'RoleName', example: 'admin' })
  readonly role: RoleName;
}

export class RoleDto extends StampedDto {
  @ApiProperty({ example: '7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22' })
  readonly projectId: string;

  @ApiProperty({ example: userId })
  readonly userId: string;

  @ApiProperty({ format: 'email', example: 'ada@example.com' })
  readonly email: string;

  @ApiProperty({ enum: roleNames, enumName: 'RoleName', example: 'editor' })
  readonly role: RoleName;

  @ApiPropertyOptional({
    type: RoleOfGroupDto,
    description: 'A higher role that the user has through an SSO group, if any. Returned only in lists.',
  })
  readonly higher?: RoleOfGroupDto;

  @ApiPropertyOptional({
    type: RoleOfTeamDto,
    description: "Replaces `higher` if the user's highest role comes from a team. Returned only in lists.",
  })
  readonly higherTeam?: RoleOfTeamDto;
}

import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Allow, IsIn, IsInt, Max, Min, ValidateIf, IsBoolean, IsArray, ArrayMaxSize } from 'class-validator';
import type { EmergencyRole } from '../../../access/projects/protection.entity';
import { emergencyRoles } from '../../../access/projects/protection.rules';
import { NamedTeamDto } from '../../../access/roles/named-team.dto';
import { WriteSettingsDto } from '../input/write-settings';

export class ProtectionDto {
  @ApiProperty({
    type: 'integer',
    minimum: 0,
    maximum: 5,
    example: 1,
    description:
      'The number of approvals that a change needs from users other than its authors. 0 if the project is not protected.',
  })
  readonly approvals: number;

  @ApiProperty({
    type: 'integer',
    example: 24,
    description: "The number of hours during which a config's last change can be undone without approval.",
  })
  readonly undoHours: number;

  @ApiProperty({
    enum: emergencyRoles,
    example: 'admin',
    description: 'The minimum role that can make emergency changes without approval.',
  })
  readonly emergency: EmergencyRole;

  @ApiPropertyOptional({
    example: true,
    description: 'Present if approvals and required stages also apply to secrets.',
  })
  readonly secrets?: boolean;

  @ApiPropertyOptional({
    type: [String],
    example: ['group:sre'],
    description:
      'Present if only these users (`user:ID`), teams (`team:ID`) and SSO groups (`group:NAME`) can review changes.',
  })
  readonly approvers?: readonly string[];

  @ApiPropertyOptional({ type: [NamedTeamDto], description: 'The names of the teams in `approvers`, if it has any.' })
  readonly approverTeams?: readonly NamedTeamDto[];
}

const maxApprovers = 50;
const approvalsError = { message: 'must be an integer from 1 to 5' };
const undoHoursError = { message: 'must be an integer number of hours from 0 to 720' };

export class SetProtectionDto extends WriteSettingsDto {
  @ApiProperty({ type: 'integer', minimum: 1, maximum: 5, example: 1 })
  @IsInt(approvalsError)
  @Min(1, approvalsError)
  @Max(5, approvalsError)
  readonly approvals: number;

  @ApiPropertyOptional({
    type: 'integer',
    minimum: 0,
    maximum: 720,
    example: 24,
    description: 'If omitted, it keeps its value, or is 24 for a new protection.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsInt(undoHoursError)
  @Min(0, undoHoursError)
  @Max(720, undoHoursError)
  readonly undoHours?: number;

  @ApiPropertyOptional({
    enum: emergencyRoles,
    example: 'admin',
    description: 'If omitted, it keeps its value, or is `admin` for a new protection.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsIn(emergencyRoles)
  readonly emergency?: EmergencyRole;

  @ApiPropertyOptional({
    description:
      'Whether approvals and required stages also apply to secrets. If omitted, a new protection covers them, and ' +
      'an existing one keeps its setting.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsBoolean({ message: 'must be true or false' })
  readonly secrets?: boolean;

  @ApiPropertyOptional({
    type: [String],
    maxItems: maxApprovers,
    example: ['group:sre'],
    description:
      'The only users, teams and SSO groups that can review changes: email addresses, `user:ID`, `team:ID`, ' +
      '`team:NAME` or `group:NAME`. An empty list lets everyone with the role review. Unchanged if omitted.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsArray()
  @ArrayMaxSize(maxApprovers)
  readonly approvers?: readonly unknown[];

  @ApiPropertyOptional({ type: [NamedTeamDto], description: 'Ignored, so that you can send back what you read.' })
  @Allow()
  readonly approverTeams?: unknown;
}

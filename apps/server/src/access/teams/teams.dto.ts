import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsOptional, Matches } from 'class-validator';
import { SearchQuery } from '../../common/http/pagination/page';
import { StampedDto } from '../../common/http/stamped.dto';
import { IsStringUpTo } from '../../common/http/validation/bounds';
import { IsName, nameSchema } from '../../common/http/validation/is-name';
import { ProjectRoleDto } from '../projects/projects.dto';
import { exampleTeamId } from '../roles/named-team.dto';

export class CreateTeamDto {
  @ApiProperty({
    ...nameSchema,
    example: 'payments',
    description: 'Must be unique among teams. Leading and trailing whitespace is trimmed.',
  })
  @IsName()
  @Matches(/^\P{Cc}*$/u, { message: 'must not contain control characters' })
  readonly name: string;
}

export class ListTeamsQuery extends SearchQuery {
  @ApiPropertyOptional({ description: 'Return only the team with exactly this name.' })
  @IsOptional()
  @IsStringUpTo(200)
  readonly name?: string;
}

export class TeamDto extends StampedDto {
  @ApiProperty({ example: exampleTeamId })
  readonly id: string;

  @ApiProperty({ example: 'payments' })
  readonly name: string;

  @ApiProperty({ type: 'integer', example: 6 })
  readonly memberCount: number;
}

export class TeamWithRolesDto extends TeamDto {
  @ApiProperty({ type: [ProjectRoleDto], description: "The team's roles in the projects that you can see." })
  readonly roles: readonly ProjectRoleDto[];
}

export class TeamMemberDto {
  @ApiProperty({ example: '0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11' })
  readonly userId: string;

  @ApiProperty({ format: 'email', example: 'ada@example.com' })
  readonly email: string;
}

export class TeamDetailDto extends TeamWithRolesDto {
  @ApiProperty({ type: [TeamMemberDto], description: 'Sorted by email address.' })
  readonly members: readonly TeamMemberDto[];
}

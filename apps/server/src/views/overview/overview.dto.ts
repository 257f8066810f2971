import { ApiProperty, ApiPropertyOptional, PickType } from '@nestjs/swagger';
import { PageOf } from '../../common/http/api-docs';
import { IsFlag } from '../../common/http/validation/is-flag';
import { ConnectionsDto } from '../../delivery/instances/instances.dto';
import { ProjectDto, SearchProjectsQuery } from '../../access/projects/projects.dto';
import { NamedTeamDto } from '../../access/roles/named-team.dto';
import type { Section } from './project-placement';
import { sections } from './project-placement';

export class OverviewQuery extends SearchProjectsQuery {
  @ApiPropertyOptional({
    type: Boolean,
    default: false,
    description: 'Returns `section` and `team`, and sorts by them and then by name, instead of by `sort`.',
  })
  @IsFlag()
  readonly grouped?: boolean;
}

export class ProjectStatusDto extends PickType(ProjectDto, ['id', 'environment']) {
  @ApiProperty({ example: true, description: 'Whether changes require approval.' })
  readonly isProtected: boolean;

  @ApiProperty({ example: false, description: 'Whether updates must be rolled out in stages.' })
  readonly requiresRollouts: boolean;

  @ApiProperty({ type: ConnectionsDto })
  readonly connections: ConnectionsDto;
}

export class ProjectOverviewDto extends PickType(ProjectDto, ['id', 'name', 'parentName', 'description']) {
  @ApiProperty({
    type: [ProjectStatusDto],
    description: 'The project itself, followed by its environments that you can read.',
  })
  readonly environments: readonly ProjectStatusDto[];

  @ApiPropertyOptional({
    enum: sections,
    example: 'team',
    description:
      'With `grouped`, the first that applies: an app is failing in one of `environments`, a team of yours has a ' +
      'role in the project, you have another role, or you see it only as a system administrator.',
  })
  readonly section?: Section;

  @ApiPropertyOptional({
    type: NamedTeamDto,
    description:
      'With `grouped`: the team with the highest role in the project, among your teams if one has a role. Absent ' +
      'for API tokens, which cannot read teams.',
  })
  readonly team?: NamedTeamDto;
}

export class OverviewDto extends PageOf(ProjectOverviewDto) {
  @ApiProperty({
    type: [String],
    example: [],
    description: 'Nodes that did not respond. Their connections are missing.',
  })
  readonly unreachableNodes: readonly string[];
}

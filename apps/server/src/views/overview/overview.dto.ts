import { ApiProperty, ApiPropertyOptional, PickType } from '@nestjs/swagger';
import { PageOf } from '../../common/http/api-docs';
import { IsFlag } from '../../common/http/validation/is-flag';
import { ConnectionsDto } from '../../safety/instances/instances.dto';
import { ProjectDto, SearchProjectsQuery } from '../../access/projects/projects.dto';
import { NamedTeamDto } from '../../access/roles/named-team.dto';
import { ProjectLabelDto } from '../../content/configs/copies/config-source.dto';
import { ShareMetadataDto } from '../../content/shares/shares.dto';
import { type Section, sections } from './project-placement';

export const maxWaitingLinks = 200;

export class OverviewQuery extends SearchProjectsQuery {
  @ApiPropertyOptional({
    type: Boolean,
    default: false,
    description: 'Returns `section` and `team`, and sorts by them and then by name, instead of by `sort`.',
  })
  @IsFlag()
  readonly grouped?: boolean;

  @ApiPropertyOptional({ type: Boolean, default: false, description: 'Returns `waitingLinks`.' })
  @IsFlag()
  readonly waitingLinks?: boolean;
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

  @ApiPropertyOptional({
    example: false,
    description: 'Whether it has no configs, and either its admins may copy it or its name ends in `template`.',
  })
  readonly isTemplate?: boolean;
}

export class WaitingLinkDto extends PickType(ShareMetadataDto, ['key', 'createdBy', 'createdByName']) {
  @ApiProperty({ type: ProjectLabelDto, description: 'The project or environment that owns the config.' })
  readonly source: ProjectLabelDto;

  @ApiProperty({ type: ProjectLabelDto, description: 'The project or environment that may link it.' })
  readonly consumer: ProjectLabelDto;
}

export class OverviewDto extends PageOf(ProjectOverviewDto) {
  @ApiProperty({
    type: [String],
    example: [],
    description: 'Nodes that did not respond. Their connections are missing.',
  })
  readonly unreachableNodes: readonly string[];

  @ApiPropertyOptional({
    type: [WaitingLinkDto],
    description:
      `With \`waitingLinks\`: up to ${maxWaitingLinks} shared configs that wait for you to link them, in all your ` +
      'projects. A config that was unlinked is omitted until it is shared again.',
  })
  readonly waitingLinks?: readonly WaitingLinkDto[];
}

import { ApiProperty, PickType } from '@nestjs/swagger';
import { PageOf } from '../../common/http/api-docs';
import { ConnectionsDto } from '../../delivery/instances/instances.dto';
import { ProjectDto } from '../../access/projects/projects.dto';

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
}

export class OverviewDto extends PageOf(ProjectOverviewDto) {
  @ApiProperty({
    type: [String],
    example: [],
    description: 'Nodes that did not respond. Their connections are missing.',
  })
  readonly unreachableNodes: readonly string[];
}

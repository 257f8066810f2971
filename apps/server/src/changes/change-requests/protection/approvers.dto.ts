import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { ArrayMaxSize, ArrayMinSize, IsArray, IsBoolean, IsIn, IsOptional } from 'class-validator';
import type { ItemOperation } from '../../changesets/change-input';
import { NamedTeamDto } from '../../../access/roles/named-team.dto';
import type { RoleName } from '../../../access/roles/role.entity';
import { IsStringUpTo } from '../../../common/http/validation/bounds';
import { exampleSchemaId } from '../../../content/schemas/schemas.dto';
import { PersonDto } from '../input/change-request.dto';

const projectIdExample = { example: '5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90' };
const operations: ItemOperation[] = ['create', 'update', 'patch', 'rollback', 'delete'];
const maxChanges = 200;
export const maxListedApprovers = 50;

export class PlannedChangeDto {
  @ApiProperty(projectIdExample)
  @IsStringUpTo(200)
  readonly projectId: string;

  @ApiProperty({ enum: operations, example: 'update' })
  @IsIn(operations)
  readonly operation: ItemOperation;

  @ApiPropertyOptional({ example: false, description: 'Whether it switches a config to another schema.' })
  @IsOptional()
  @IsBoolean()
  readonly changesSchema?: boolean;

  @ApiPropertyOptional({
    example: exampleSchemaId,
    description: 'The schema of a new config, which decides whether editors can approve its creation.',
  })
  @IsOptional()
  @IsStringUpTo(200)
  readonly schemaId?: string;
}

export class PreviewApproversDto {
  @ApiProperty({
    type: [PlannedChangeDto],
    minItems: 1,
    maxItems: maxChanges,
    description: 'The kinds of changes that the change request would contain.',
  })
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(maxChanges)
  readonly changes: readonly unknown[];
}

export class ProjectApproversDto {
  @ApiProperty(projectIdExample)
  readonly projectId: string;

  @ApiProperty({ enum: ['editor', 'admin'], example: 'editor', description: 'The role that an approver needs.' })
  readonly role: RoleName;

  @ApiProperty({ type: 'integer', example: 1, description: 'The number of approvals that the project still lacks.' })
  readonly missing: number;

  @ApiProperty({
    type: [PersonDto],
    description: `Up to ${maxListedApprovers} members who can give one of these approvals, sorted by name.`,
  })
  readonly members: readonly PersonDto[];

  @ApiProperty({ type: 'integer', example: 1, description: 'The number of such members, including those not listed.' })
  readonly memberCount: number;

  @ApiProperty({
    type: 'integer',
    example: 1,
    description: 'The number of system administrators who can approve without being members. They are not named.',
  })
  readonly administratorCount: number;

  @ApiProperty({ example: true, description: 'False if too few users can approve.' })
  readonly isSufficient: boolean;

  @ApiPropertyOptional({ example: true, description: 'Present if only the `approvers` of the protection can approve.' })
  readonly hasApproverList?: boolean;

  @ApiProperty({
    type: 'integer',
    example: 0,
    description: 'Projects with the same number differ only in `projectId`: they wait for the same users.',
  })
  readonly group: number;

  @ApiPropertyOptional({ type: [NamedTeamDto], description: 'The teams through which members can approve, if any.' })
  readonly teams?: readonly NamedTeamDto[];
}

export class ApproversDto {
  @ApiProperty({
    type: [ProjectApproversDto],
    description: 'The projects that lack approvals and that you can access.',
  })
  readonly projects: readonly ProjectApproversDto[];
}

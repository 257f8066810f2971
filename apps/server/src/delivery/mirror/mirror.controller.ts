import { Controller, Get, HttpCode, Post } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiProperty, ApiTags } from '@nestjs/swagger';
import { Reads } from '../../common/http/api-docs';
import { Requires } from '../../storage/consensus/access.decorators';
import { systemAdmin } from '../../access/users/users.permissions';
import { Mirror } from './mirror';

export class MirrorDto {
  @ApiProperty({ description: 'Whether REDIS_MIRROR is set on the responding node.' })
  readonly isOn: boolean;

  @ApiProperty({
    description: 'Whether the responding node is the leader. Only the leader writes the mirror and knows its progress.',
  })
  readonly isWriting: boolean;

  @ApiProperty({ type: 'integer', nullable: true, description: 'The log index up to which all changes are in Redis.' })
  readonly index: number | null;

  @ApiProperty({ type: 'integer', description: 'The number of configs whose latest change is not in Redis yet.' })
  readonly pendingChanges: number;

  @ApiProperty({ type: 'integer', description: 'Milliseconds since the mirror was last up to date.' })
  readonly behindMs: number;

  @ApiProperty({ type: 'integer', description: 'The number of changes that this node has written since it started.' })
  readonly writtenChanges: number;

  @ApiProperty({
    type: 'integer',
    description: 'The number of rebuilds that this node has performed since it started.',
  })
  readonly rebuilds: number;

  @ApiProperty({
    type: String,
    nullable: true,
    description:
      'The ID of another cluster whose mirror is in this Redis. Nothing is written until a rebuild replaces that mirror.',
  })
  readonly foreignClusterId: string | null;
}

@ApiTags('Cluster')
@ApiBearerAuth()
@Controller('v1/cluster/mirror')
export class MirrorController {
  constructor(private readonly mirror: Mirror) {}

  @Get()
  @Requires(systemAdmin)
  @ApiOperation({
    operationId: 'getMirror',
    summary: 'Get the Redis mirror status',
    description: 'Returns the status of the Redis mirror as seen by the responding node. System administrators only.',
  })
  @Reads(MirrorDto, { problems: ['forbidden'] })
  get(): MirrorDto {
    return this.mirror.status;
  }

  @Post('rebuild')
  @HttpCode(200)
  @Requires(systemAdmin)
  @ApiOperation({
    operationId: 'rebuildMirror',
    summary: 'Rebuild the Redis mirror',
    description:
      'Rewrites all configs to Redis in the background, on the responding node. All values stay available during ' +
      'the rebuild. System administrators only.',
  })
  @Reads(MirrorDto, { problems: ['forbidden', 'mirror-off'] })
  rebuild(): MirrorDto {
    this.mirror.rebuild();
    return this.mirror.status;
  }
}

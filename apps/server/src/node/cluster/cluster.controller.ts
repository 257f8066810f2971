import { Body, Controller, Delete, Get, Param, Post, Req } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import type { Request } from 'express';
import { Reads, Writes } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import { OptionalBody, ApiOptionalBody } from '../../common/http/validation/optional-body';
import { parseReadConsistency } from '../../common/http/read-query';
import type { RequestContext } from '../../common/http/request-context';
import { LongRunning } from '../../common/http/response.interceptor';
import { Executes, Requires } from '../../storage/consensus/access.decorators';
import { anyUser } from '../../access/users/users.permissions';
import { ClusterChanges } from './cluster-changes';
import { AddMemberDto, ClusterDto, TransferLeadershipDto } from './cluster.dto';
import { ClusterView } from './cluster-view';
import { addMember } from './commands/add-member.command';
import { demoteMember } from './commands/demote-member.command';
import { promoteMember } from './commands/promote-member.command';
import { removeMember } from './commands/remove-member.command';
import { transferLeadership } from './commands/transfer-leadership.command';

const returnsCluster = 'Returns the cluster once the change has taken effect.';

@ApiTags('Cluster')
@ApiBearerAuth()
@Controller('v1/cluster')
export class ClusterController {
  constructor(
    private readonly view: ClusterView,
    private readonly changes: ClusterChanges,
  ) {}

  @Get()
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'getCluster',
    summary: 'Get the cluster and its members',
    description:
      "Returns the responding node's view of the cluster. Replication progress is fetched from the leader, " +
      'unless the read is local.',
  })
  @Reads(ClusterDto, { problems: ['forbidden'] })
  get(@Req() request: Request) {
    return this.view.read(parseReadConsistency(request));
  }

  @Post('members')
  @Executes(addMember)
  @ApiOperation({
    operationId: 'addMember',
    summary: 'Add a node',
    description:
      'The node must be running with CLUSTER_JOIN and an empty data directory. It joins as a learner and becomes a ' +
      'voter once it has caught up, unless it was started with CLUSTER_ROLE=learner. No voter is added while ' +
      `another is unreachable. Requires a system administrator. ${returnsCluster}`,
  })
  @Writes(ClusterDto, {
    problems: [
      'node-not-joinable',
      'node-id-used',
      'quorum-at-risk',
      'membership-change-pending',
      'replicas-come-and-go',
    ],
  })
  add(@Body() dto: AddMemberDto, @Ctx() context: RequestContext) {
    return this.changes.add(dto, context);
  }

  @Delete('members/:nodeId')
  @Executes(removeMember)
  @LongRunning()
  @ApiOperation({
    operationId: 'removeMember',
    summary: 'Remove a node',
    description: `A running node first fails \`/ready\` for \`REMOVAL_DRAIN_TIME\`, which this request waits for. It then stops serving, and its ID can never be reused. Requires a system administrator. ${returnsCluster}`,
  })
  @Writes(ClusterDto, {
    problems: ['member-not-found', 'last-voter', 'quorum-at-risk', 'membership-change-pending', 'replicas-come-and-go'],
  })
  remove(@Param('nodeId') nodeId: string, @Ctx() context: RequestContext) {
    return this.changes.remove(nodeId, context);
  }

  @Post('members/:nodeId/promote')
  @Executes(promoteMember)
  @ApiOperation({
    operationId: 'promoteMember',
    summary: 'Promote a learner to voter',
    description: `The learner becomes a voter as soon as it has caught up. No voter is added while another is unreachable. Requires a system administrator. ${returnsCluster}`,
  })
  @Writes(ClusterDto, {
    problems: ['member-not-found', 'quorum-at-risk', 'membership-change-pending', 'replicas-come-and-go'],
  })
  promote(@Param('nodeId') nodeId: string, @Ctx() context: RequestContext) {
    return this.changes.promote(nodeId, context);
  }

  @Post('members/:nodeId/demote')
  @Executes(demoteMember)
  @ApiOperation({
    operationId: 'demoteMember',
    summary: 'Demote a voter to learner',
    description: `The node keeps replicating the log but no longer votes. Requires a system administrator. ${returnsCluster}`,
  })
  @Writes(ClusterDto, {
    problems: ['member-not-found', 'last-voter', 'quorum-at-risk', 'membership-change-pending', 'replicas-come-and-go'],
  })
  demote(@Param('nodeId') nodeId: string, @Ctx() context: RequestContext) {
    return this.changes.demote(nodeId, context);
  }

  @Post('leader/transfer')
  @Executes(transferLeadership)
  @ApiOptionalBody(TransferLeadershipDto)
  @ApiOperation({
    operationId: 'transferLeadership',
    summary: 'Transfer leadership',
    description: `Transfers leadership to the specified voter, or to the most up-to-date one. Requires a system administrator. ${returnsCluster}`,
  })
  @Writes(ClusterDto, { problems: ['member-not-found', 'last-voter'] })
  transfer(@OptionalBody(TransferLeadershipDto) dto: object, @Ctx() context: RequestContext) {
    return this.changes.transfer(dto, context);
  }
}

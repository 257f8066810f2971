import { Injectable, type OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { clusterVersionFloor, newestClusterVersion } from '../../common/release';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { type LeaderTask, LeaderTasks } from '../../storage/consensus/leader-tasks';
import { clusterMembers } from './cluster-members.table';
import { raiseVersion } from './commands/raise-version.command';
import { commonClusterVersion } from './member.rules';
import { PeerDirectory } from './peer-directory';

/**
 * Completes a rolling upgrade: once every member runs a newer build, raises the cluster version to enable its features.
 * The floor needs only a quorum, because nothing is served below it, and a dead member could not even be removed.
 */
@Injectable()
export class ClusterVersionUpgrader implements LeaderTask, OnModuleInit {
  readonly name = 'raise the cluster version';
  readonly runsBelowFloor = true;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly directory: PeerDirectory,
    private readonly tasks: LeaderTasks,
    private readonly logger: PinoLogger,
  ) {}

  onModuleInit(): void {
    this.tasks.register(this);
  }

  async perform(): Promise<void> {
    const { sharesDatabase } = this.consensus;
    if (!sharesDatabase && this.consensus.state.clusterVersion < clusterVersionFloor)
      await this.directory.recordAllAtFloor();
    const { state } = this.consensus;
    // A founding member has no row until it announces itself, so the version that it supports is unknown until then.
    const isUnannounced = ({ nodeId }: { readonly nodeId: string }): boolean => !state.of(clusterMembers).get(nodeId);
    if (!sharesDatabase && this.consensus.status().members.some(isUnannounced)) return;
    const supportedByAll = Math.min(commonClusterVersion(state), newestClusterVersion);
    if (supportedByAll <= state.clusterVersion || supportedByAll < clusterVersionFloor) return;
    const { result } = await this.consensus.executeAsSystem(raiseVersion, { clusterVersion: supportedByAll });
    this.logger.info(`cluster version raised to ${result.clusterVersion}`);
    // Tasks that waited for this version must run before a single node starts serving.
    this.tasks.wake();
  }
}

import {
  lockDirectory,
  type LogContinuation,
  openRaftLog,
  type RaftLog,
  systemClock,
} from '@config-guardian/raft-node';
import { Inject, Injectable } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { once } from 'node:events';
import { dirname } from 'node:path';
import type { DataSource } from 'typeorm';
import { removeRestoreMarker, requireNoUnfinishedRestore } from '../../../common/unfinished-restore';
import { CommandRegistry } from '../command.registry';
import { CONSENSUS_OPTIONS, type ConsensusOptions } from '../consensus.options';
import type { LogEngine, EngineDependencies, OpenedNode } from './log-engine';
import { recoverLogSwap, swapLog } from './log-swap';
import { NodeState } from '../node-state';
import { LogBootstrap } from '../peers/log-bootstrap';
import { PeerNetwork } from '../peers/peer-network';
import type { AppliedEntry } from '../state-machine';
import { ClusterReplacement } from '../succession/cluster-replacement';

/** The Raft engine: the log is on this node's disk, and the node has its own database. */
@Injectable()
export class RaftLogEngine implements LogEngine {
  constructor(
    @Inject(CONSENSUS_OPTIONS) private readonly options: ConsensusOptions,
    private readonly registry: CommandRegistry,
    private readonly network: PeerNetwork,
    private readonly bootstrap: LogBootstrap,
    private readonly replacement: ClusterReplacement,
    private readonly logger: PinoLogger,
  ) {}

  async open(dataSource: DataSource, dependencies: EngineDependencies, signal: AbortSignal): Promise<OpenedNode> {
    const { logDirectory, onFatal } = this.options;
    const swapRecovery = await recoverLogSwap(logDirectory, dataSource);
    if (swapRecovery !== 'none') this.logger.warn(`an interrupted restore or recovery has now been ${swapRecovery}`);
    const dataDir = dirname(logDirectory);
    requireNoUnfinishedRestore(dataDir);
    removeRestoreMarker(dataDir);
    signal.throwIfAborted();
    const log = await this.#openLog(dependencies, signal);
    if (this.replacement.stopIfReplaced(log.identity)) return waitForShutdown(log, signal);
    const state = await NodeState.restore(dataSource, this.registry, log, {
      onFatal,
      log: this.logger,
      mayHavePeers: this.network.hasPeers,
      hashCheckpoints: dependencies.hashCheckpoints,
      observation: dependencies.observation,
      onReplaced: dependencies.onReplaced,
    });
    this.network.serve(log, this.replacement.files.clustersReplacedBy(log.identity.clusterId));
    return { log, state, onStarted: () => this.bootstrap.onLogOpened(() => log.status()) };
  }

  /** Locks the data directory, so that no other process can replace the log at the same time. */
  async replace<Result>(
    _dataSource: DataSource,
    newLog: LogContinuation,
    _lastIndex: number,
    install: () => Promise<Result>,
  ): Promise<Result> {
    const { logDirectory } = this.options;
    const unlock = await lockDirectory(dirname(logDirectory));
    return swapLog(logDirectory, newLog, install).finally(unlock);
  }

  async #openLog({ clock, observation }: EngineDependencies, signal: AbortSignal): Promise<RaftLog<AppliedEntry>> {
    const { nodeId, logDirectory: directory, snapshotsDirectory, onFatal, timing } = this.options;
    const initialLog = await this.bootstrap.findInitialLog(directory, signal);
    return openRaftLog<AppliedEntry>({
      clock: { ...systemClock, stamp: () => clock.now },
      ...this.options.log,
      ...(initialLog && { initialLog }),
      ...(this.network.transport && { transport: this.network.transport }),
      ...(timing && { timing }),
      ...(snapshotsDirectory !== undefined && { snapshotsDirectory }),
      directory,
      nodeId,
      onFatal,
      observeWrite: (entries) => observation.startWrite(entries),
      onWarning: (message) => this.logger.warn(message),
    });
  }
}

/**
 * Keeps the process up for probes, metrics and its former peers, without starting the log. The log stays locked until
 * then, so that offline commands can tell that the node is running.
 */
async function waitForShutdown(log: RaftLog<AppliedEntry>, signal: AbortSignal): Promise<never> {
  if (!signal.aborted) await once(signal, 'abort');
  await log.stop();
  throw signal.reason as Error;
}

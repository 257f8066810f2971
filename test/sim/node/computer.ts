import { type CommittedEntry, openRaftLog, PeerError, type RaftLog } from '@config-guardian/raft-node';
import type { Message } from '@config-guardian/raft';
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { DataSource } from 'typeorm';
import type { CommandRegistry } from '../../../apps/server/src/storage/consensus/command.registry';
import { HashCheckpoints } from '../../../apps/server/src/storage/consensus/hashes/hash-checkpoints';
import { NodeState } from '../../../apps/server/src/storage/consensus/node-state';
import type { AppliedEntry } from '../../../apps/server/src/storage/consensus/state-machine';
import { isTransient } from '../../../apps/server/src/storage/database/transient-error';
import type { FileSystem } from '../../../libs/raft-node/src/disk/file-system';
import type { Random } from '../random';
import { WatchedDisk } from '../watched-disk';
import type { Checks } from './checks';
import { createSimulatedDataSource, pickDisconnectOutcome } from './database/client';
import { SimulatedServer } from './database/server';
import type { Schema } from './database/tables';
import { SteppedDisk } from './disk';
import { INITIAL_CONFIGURATION, IDENTITY, LIMITS, LOG_DIRECTORY, PERSISTER, TIMING, WINDOW } from './settings';
import type { SimulationContext } from './simulation-context';
import type { CrashKind, Step } from './steps';

export interface Link {
  send(message: Message): void;
  request(method: string, body: Uint8Array): Promise<Uint8Array>;
}

export interface ComputerOptions {
  readonly context: SimulationContext;
  readonly random: Random;
  readonly registry: CommandRegistry;
  readonly layouts: DataSource;
  readonly schema: Schema;
  readonly checks: Checks;
  readonly isSingleVoter: boolean;
  readonly link: Link;
  /** The snapshot directory. It is on a real disk, because the code under test reads snapshots from there. */
  readonly directory: string;
  /** A hook that runs before each boot. */
  readonly beforeBoot: (computer: Computer) => Promise<void>;
}

export interface NodeProcessState {
  hasExited: boolean;
  node?: { readonly log: RaftLog<AppliedEntry>; readonly state: NodeState };
}

/** A machine with a disk, a database and one process, which runs the real log, state and persister. */
export class Computer {
  readonly disk: WatchedDisk;
  readonly server: SimulatedServer;
  /** A disk error was injected, so a fatal log error is expected. */
  hasDiskFault = false;
  nodeProcess: NodeProcessState = { hasExited: true };
  private readonly diskChance: Random;

  constructor(readonly options: ComputerOptions) {
    const { context, random, schema, checks } = options;
    this.diskChance = random.fork();
    this.disk = new WatchedDisk(random.below(2 ** 31), (bytes) => checks.synced(bytes));
    const die = (crash: CrashKind, step: Step): void => this.die(crash, step);
    const onCommit = (): void => checks.committed(this.server);
    this.server = new SimulatedServer({ context, random, schema, die, onCommit });
  }

  get node(): NodeProcessState['node'] {
    return this.nodeProcess.hasExited ? undefined : this.nodeProcess.node;
  }

  /** Injects a crash. Whatever crashed restarts automatically. */
  die(crash: CrashKind, at?: Step): void {
    const { context, random } = this.options;
    context.counts[crash] += 1;
    context.trace(`${crash}${at ? ` at ${at}` : ''}`);
    if (crash === 'database-crash') return this.server.crash(random.between(5, 600));
    if (!this.nodeProcess.hasExited) this.end(crash);
  }

  async boot(): Promise<void> {
    const { context, random, checks, layouts, beforeBoot } = this.options;
    await beforeBoot(this);
    const nodeProcess: NodeProcessState = { hasExited: false };
    this.nodeProcess = nodeProcess;
    context.counts.boots += 1;
    // Clear any pending disk fault left over from the previous process.
    this.disk.kill();
    this.hasDiskFault = false;
    checks.recovered(this.disk);
    try {
      const { disk } = this;
      const die = (crash: CrashKind, step: Step): void => this.die(crash, step);
      const fileSystem = new SteppedDisk({
        context,
        random: this.diskChance,
        disk,
        nodeProcess,
        die,
        onMark: (mark) => checks.onInstallMarker(mark),
      });
      const log = await this.openLog(fileSystem, nodeProcess);
      checks.restoring(log.status(), this.server);
      const state = await this.restore(createSimulatedDataSource(layouts, this.server, nodeProcess), log, nodeProcess);
      checks.restored(state);
      nodeProcess.node = { log, state };
      const apply = (entries: readonly CommittedEntry[]): readonly AppliedEntry[] => {
        const results = state.apply(entries);
        checks.applied(entries, state);
        return results;
      };
      const { snapshots } = state;
      await log.start({
        get appliedIndex() {
          return state.appliedIndex;
        },
        get membership() {
          return state.membership;
        },
        snapshots,
        apply,
        ready: () => state.ready(),
      });
    } catch (error) {
      if (nodeProcess.hasExited) context.counts['boots interrupted'] += 1;
      else this.handleBootError(error, random.between(20, 200));
    }
  }

  openLog(fileSystem: FileSystem, nodeProcess: NodeProcessState): Promise<RaftLog<AppliedEntry>> {
    const { context, random, link, isSingleVoter, directory } = this.options;
    mkdirSync(directory, { recursive: true });
    return openRaftLog<AppliedEntry>({
      directory: LOG_DIRECTORY,
      nodeId: IDENTITY.nodeId,
      initialLog: { identity: IDENTITY, configuration: INITIAL_CONFIGURATION[isSingleVoter ? 'alone' : 'group'] },
      ...(!isSingleVoter && {
        transport: {
          send: (message: Message) => void (nodeProcess.hasExited || link.send(message)),
          request: (_: string, method: string, body: Uint8Array) =>
            nodeProcess.hasExited
              ? Promise.reject(new PeerError('gone', 'the process has exited'))
              : link.request(method, body),
        },
        snapshotsDirectory: join(directory, 'snapshots'),
      }),
      onFatal: (error) => this.handleFatal(error, nodeProcess),
      onWarning: (message) => context.trace(message),
      fileSystem,
      limits: LIMITS,
      timing: TIMING,
      clock: context.time.clockOf(nodeProcess),
      random: random.fork().next,
    });
  }

  restore(dataSource: DataSource, log: RaftLog<AppliedEntry>, nodeProcess: NodeProcessState): Promise<NodeState> {
    const { context, random, checks, registry } = this.options;
    const release = (index: number): void => {
      if (nodeProcess.hasExited) return;
      checks.released(index, this.server);
      log.release(index);
    };
    const onMessage = (message: string): void => {
      if (/writing them again/.test(message)) context.counts['written again'] += 1;
      context.trace(message);
    };
    return NodeState.restore(
      dataSource,
      registry,
      { identity: log.identity, status: () => log.status(), release },
      {
        windowLength: WINDOW,
        onFatal: (error) => this.handleFatal(error, nodeProcess),
        log: { warn: onMessage, error: onMessage },
        hashCheckpoints: new HashCheckpoints(),
        onReplaced: () => nodeProcess.node && checks.replaced(nodeProcess.node.state, this.server),
        persister: { ...PERSISTER, clock: context.time.clockOf(nodeProcess), random: random.fork().next },
      },
    );
  }

  /** The process may only exit after a disk error, or after a database error during a snapshot install. */
  private handleFatal(error: Error, nodeProcess: NodeProcessState): void {
    const { context, random, checks } = this.options;
    if (nodeProcess.hasExited) return;
    const isDiskError = this.hasDiskFault && /EIO|simulated fault/.test(String(error));
    const isInstallError = checks.isInstalling && isTransient(error);
    if (!isDiskError && !isInstallError)
      context.reportViolation('No Unexpected Exit', `the process exits: ${error.stack ?? error.message}`);
    context.trace(`the process exits: ${error.message}`);
    this.end(random.happens(0.5) ? 'kill' : 'power-loss');
  }

  private handleBootError(error: unknown, pauseMs: number): void {
    const { context } = this.options;
    const text = error instanceof Error ? error.message : String(error);
    const isDiskError = this.hasDiskFault && /EIO|simulated fault/.test(text);
    if (!isTransient(error) && !isDiskError) context.reportViolation('Boots Unattended', text);
    context.trace(`failed to start: ${text}`);
    this.end('kill', pauseMs);
  }

  private end(
    crash: Exclude<CrashKind, 'database-crash'>,
    pauseMs = this.options.random.between(1, this.options.random.happens(0.5) ? 20 : 400),
  ): void {
    const { context, random, directory } = this.options;
    this.nodeProcess.hasExited = true;
    this.hasDiskFault = false;
    if (crash === 'power-loss') {
      if (this.disk.losePower()) context.counts['writes-lost'] += 1;
      this.server.losePower();
      if (random.happens(0.5)) rmSync(directory, { recursive: true, force: true });
    } else {
      this.disk.kill();
      for (const backend of this.server.connections)
        backend.cut(pickDisconnectOutcome(this.server), new Error('the client is gone'));
    }
    context.time.later(pauseMs, () => void this.boot());
  }
}

import { type Configuration, memberId, type MemberId, type Message } from '@config-guardian/raft';
import { LogDamaged, LogPoisoned } from '../../libs/raft-node/src/wal/log-damage';
import { WriteAheadLog } from '../../libs/raft-node/src/wal/write-ahead-log';
import type { Random } from './random';
import type { MemberView } from './checker/member-view';
import { Violation } from './checker/violation';
import { Database } from './database';
import { Member, type MemberHost } from './member';
import type { Network } from './network';
import { WatchedDisk } from './watched-disk';
import { TICK_MS, type World } from './world';

const DIRECTORY = '/log';
const LOG = { segmentBytes: 8192, frameBytes: 4096 };
const EMPTY_CONFIGURATION: Configuration = {
  voters: [],
  outgoing: [],
  learners: [],
  learnersNext: [],
  autoLeave: false,
};

/** A simulated machine. Its disk and database outlive the process, and can be replaced. */
export class Machine implements MemberHost {
  member: Member | null = null;
  id: MemberId;
  view: MemberView;
  database: Database;
  disk: WatchedDisk;
  tickPeriodMs = TICK_MS;
  /** The maximum duration of a sync, in milliseconds. */
  diskDelayMs = 0;
  /** A bit on the disk was flipped, so the log must fail to open. */
  damaged = false;
  paused = false;
  /** Prevents automatic restarts. */
  down = false;
  private generation = 0;
  private incarnation = 0;
  private recovering = false;
  private pausedWork: (() => void)[] = [];
  private readonly random: Random;

  constructor(
    readonly name: string,
    readonly world: World,
    private readonly network: () => Network,
    initialConfiguration: Configuration | null,
  ) {
    this.random = world.random.fork();
    this.replace(initialConfiguration ?? EMPTY_CONFIGURATION);
  }

  /**
   * Installs a new disk and an empty database. The result is a new member that shares only the node name with the old
   * one.
   */
  replace(initialConfiguration = EMPTY_CONFIGURATION): void {
    this.stop();
    this.id = memberId(this.name, String.fromCharCode(97 + this.incarnation++));
    this.view = this.world.checker.newMember(this.id);
    const { durable } = this.view;
    this.disk = new WatchedDisk(this.random.below(2 ** 31), (bytes) => {
      // Ignore writes during recovery: it rewrites what it has read, and the model is rebuilt from the recovered log.
      if (!this.recovering) durable.synced(bytes);
    });
    this.database = new Database(initialConfiguration);
    this.damaged = false;
    const identity = { clusterId: 'simulated', nodeId: this.name, incarnation: this.id };
    const log = WriteAheadLog.create(this.disk, DIRECTORY, identity, LOG);
    this.start(log);
  }

  /** Runs one event in the process, then all the work that it triggers. */
  run(work: (member: Member) => void): void {
    const { member } = this;
    if (member === null) return;
    if (this.paused) {
      const { generation } = this;
      this.pausedWork.push(() => this.generation === generation && this.run(work));
      return;
    }
    try {
      work(member);
      member.drain();
    } catch (error) {
      this.handleCrash(error);
    }
  }

  deliver(message: Message): void {
    this.run((member) => member.step(message));
  }

  pause(): void {
    this.paused = true;
  }

  resume(): void {
    if (!this.paused) return;
    this.paused = false;
    const { pausedWork } = this;
    this.pausedWork = [];
    for (const work of pausedWork) work();
  }

  /** Kills the process. With `losesPower`, the machine loses power too. */
  crash(losesPower: boolean): void {
    const { counts } = this.world;
    this.stop();
    if (!losesPower) {
      counts.kill++;
      this.disk.kill();
      return;
    }
    counts['power-loss']++;
    if (this.disk.losePower()) counts['lost-write']++;
    if (this.database.losePower(this.random)) counts['lost-apply']++;
  }

  shutDown(): void {
    this.down = true;
    this.stop();
    this.disk.kill();
  }

  restart(): void {
    if (this.member !== null || this.down) return;
    this.world.counts.restarts++;
    const before = this.world.checker.durableState(this.view);
    let log: WriteAheadLog;
    try {
      this.recovering = true;
      log = WriteAheadLog.open(this.disk, DIRECTORY, LOG);
    } catch (error) {
      return this.handleStartError(error);
    } finally {
      this.recovering = false;
    }
    if (this.damaged) throw new Violation('Damage Is Detected', `${this.id} started on a disk with a flipped bit`);
    if (log.tornBytes > 0) this.world.counts['torn-write']++;
    this.world.checker.recovered(this.view, before, log, this.database.position().index);
    this.start(log);
  }

  later(delay: number, work: () => void): void {
    const { generation } = this;
    this.world.later(delay, () => {
      if (this.generation === generation) this.run(work);
    });
  }

  delay(device: 'disk' | 'database'): number {
    return device === 'disk' ? this.random.between(0, this.diskDelayMs) : this.random.between(0, 5);
  }

  aboutToWrite(installs: boolean): void {
    // Snapshot installs are rare and have many steps, so interrupt them more often.
    if (installs && this.world.isEnabled('power-loss') && this.random.happens(0.25))
      this.disk.dieAfter(this.random.below(6));
  }

  send(message: Message): void {
    const { world } = this;
    if (message.type !== 'snapshot') {
      this.network().send(message);
      return;
    }
    world.counts['snapshots sent']++;
    const { generation } = this;
    const { to, snapshot } = message;
    this.network().send(message, (outcome) => {
      const report = outcome === 'arrived' ? 'sent' : 'failed';
      if (this.generation === generation) this.run((member) => member.node.reportSnapshot(to, report, snapshot.index));
    });
  }

  private start(log: WriteAheadLog): void {
    try {
      this.member = new Member(this.id, this.view, log, this.database, this);
    } catch (error) {
      return this.handleCrash(error);
    }
    this.world.trace(
      this.id,
      `starts: log ${log.firstIndex} to ${log.lastIndex}, applied ${this.database.position().index}`,
    );
    this.tick(this.random.between(1, this.tickPeriodMs));
    this.run(() => undefined);
  }

  private tick(delay: number): void {
    const { generation } = this;
    this.world.later(delay, () => {
      if (this.generation !== generation) return;
      // A paused process gets no ticks.
      if (!this.paused) this.run((member) => member.node.tick());
      if (this.generation === generation) this.tick(this.tickPeriodMs);
    });
  }

  private stop(): void {
    if (this.member !== null) this.view.role = 'follower';
    this.generation++;
    this.member = null;
    this.paused = false;
    this.pausedWork = [];
  }

  private handleCrash(error: unknown): void {
    if (error instanceof Violation) throw error;
    const poisoned = error instanceof LogPoisoned;
    if (!poisoned && !this.world.options.survivesExceptions) throw error;
    if (!poisoned) this.world.exceptions++;
    this.world.trace(this.id, `dies: ${String(error)}`);
    this.crash(poisoned && this.world.isEnabled('power-loss') && this.random.happens(0.7));
    this.world.later(this.random.between(10, 400), () => this.restart());
  }

  /** Refusing to start is correct only if the disk is damaged. An I/O error just leads to another restart. */
  private handleStartError(error: unknown): void {
    if (!(error instanceof LogDamaged)) {
      if (!(error instanceof Error && 'code' in error)) throw error;
      this.disk.kill();
      this.world.later(this.random.between(10, 200), () => this.restart());
      return;
    }
    if (!this.damaged) throw new Violation('Acknowledged Is Durable', `${this.id} failed to start: ${error.message}`);
    this.world.trace(this.id, `refuses to start: ${error.reason}`);
    this.replace();
  }
}

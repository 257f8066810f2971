import type { Random } from './random';
import type { Cluster } from './cluster';
import type { Fault } from './faults';
import type { Machine } from './machine';
import { type NetworkConditions, RELIABLE } from './network';
import { TICK_MS } from './world';

/**
 * Alternates between injecting faults and letting the cluster recover, because bugs tend to appear where the two
 * overlap.
 */
export class Nemesis {
  private readonly random: Random;
  private isRunning = true;
  private partitionCount = 0;

  constructor(
    private readonly cluster: Cluster,
    private readonly meanWaitMs: number,
  ) {
    this.random = cluster.world.random.fork();
    for (const machine of cluster.machines) {
      machine.diskDelayMs = this.random.pick([0, 4, 15])!;
      this.scheduleMaintenance(machine);
    }
    this.changeConditions();
    this.next();
  }

  /** Heals all faults and cancels the scheduled ones. */
  stop(): void {
    this.isRunning = false;
    this.cluster.network.conditions = RELIABLE;
    this.cluster.network.heal();
    for (const machine of this.cluster.machines) {
      machine.tickPeriodMs = TICK_MS;
      machine.diskDelayMs = 4;
      machine.disk.dieAfter(Infinity);
      machine.resume();
      machine.restart();
    }
  }

  private schedule(delay: number, work: () => void): void {
    this.cluster.world.later(delay, () => {
      if (this.isRunning) work();
    });
  }

  private next(): void {
    this.schedule(this.random.exponentialDelay(this.meanWaitMs), () => {
      this.injectFault();
      this.next();
    });
  }

  private changeConditions(): void {
    const { world, network } = this.cluster;
    const upTo = (fault: Fault, max: number) => (world.isEnabled(fault) ? this.random.next() * max : 0);
    const faultyConditions: NetworkConditions = {
      loss: this.random.happens(0.3) ? upTo('loss', 0.3) : upTo('loss', 0.03),
      duplicate: upTo('duplicate', 0.1),
      reorder: upTo('reorder', 0.5),
      delay: upTo('delay', 0.05),
    };
    network.conditions = this.random.happens(0.7) ? faultyConditions : RELIABLE;
    this.schedule(this.random.between(300, 1500), () => this.changeConditions());
  }

  private injectFault(): void {
    const { world } = this.cluster;
    const victim = this.pickVictim();
    const faults: readonly (readonly [Fault, number, () => void])[] = [
      ['partition', 4, () => this.partition()],
      ['one-way', 3, () => this.oneWay(victim)],
      ['pause', 4, () => this.pause(victim)],
      ['skew', 2, () => this.skew(victim)],
      ['power-loss', 5, () => this.powerLoss(victim)],
      ['kill', 2, () => this.crash(victim, false)],
      ['bit-flip', 1, () => this.flipBit(victim)],
      ['disk-full', 1, () => this.failDisk(victim, 'disk-full')],
      ['sync-error', 1, () => this.failDisk(victim, 'sync-error')],
      ['slow-disk', 2, () => this.slowDisk(victim)],
    ];
    const possible = faults.filter(([fault]) => world.isEnabled(fault));
    let roll = this.random.next() * possible.reduce((sum, [, weight]) => sum + weight, 0);
    for (const [fault, weight, act] of possible) {
      roll -= weight;
      if (roll > 0) continue;
      world.trace(victim.id, `** ${fault}`);
      return act();
    }
  }

  /** Prefers the leader, where faults have the most impact. */
  private pickVictim(): Machine {
    const leader = this.cluster.leader();
    if (leader !== undefined && this.random.happens(0.5)) return leader;
    return this.random.pick(this.cluster.machines)!;
  }

  private partition(): void {
    const { machines, network, world } = this.cluster;
    world.counts.partition++;
    const shuffled = this.random.shuffle(machines);
    const size = this.random.between(1, shuffled.length - 1);
    for (const one of shuffled.slice(0, size)) {
      for (const other of shuffled.slice(size)) {
        network.block(one.name, other.name);
        network.block(other.name, one.name);
      }
    }
    this.healLater();
  }

  private oneWay(victim: Machine): void {
    const { machines, network, world } = this.cluster;
    world.counts['one-way']++;
    const blocksInbound = this.random.happens(0.5);
    for (const other of machines) {
      if (other === victim || this.random.happens(0.2)) continue;
      if (blocksInbound) network.block(other.name, victim.name);
      else network.block(victim.name, other.name);
    }
    this.healLater();
  }

  private healLater(): void {
    const partitionNumber = ++this.partitionCount;
    this.schedule(this.random.between(100, 900), () => {
      if (partitionNumber === this.partitionCount || this.random.happens(0.5)) this.cluster.network.heal();
    });
  }

  private pause(victim: Machine): void {
    if (victim.member === null || victim.paused) return;
    this.cluster.world.counts.pause++;
    victim.pause();
    this.schedule(this.random.between(50, 700), () => victim.resume());
  }

  private skew(victim: Machine): void {
    this.cluster.world.counts.skew++;
    victim.tickPeriodMs = this.random.pick([4, 7, 13, 20, 35])!;
    this.schedule(this.random.between(300, 2000), () => (victim.tickPeriodMs = TICK_MS));
  }

  private powerLoss(victim: Machine): void {
    // Sometimes all machines fail at once, so only synced data survives.
    const all = this.random.happens(0.1);
    for (const machine of all ? this.cluster.machines : [victim]) {
      if (machine.member === null) continue;
      if (all || this.random.happens(0.2)) this.crash(machine, true);
      else machine.disk.dieAfter(this.random.pick([0, 1, 1, 1, 2, 3, 4])!);
    }
  }

  private crash(victim: Machine, losesPower: boolean): void {
    if (victim.member === null) return;
    victim.crash(losesPower);
    this.startLater(victim);
  }

  private startLater(victim: Machine): void {
    this.cluster.world.later(this.random.between(10, 600), () => {
      // Startup can be interrupted too, and the next start has to handle what it left behind.
      if (this.isRunning && victim.member === null && this.random.happens(0.15))
        victim.disk.dieAfter(this.random.below(4));
      victim.restart();
    });
  }

  private flipBit(victim: Machine): void {
    if (victim.member === null || !this.cluster.canLose(victim)) return;
    victim.crash(true);
    victim.damaged = victim.disk.flipBit(this.random);
    if (victim.damaged) this.cluster.world.counts['bit-flip']++;
    this.startLater(victim);
  }

  private failDisk(victim: Machine, fault: 'disk-full' | 'sync-error'): void {
    if (victim.member === null) return;
    this.cluster.world.counts[fault]++;
    if (fault === 'disk-full') victim.disk.failNext('write', 'ENOSPC');
    else victim.disk.failNext('sync', 'EIO');
  }

  private slowDisk(victim: Machine): void {
    this.cluster.world.counts['slow-disk']++;
    victim.diskDelayMs = this.random.between(30, 300);
    this.schedule(this.random.between(200, 1500), () => (victim.diskDelayMs = 4));
  }

  /** Routine maintenance, not a fault: checkpoints the database and compacts the log. */
  private scheduleMaintenance(machine: Machine): void {
    this.cluster.world.later(this.random.exponentialDelay(150), () => {
      if (this.random.happens(0.6)) machine.database.checkpoint();
      const keep = this.random.pick([0, 5, 40, 200])!;
      machine.run((member) => {
        if (member.compactLog(keep)) this.cluster.world.counts['log compactions']++;
      });
      this.scheduleMaintenance(machine);
    });
  }
}

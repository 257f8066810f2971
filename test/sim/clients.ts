import type { Random } from './random';
import type { Cluster } from './cluster';
import type { Machine } from './machine';

/**
 * Clients send proposals to the presumed leader. They read from any member, including ones that should no longer serve
 * reads.
 */
export class Clients {
  private readonly random: Random;
  private commands = 0;
  private isRunning = true;

  constructor(
    private readonly cluster: Cluster,
    private readonly meanWaitMs: number,
  ) {
    this.random = cluster.world.random.fork();
    this.next(() => this.propose());
    this.next(() => this.read());
  }

  stop(): void {
    this.isRunning = false;
  }

  /** A unique command, from a few bytes to several sectors long. */
  command(): Buffer {
    const size = this.random.happens(0.15) ? this.random.between(600, 1500) : this.random.between(8, 200);
    const bytes = Buffer.alloc(size, this.commands & 0xff);
    bytes.writeDoubleLE(++this.commands);
    return bytes;
  }

  propose(machine = this.pickTarget(), acknowledged: () => void = () => undefined): void {
    const { counts } = this.cluster.world;
    machine?.run((member) => {
      counts.proposals++;
      const result = member.propose(this.command(), () => {
        counts.acknowledged++;
        acknowledged();
      });
      if (!result.ok) counts.refused++;
    });
  }

  private read(): void {
    const { world } = this.cluster;
    const machine = this.random.pick(this.cluster.running());
    if (machine === undefined) return;
    const floor = world.checker.reads.begin();
    machine.run((member) => {
      member.read((readIndex) => {
        if (readIndex === null) world.counts['reads aborted']++;
        else world.checker.reads.end(floor, readIndex, machine.id);
      });
    });
  }

  private pickTarget(): Machine | undefined {
    const running = this.cluster.running();
    const leading = running.filter(({ view }) => view.role === 'leader');
    return this.random.pick(leading.length > 0 && this.random.happens(0.9) ? leading : running);
  }

  private next(act: () => void): void {
    this.cluster.world.later(this.random.exponentialDelay(this.meanWaitMs), () => {
      if (!this.isRunning) return;
      // Sometimes send several at once, so that they share a batch.
      for (let times = this.random.happens(0.2) ? this.random.between(2, 6) : 1; times > 0; times--) act();
      this.next(act);
    });
  }
}

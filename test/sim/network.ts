import { type Message, nodeOf } from '@config-guardian/raft';
import type { Random } from './random';
import { describeMessage } from './describe-message';
import type { World } from './world';

/** The probability of each fault, per message. */
export interface NetworkConditions {
  readonly loss: number;
  readonly duplicate: number;
  readonly reorder: number;
  readonly delay: number;
}

export const RELIABLE: NetworkConditions = { loss: 0, duplicate: 0, reorder: 0, delay: 0 };

export type Outcome = 'arrived' | 'lost';

/** The links between nodes. Delivery is fast and in order unless faults or a partition interfere. */
export class Network {
  conditions = RELIABLE;
  private readonly random: Random;
  private readonly blockedLinks = new Set<string>();
  private readonly lastArrival = new Map<string, number>();

  constructor(
    private readonly world: World,
    private readonly deliver: (message: Message) => void,
  ) {
    this.random = world.random.fork();
  }

  /** Calls `done` once the message has arrived or is known to be lost. */
  send(message: Message, done?: (outcome: Outcome) => void): void {
    const { world, random, conditions } = this;
    const link = linkOf(nodeOf(message.from), nodeOf(message.to));
    if (this.blockedLinks.has(link)) return this.lose(message, 'cut off', done);
    if (random.happens(conditions.loss)) {
      world.counts.loss++;
      return this.lose(message, 'lost', done);
    }
    let delay = random.between(1, 4) + (message.type === 'snapshot' ? random.between(5, 60) : 0);
    if (random.happens(conditions.delay)) {
      world.counts.delay++;
      delay += random.happens(0.4) ? random.between(300, 3000) : random.between(20, 200);
    }
    this.scheduleArrival(link, message, delay, done);
    if (!random.happens(conditions.duplicate)) return;
    world.counts.duplicate++;
    world.later(delay + random.between(1, 300), () => this.onArrival(message));
  }

  block(from: string, to: string): void {
    this.blockedLinks.add(linkOf(from, to));
  }

  heal(): void {
    this.blockedLinks.clear();
  }

  private scheduleArrival(link: string, message: Message, delay: number, done?: (outcome: Outcome) => void): void {
    const { world } = this;
    let at = world.now + delay;
    const last = this.lastArrival.get(link) ?? 0;
    if (at < last) {
      if (delay < 10 && this.random.happens(this.conditions.reorder)) world.counts.reorder++;
      else if (delay < 10 && last - world.now < 20) at = last;
    }
    if (at > last) this.lastArrival.set(link, at);
    world.queue.add(at, () => {
      this.onArrival(message);
      done?.('arrived');
    });
  }

  private onArrival(message: Message): void {
    if (this.world.tracing) this.world.trace(nodeOf(message.to), `<- ${describeMessage(message)}`);
    this.deliver(message);
  }

  private lose(message: Message, reason: string, done?: (outcome: Outcome) => void): void {
    if (this.world.tracing) this.world.trace(nodeOf(message.from), `   ${reason}: ${describeMessage(message)}`);
    if (done !== undefined) this.world.later(this.random.between(20, 200), () => done('lost'));
  }
}

function linkOf(from: string, to: string): string {
  return `${from}>${to}`;
}

import type { Random } from '../random';
import type { Computer } from './computer';
import { pickDisconnectOutcome } from './database/client';
import type { Leader } from './leader';
import type { CorruptionInjector } from './corruption-injector';
import type { SimulationContext } from './simulation-context';
import { CRASH_KINDS, INSTALL_STEPS, SIDES, STEPS } from './steps';

export interface NemesisTargets {
  readonly context: SimulationContext;
  readonly random: Random;
  readonly computer: Computer;
  readonly leader: Leader | undefined;
  readonly corruption: CorruptionInjector;
}

/** Transient errors that a running server can return for a statement. */
const TRANSIENT_ERRORS = ['57014', '40001', '53100', '55P03'];

/** Injects random faults until it is stopped. */
export class Nemesis {
  private isStopped = false;

  constructor(
    private readonly targets: NemesisTargets,
    private readonly meanMs: number,
  ) {
    // Some steps only occur during the first boot.
    if (targets.random.happens(0.3)) this.arm(['boot insert', 'log write', 'segment create', 'directory sync']);
    this.scheduleNext();
  }

  stop(): void {
    this.isStopped = true;
    this.targets.context.plan.arm(undefined);
  }

  private scheduleNext(): void {
    const { context, random } = this.targets;
    context.time.later(random.exponentialDelay(this.meanMs), () => {
      if (this.isStopped) return;
      this.injectFault();
      this.scheduleNext();
    });
  }

  private injectFault(): void {
    const { context, random, computer, leader, corruption } = this.targets;
    const { server } = computer;
    const roll = random.next();
    if (roll < 0.36) return this.arm(leader && random.happens(0.35) ? INSTALL_STEPS : STEPS);
    if (roll < 0.39) return this.injectDoubleCrash();
    if (roll < 0.43) return computer.die(random.pick(CRASH_KINDS)!);
    if (roll < 0.49) return this.cutConnections();
    if (roll < 0.54) {
      context.counts.hang += 1;
      server.hangsUntil = context.time.now + random.between(50, 1_500);
    } else if (roll < 0.6) {
      server.injectedErrors = Array.from({ length: random.between(1, 4) }, () => random.pick(TRANSIENT_ERRORS)!);
    } else if (roll < 0.63) {
      context.counts['disk-errors'] += 1;
      computer.hasDiskFault = true;
      computer.disk.failNext('sync', 'EIO');
    } else if (roll < 0.69) corruption.save(computer);
    else if (roll < 0.73) corruption.schedule();
    else if (roll < 0.95) leader?.leaveNodeBehind();
    else leader?.change();
  }

  private arm(steps: readonly (typeof STEPS)[number][]): void {
    const { context, random } = this.targets;
    context.plan.arm({ step: random.pick(steps)!, side: random.pick(SIDES)!, crashKind: random.pick(CRASH_KINDS)! });
  }

  /**
   * Kills the process while it has unsynced commits, then crashes the database just as the next process starts writing.
   */
  private injectDoubleCrash(): void {
    const { context, random, computer } = this.targets;
    computer.die('kill');
    const step = random.pick(['batch begin', 'sync commit', 'write-through'] as const)!;
    context.plan.arm({ step, side: 'before', crashKind: 'database-crash' });
  }

  private cutConnections(): void {
    const { context, computer } = this.targets;
    for (const backend of computer.server.connections) {
      context.counts['connections-cut'] += 1;
      backend.cut(
        pickDisconnectOutcome(computer.server),
        Object.assign(new Error('read ECONNRESET'), { code: 'ECONNRESET' }),
      );
    }
  }
}

import { setTimeout as wait } from 'node:timers/promises';
import type { PostgresPair } from '../../support/postgres/postgres-pair';
import type { PairServer } from '../../support/postgres/postgres-pair-server';
import type { PairFault } from './schedule';

/** Long enough for replicas to see the changes that have become visible. */
const stepDelayMs = 50;

/** Injects faults into a primary and standby one at a time, because each fault needs an intact pair. */
export class PairFaults {
  #previous: Promise<void> = Promise.resolve();

  constructor(private readonly pair: PostgresPair) {}

  inject(fault: PairFault, durationMs: number): Promise<void> {
    const injection = this.#previous.then(() => this.#inject(fault, durationMs));
    this.#previous = injection.catch(() => undefined);
    return injection;
  }

  async #inject(fault: PairFault, durationMs: number): Promise<void> {
    const { pair } = this;
    const { primary, standby } = pair;
    switch (fault) {
      case 'primary-dies':
        await pair.failOver('dies');
        return pair.rebuildStandby();
      case 'primary-hangs':
        await pair.failOver('hangs');
        return pair.rebuildStandby();
      case 'primary-lives-on':
        await pair.failOver('lives');
        pair.routeSomeToOldPrimary();
        await releaseWaitingCommits(primary, durationMs);
        pair.routeToPrimary();
        return pair.rebuildStandby();
      case 'waits-cancelled':
        await standby.follow(undefined);
        await releaseWaitingCommits(primary, durationMs);
        return standby.follow(primary);
      case 'commits-lost':
        await standby.follow(undefined);
        await releaseWaitingCommits(primary, durationMs);
        await pair.failOver('dies');
        return pair.rebuildStandby();
    }
  }
}

/** Simulates a DBA who repeatedly cancels hanging commits and then terminates their sessions. */
async function releaseWaitingCommits(server: PairServer, durationMs: number): Promise<void> {
  for (const until = performance.now() + durationMs; performance.now() < until; await wait(stepDelayMs)) {
    await server.releaseWaitingCommits('pg_cancel_backend');
    await wait(stepDelayMs);
    await server.releaseWaitingCommits('pg_terminate_backend');
  }
}

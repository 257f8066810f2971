import { setTimeout as wait } from 'node:timers/promises';
import type { PostgresPair } from '../../support/postgres-pair';
import type { PairServer } from '../../support/postgres-pair-server';
import type { PairFault } from './schedule';

/** Long enough for replicas to see the changes that have become visible. */
const betweenMs = 50;

/** Injects faults into a primary and standby one at a time, because each fault needs an intact pair. */
export class PairFaults {
  #before: Promise<void> = Promise.resolve();

  constructor(private readonly pair: PostgresPair) {}

  strike(fault: PairFault, lastsMs: number): Promise<void> {
    const struck = this.#before.then(() => this.#strike(fault, lastsMs));
    this.#before = struck.catch(() => undefined);
    return struck;
  }

  async #strike(fault: PairFault, lastsMs: number): Promise<void> {
    const { pair } = this;
    const { primary, standby } = pair;
    switch (fault) {
      case 'primary-dies':
        await pair.failOver('dies');
        return pair.complete();
      case 'primary-hangs':
        await pair.failOver('hangs');
        return pair.complete();
      case 'primary-lives-on':
        await pair.failOver('lives');
        pair.misleadSome();
        await endWaits(primary, lastsMs);
        pair.leadToPrimary();
        return pair.complete();
      case 'waits-cancelled':
        await standby.follow(undefined);
        await endWaits(primary, lastsMs);
        return standby.follow(primary);
      case 'commits-lost':
        await standby.follow(undefined);
        await endWaits(primary, lastsMs);
        await pair.failOver('dies');
        return pair.complete();
    }
  }
}

/** Simulates a DBA who repeatedly cancels hanging commits and then terminates their sessions. */
async function endWaits(server: PairServer, lastsMs: number): Promise<void> {
  for (const until = performance.now() + lastsMs; performance.now() < until; await wait(betweenMs)) {
    await server.endWaits('pg_cancel_backend');
    await wait(betweenMs);
    await server.endWaits('pg_terminate_backend');
  }
}

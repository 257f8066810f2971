import { postgresProcessesOf } from '../../../apps/server/src/storage/database/embedded-postgres/running-process';

/** A PostgreSQL that neither responds nor closes connections, as if its disk hung or its machine were paused. */
export class FrozenPostgres {
  private constructor(private readonly processIds: readonly number[]) {}

  /** `cluster` is the data directory of a running server, and `postmaster` its main PID. */
  static freeze(cluster: string, postmaster: number): FrozenPostgres {
    const frozen = new Set<number>();
    // Stop the postmaster first, so that it starts no more backends.
    for (const processId of [postmaster, ...postgresProcessesOf(cluster, postmaster)]) {
      if (frozen.has(processId)) continue;
      process.kill(processId, 'SIGSTOP');
      frozen.add(processId);
    }
    return new FrozenPostgres([...frozen]);
  }

  thaw(): void {
    for (const processId of this.processIds) {
      try {
        process.kill(processId, 'SIGCONT');
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
      }
    }
  }
}

import type { Random } from '../../sim/random';
import { checkHistory } from '../checker/check-history';
import { checkLocalReads } from '../checker/local-reads';
import { isUnknown } from '../checker/operation';
import { checkSnapshotReads } from '../checker/snapshot-reads';
import type { Administrator } from './administrator';
import { ChangesetClient } from './changeset-client';
import { ConfigClient, type Target, type TestedProject } from './config-client';
import { HistoryRecorder } from './history-recorder';

export interface WorkCounts {
  readonly writes: number;
  readonly reads: number;
  readonly localReads: number;
  /** The number of local reads in which a client read its last write from another node. */
  readonly ownWritesRead: number;
  readonly changesets: number;
  readonly wholeReads: number;
}

export interface WorkloadReport extends WorkCounts {
  readonly unknown: number;
  /** The number of operations that got a definite response but changed nothing, such as conflicts. */
  readonly refused: number;
  /**
   * All failures: non-linearizable histories, violated guarantees of local reads, and responses that the API does not
   * specify.
   */
  readonly failures: readonly string[];
}

/** Creates a project and a schema for the clients' configs. */
export async function createProject(
  admin: Administrator,
  name: string,
  keys: readonly string[],
): Promise<TestedProject> {
  const project = await admin.do('POST', '/v1/projects', { name });
  const schema = await admin.do('POST', '/v1/schemas', { name: `schema of ${name}`, content: { type: 'object' } });
  return {
    projectId: String(project['id']),
    apiKey: String(project['apiKey']),
    schemaId: String(schema['id']),
    keys,
  };
}

/** Runs concurrent clients until they are stopped, and checks the history that they observed. */
export class Workload {
  readonly recorder = new HistoryRecorder();
  readonly #clients: readonly (ConfigClient | ChangesetClient)[];
  #running: Promise<unknown> = Promise.resolve();

  constructor(
    project: TestedProject,
    targets: () => readonly Target[],
    admin: Administrator,
    random: Random,
    clients: number,
    { onlyChangesets = false } = {},
  ) {
    // By default, every fifth client uses changesets.
    this.#clients = Array.from({ length: clients }, (_, n) => {
      const Client = onlyChangesets || n % 5 === 0 ? ChangesetClient : ConfigClient;
      return new Client(`client-${n + 1}`, project, targets, admin, this.recorder, random.fork());
    });
  }

  start(): void {
    this.#running = Promise.all(this.#clients.map((client) => client.run()));
  }

  /** The counts so far, excluding operations in flight. */
  get counts(): WorkCounts {
    const { operations, localReads, changesets, wholeReads } = this.recorder;
    return {
      writes: operations.filter(({ outcome }) => outcome.type === 'done').length,
      reads: operations.filter(({ action, outcome }) => action.type === 'read' && outcome.type !== 'unknown').length,
      localReads: localReads.length,
      ownWritesRead: localReads.filter(({ isOfOwnWrite }) => isOfOwnWrite).length,
      changesets: changesets.length,
      wholeReads: wholeReads.length,
    };
  }

  async stop(): Promise<WorkloadReport> {
    for (const client of this.#clients) client.stop();
    await this.#running;
    return this.#report();
  }

  #report(): WorkloadReport {
    const { operations, localReads, changes, changesets, wholeReads, deletions } = this.recorder;
    const completed = operations.filter((operation) => !isUnknown(operation));
    const { counts } = this;
    return {
      ...counts,
      unknown: operations.length - completed.length,
      refused: completed.length - counts.writes - counts.reads,
      failures: [
        ...this.#clients.flatMap(({ faults }) => faults),
        ...checkHistory(operations).failures,
        ...checkLocalReads(localReads, changes, operations),
        ...checkSnapshotReads(wholeReads, changesets, deletions),
      ],
    };
  }
}

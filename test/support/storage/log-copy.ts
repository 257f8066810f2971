import { cpSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { type CommittedEntry, openRaftLog, startIndexOf } from '@config-guardian/raft-node';
import { StateMachine } from '../../../apps/server/src/storage/consensus/state-machine';
import { createRegistry } from '../node/every-feature';
import { fastDirectory } from '../postgres/postgres-directory';

/**
 * Returns the entries after `index` in a node's log, or all entries since its cluster was created. They are read from a
 * copy, so the node can keep running as long as it is idle.
 */
export async function entriesAfter(
  index: number | 'the beginning',
  dataDir: string,
  nodeId = 'node-1',
): Promise<readonly CommittedEntry[]> {
  const directory = mkdtempSync(join(fastDirectory(), 'config-guardian-log-'));
  try {
    const source = join(dataDir, 'log');
    for (const name of readdirSync(source)) {
      if (name.endsWith('.wal')) cpSync(join(source, name), join(directory, name));
    }
    const onFatal = (error: Error): void => {
      throw error;
    };
    const log = await openRaftLog<null>({ directory, nodeId, onFatal });
    const { clusterId, lastIndex } = log.status();
    const start = index === 'the beginning' ? startIndexOf(clusterId) : index;
    const entries: CommittedEntry[] = [];
    await log.start({
      membership: '',
      get appliedIndex() {
        return entries.at(-1)?.index ?? start;
      },
      apply: (batch) =>
        batch.map((entry) => (entries.push({ ...entry, data: entry.data && Buffer.from(entry.data) }), null)),
      ready: () => Promise.resolve(),
    });
    await log.stop();
    // Opening the copy appended entries for a new term.
    return entries.filter((entry) => entry.index <= lastIndex);
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

/** Replays a node's log from its first entry, and records the state hash at each index. */
export class Replay {
  readonly machine = new StateMachine(createRegistry());
  readonly #hashes = new Map<number, string>();

  async catchUp(dataDir: string): Promise<void> {
    const { position } = this.machine;
    const entries = await entriesAfter(position.index || 'the beginning', dataDir);
    const [first] = entries;
    if (position.index === 0 && first) this.machine.restore({ ...position, index: first.index - 1 }, '');
    for (const entry of entries) {
      this.machine.apply(entry);
      this.#hashes.set(
        entry.index,
        Replay.formatHashes(this.machine.position.rowHash, this.machine.position.auditHead.hash),
      );
    }
  }

  get entries(): number {
    return this.#hashes.size;
  }

  /** The row hash and the head of the audit chain. */
  hashAt(index: number): string | undefined {
    return this.#hashes.get(index);
  }

  static formatHashes(rowHash: unknown, auditHeadHash: unknown): string {
    return `${String(rowHash)} ${String(auditHeadHash)}`;
  }
}

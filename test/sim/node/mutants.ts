import type { Mutant } from '../mutants';

const server = (name: string) => `apps/server/src/storage/consensus/${name}.ts`;
const node = (name: string) => `libs/raft-node/src/${name}.ts`;

/**
 * Mutants for the single-node simulation, which covers the log and the database. They are applied while the sources
 * load.
 */
export const NODE_MUTANTS: readonly Mutant[] = [
  {
    name: 'one node: a changeset applied partially',
    file: 'apps/server/src/changes/changesets/item-errors.ts',
    find: '    }\n  }\n  throwIfAnyRejected(rejected);',
    replace: '    }\n  }',
  },
  {
    name: 'one node: sync skipped',
    file: node('wal/write-ahead-log'),
    find: 'active.file.writeAt(this.endOffset, frame);\n    active.file.sync();',
    replace: 'active.file.writeAt(this.endOffset, frame);',
  },
  {
    name: 'one node: apply before the local sync',
    file: 'libs/raft/src/log.ts',
    find: 'const hi = Math.min(this.committed, this.stableIndex()) + 1;',
    replace: 'const hi = this.committed + 1;',
  },
  {
    name: 'one node: a snapshot installed before its start marker',
    file: node('driver/log-writer'),
    find: 'await log.beginInstall({ index, term, configuration: encodeConfiguration(configuration) });\n    await install(snapshot);',
    replace:
      'await install(snapshot);\n    await log.beginInstall({ index, term, configuration: encodeConfiguration(configuration) });',
  },
  {
    name: 'one node: the end marker written before the snapshot is installed',
    file: node('driver/log-writer'),
    find: 'await install(snapshot);\n    await log.endInstall(index, term);',
    replace: 'await log.endInstall(index, term);\n    await install(snapshot);',
  },
  {
    name: 'one node: the install marker not synced',
    file: node('durable-log'),
    find: 'this.log.beginInstall(mark);\n      this.log.sync();',
    replace: 'this.log.beginInstall(mark);',
  },
  {
    name: 'one node: rows dequeued before a synchronous commit',
    file: server('persister/persister'),
    find: 'if (durable) {\n      this.#queue.dropSent();',
    replace: 'this.#queue.dropSent();\n    if (durable) {',
  },
  {
    name: 'one node: an asynchronous commit reported as durable',
    file: server('persister/persister'),
    find: 'this.#onCommit(durable);',
    replace: 'this.#onCommit(durable || from % 2 === 0);',
  },
  {
    name: 'one node: synchronous commits made asynchronously',
    file: server('persister/batch'),
    find: "${options.durable ? 'on' : 'off'}",
    replace: 'off',
  },
  {
    name: 'one node: a write-through that writes nothing',
    file: server('persister/batch'),
    find: 'await session.query(touchMeta, [index]);',
    replace: "await session.query('SELECT applied_index FROM raft_meta WHERE id = 1');",
  },
  {
    name: 'one node: commits lost in a crash not resent',
    file: server('persister/queue'),
    find: 'this.#sentGroupCount = sentCount;',
    replace: 'this.#sentGroupCount = Math.max(this.#sentGroupCount, sentCount);',
  },
  {
    name: 'one node: the applied index read without waiting for an orphaned transaction',
    file: server('persister/meta'),
    find: "'SELECT applied_index FROM raft_meta WHERE id = 1 FOR UPDATE'",
    replace: "'SELECT applied_index FROM raft_meta WHERE id = 1'",
  },
  {
    name: 'one node: an index reported as visible before it is sent',
    file: server('persister/persister'),
    find: 'if (this.#isConnected && index <= this.#queue.sentIndex)',
    replace: 'if (this.#isConnected && index <= this.#queue.lastIndex)',
  },
  {
    name: 'one node: an index reported as visible while disconnected',
    file: server('persister/persister'),
    find: 'if (this.#isConnected && index <= this.#queue.sentIndex)',
    replace: 'if (index <= this.#queue.sentIndex)',
  },
  {
    name: 'one node: the first change of a row wins, not the last',
    file: server('persister/batch'),
    find: 'else getOrCreate(latestChanges, table, () => new Map<string, PendingRow>()).set(key, pending);',
    replace:
      'else { const of = getOrCreate(latestChanges, table, () => new Map<string, PendingRow>()); if (!of.has(key)) of.set(key, pending); }',
  },
  {
    name: 'one node: a command outcome deleted too early',
    file: server('persister/batch'),
    find: 'values: [position.index - options.windowLength]',
    replace: 'values: [position.index - options.windowLength + 2]',
  },
  {
    name: 'one node: boot trusts commits that are not durable',
    file: server('restore-state'),
    find: 'if (meta) await forceDurable(session, meta.appliedIndex);',
    replace: '',
  },
  {
    name: 'one node: an interrupted snapshot install mistaken for a lost log',
    file: server('restore-state.checks'),
    find: 'if (appliedIndex === installingIndex) return;',
    replace: '',
  },
  {
    name: 'one node: an interrupted snapshot install not finished',
    file: node('driver/boot'),
    find: 'installing.index !== appliedIndex)',
    replace: 'installing.index >= 0)',
  },
  {
    name: 'one node: a snapshot committed asynchronously',
    file: server('snapshots/install-snapshot'),
    find: 'BEGIN; SET LOCAL synchronous_commit = on; SET',
    replace: 'BEGIN; SET LOCAL synchronous_commit = off; SET',
  },
  {
    name: 'one node: a snapshot installed without clearing existing rows',
    file: server('snapshots/install-snapshot'),
    find: "const isReplaced = kind === 'current' || ",
    replace: 'const isReplaced = ',
  },
  {
    name: 'one node: the persister keeps running during a snapshot install',
    file: server('node-state'),
    find: 'await this.#persister.stop();',
    replace: 'void this.#persister.stop();',
  },
  {
    name: 'one node: a database ahead of its log accepted',
    file: server('restore-state.checks'),
    find: 'if (appliedIndex > lastIndex) {',
    replace: 'if (appliedIndex > lastIndex + 1e9) {',
  },
  {
    name: 'one node: a database behind its log accepted',
    file: server('restore-state.checks'),
    find: 'if (appliedIndex + 1 < firstIndex) {',
    replace: 'if (appliedIndex + 1e9 < firstIndex) {',
  },
  {
    name: 'one node: a modified row accepted',
    file: server('restore-state'),
    find: 'if (rowHash === meta.rowHash) return;',
    replace: 'if (rowHash !== "") return;',
  },
  {
    name: 'one node: the log compacted up to the applied index',
    file: server('node-state'),
    find: 'onDurable: (index) => this.log.release(index),',
    replace: 'onDurable: () => this.log.release(this.appliedIndex),',
  },
  {
    name: 'one node: a commit in flight at boot mistaken for another writer’s',
    file: server('restore-state'),
    find: 'await readAppliedIndex(session);',
    replace: '',
  },
];

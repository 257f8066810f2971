import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export interface BuildMutation {
  readonly name: string;
  /** The path relative to `dist`. */
  readonly file: string;
  /** The source text to replace. It must occur exactly once in the file. */
  readonly original: string;
  readonly mutated: string;
  /** Environment variables that a node needs in order to reach the mutated line. */
  readonly variables?: Readonly<Record<string, string>>;
}

/** The leader serves reads from its own commit index, without the round that would reveal a newer leader. */
export const unconfirmedReads: BuildMutation = {
  name: 'unconfirmed-reads',
  file: 'libs/raft/src/read-index.js',
  original: 'if (log.committed < noOpIndex) this.readsBeforeNoOp.push(origin);',
  mutated:
    'if (log.committed < noOpIndex) this.readsBeforeNoOp.push(origin); else if (true) this.respond(origin, log.committed);',
};

/** The fast path serves reads from the node's state without confirming it. */
export const unconfirmedFastReads: BuildMutation = {
  name: 'unconfirmed-fast-reads',
  file: 'apps/server/src/delivery/read/fast/node-read-source.js',
  original: 'observeRound)(this.node.observation, this.node.barrier.confirm());',
  mutated: 'observeRound)(this.node.observation, Promise.resolve());',
};

/** Read workers sync with the node, but do not wait for a confirmed round. */
export const unconfirmedWorkers: BuildMutation = {
  name: 'unconfirmed-workers',
  file: 'apps/server/src/delivery/read/workers/replica.js',
  original: "return this.#requestConfirmation('linearizable');",
  mutated: "return this.#requestConfirmation('local');",
  variables: { READ_WORKERS: '1' },
};

/** A node serves `local` reads from state of any age, ignoring `maxStaleness`. */
export const unboundedStaleness: BuildMutation = {
  name: 'unbounded-staleness',
  file: 'apps/server/src/storage/consensus/read-barrier.js',
  original: 'if (maxStalenessMs !== null && this.ageMs > maxStalenessMs)',
  mutated: 'if (false)',
};

/** The items of a changeset are written one at a time, each in its own log entry. */
export const changesetsItemByItem: BuildMutation = {
  name: 'changesets-item-by-item',
  file: 'apps/server/src/changes/changesets/changeset-writer.js',
  original: 'return (0, _validateandpropose.validateAndPropose)(this.consensus, command, prepare, context);',
  mutated: `{
    const { items: all, ...shared } = await prepare();
    const done = [];
    let last;
    for (const [n, item] of all.entries()) {
      const one = { ...shared, changesetId: shared.changesetId + n, items: [item] };
      last = await this.consensus.execute(_applychangesetcommand.applyChangeset, one, { ...context, commandId: context.commandId + n });
      done.push(...(last.result.items ?? []));
    }
    return { ...last, result: { ...last.result, items: done } };}`,
};

/** Copies the current build with one line mutated, and returns the path of its main.js. */
export function writeMutatedBuild(directory: string, { name, file, original, mutated }: BuildMutation): string {
  const built = join(directory, name);
  cpSync(join(process.cwd(), 'dist'), join(built, 'dist'), { recursive: true });
  symlinkSync(join(process.cwd(), 'node_modules'), join(built, 'node_modules'));
  const path = join(built, 'dist', file);
  const code = readFileSync(path, 'utf8');
  if (code.split(original).length !== 2)
    throw new Error(`the line to mutate does not occur exactly once in ${path}: ${original}`);
  writeFileSync(path, code.replace(original, mutated));
  return join(built, 'dist', 'apps', 'server', 'src', 'main.js');
}

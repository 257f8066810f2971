import { checkEntry, type Configuration, configuration as noMembers, type Position } from '@config-guardian/raft';
import type { DurableLog, OpenedLog } from '../durable-log';
import { fromLogEntry } from '../entry-codec';
import { LogMismatch } from '../log-mismatch';
import type { LogConsumer } from '../replicated-log';
import { LogCache } from './log-cache';

const READ_CHUNK_BYTES = 1 << 20;

interface LogRange {
  readonly firstIndex: number;
  readonly previousTerm: number;
  readonly lastIndex: number;
}

/**
 * Loads the log at startup. Completes an interrupted snapshot installation if the database already has the snapshot,
 * and otherwise keeps the old log. Rejects with LogMismatch if the log and the database do not match.
 */
export async function readLog(
  log: DurableLog,
  opened: OpenedLog,
  consumer: Pick<LogConsumer<unknown>, 'appliedIndex' | 'membership'>,
) {
  const { appliedIndex } = consumer;
  const range = await finishInstall(log, opened, appliedIndex);
  assertLogMatchesDatabase(range, opened, appliedIndex);
  const appliedConfiguration = lastAppliedConfiguration(opened, consumer);
  const cache = new LogCache(appliedConfiguration.configuration);
  cache.beginAfter({ index: range.firstIndex - 1, term: range.previousTerm }, appliedConfiguration.configuration);
  while (cache.lastIndex() < range.lastIndex) {
    const entries = (await log.read(cache.lastIndex() + 1, READ_CHUNK_BYTES)).map(fromLogEntry);
    if (entries.length === 0) throw new Error(`The log ends before entry ${range.lastIndex}.`);
    cache.onWritten({ hardState: null, entries });
  }
  cache.boot({ ...opened.hardState, commit: appliedIndex }, appliedConfiguration);
  return cache;
}

async function finishInstall(log: DurableLog, opened: OpenedLog, appliedIndex: number): Promise<LogRange> {
  const { installing, firstIndex, previousTerm, lastIndex } = opened;
  if (installing === null || installing.index !== appliedIndex) return { firstIndex, previousTerm, lastIndex };
  const { index, term } = installing;
  const entry = index >= firstIndex && index <= lastIndex ? (await log.read(index, 0))[0] : undefined;
  const keepsSuffix = entry?.term === term || (index === firstIndex - 1 && previousTerm === term);
  await log.endInstall(index, term);
  return { firstIndex: index + 1, previousTerm: term, lastIndex: keepsSuffix ? lastIndex : index };
}

function assertLogMatchesDatabase(
  { firstIndex, lastIndex }: LogRange,
  { identity }: OpenedLog,
  appliedIndex: number,
): void {
  const positions =
    `The log has entries ${firstIndex} to ${lastIndex} (cluster ${identity.clusterId}) and the database has ` +
    `applied ${appliedIndex}`;
  if (appliedIndex > lastIndex) {
    throw new LogMismatch(
      `The database is ahead of the log. ${positions}. The log was lost, replaced or restored from an older backup. ` +
        'Restore DATA_DIR and the database from the same point in time. Nothing was changed.',
    );
  }
  if (appliedIndex < firstIndex - 1) {
    throw new LogMismatch(
      `The database is behind the log's first entry. ${positions}, so the entries in between are missing. The ` +
        'database is empty or an old copy, and no other node is running that could send a snapshot. In a cluster, ' +
        'start the other nodes and restart this one. Otherwise put the latest database back, or restore a backup ' +
        'into an empty DATA_DIR.',
    );
  }
}

/**
 * Returns the last configuration that the consumer applied, or the log's initial configuration if it has applied none.
 */
function lastAppliedConfiguration(
  { configuration }: OpenedLog,
  { membership, appliedIndex }: Pick<LogConsumer<unknown>, 'appliedIndex' | 'membership'>,
): Position & { readonly configuration: Configuration } {
  if (membership !== '')
    return { index: appliedIndex, term: 0, configuration: parseConfiguration(membership, appliedIndex) };
  if (configuration === null) return { index: 0, term: 0, configuration: noMembers([]) };
  const { index, data } = configuration;
  return { index, term: 0, configuration: parseConfiguration(Buffer.from(data).toString(), index) };
}

function parseConfiguration(text: string, index: number): Configuration {
  try {
    const value: unknown = JSON.parse(text);
    const entry = checkEntry({ type: 'configuration', index: Math.max(index, 1), term: 1, configuration: value });
    if (entry.type === 'configuration') return entry.configuration;
  } catch (error) {
    throw new LogMismatch(
      `The membership stored at index ${index} cannot be read (${String(error)}): ${text}. It was written by ` +
        'another release, or is corrupt.',
    );
  }
  throw new LogMismatch(`The membership stored at index ${index} is invalid: ${text}.`);
}

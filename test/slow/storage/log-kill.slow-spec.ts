import { createHash } from 'node:crypto';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdirSync, openSync, readdirSync, readFileSync, readSync, writeFileSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { aTemporaryDirectory } from '../../../libs/raft-node/test/wal-fixtures';
import { compileSources } from '../../../libs/raft-node/test/compiled-sources';
import type * as Library from '../../../libs/raft-node/src/index';
import { RecordingConsumer } from '../../../libs/raft-node/test/recording-consumer';
import { cases } from '../../support/runner/cases';

const CHILD = join(__dirname, '..', '..', '..', 'libs', 'raft-node', 'test', 'writing-child.cjs');
const SETTINGS = { segmentBytes: 256 << 10, keptEntries: 256 };
const KILLS = Number(process.env.WAL_KILLS ?? cases(3));

describe('the log on a worker thread and a real file system', () => {
  let sandbox: ReturnType<typeof aTemporaryDirectory>;
  let entryPoint: string;
  let raftNode: typeof Library;
  let dataDir: string;

  beforeAll(async () => {
    sandbox = aTemporaryDirectory();
    entryPoint = compileSources(join(sandbox.directory, 'library'));
    raftNode = (await import(entryPoint)) as typeof Library;
  });
  afterAll(() => sandbox.remove());
  beforeEach(() => {
    dataDir = join(sandbox.directory, `data-${Math.trunc(performance.now() * 1000)}`);
    mkdirSync(dataDir);
  });

  function open(): ReturnType<typeof raftNode.openRaftLog<string>> {
    const onFatal = (error: Error): void => {
      throw error;
    };
    return raftNode.openRaftLog<string>({
      directory: dataDir,
      nodeId: 'node-1',
      initialLog: { ...raftNode.singleNodeLog('node-1'), startIndex: 0 },
      onFatal,
      limits: SETTINGS,
    });
  }

  function hashFilesIn(directory: string): Map<string, string> {
    const digest = (name: string): string =>
      createHash('sha256')
        .update(readFileSync(join(directory, name)))
        .digest('hex');
    return new Map(readdirSync(directory).map((name) => [name, digest(name)]));
  }

  /** Starts a writing child, kills it at a random moment, and returns the acknowledgements that it printed. */
  async function runAndKillChild(): Promise<Map<number, string>> {
    const child = spawn(process.execPath, [CHILD, entryPoint, dataDir, JSON.stringify(SETTINGS)], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    let output = '';
    child.stdout.setEncoding('utf8').on('data', (chunk: string) => (output += chunk));
    await once(child.stdout, 'data');
    await sleep(Math.random() * 400);
    child.kill('SIGKILL');
    await once(child, 'close');
    return parseAcknowledgements(output);
  }

  function parseAcknowledgements(output: string): Map<number, string> {
    const lines = output.split('\n').slice(1, -1);
    return new Map(lines.map((line) => [Number(line.slice(0, line.indexOf(' '))), line.slice(line.indexOf(' ') + 1)]));
  }

  /** Finds the acknowledged entries that are missing from the log. */
  async function findLost(acknowledged: ReadonlyMap<number, string>) {
    const log = await open();
    const consumer = new RecordingConsumer();
    await log.start(consumer);
    const stored = new Map(
      consumer.entries.map(({ index, data: stored }) => [
        index,
        stored === null ? null : Buffer.from(stored).toString().trim(),
      ]),
    );
    return { lost: [...acknowledged].filter(([index, text]) => stored.get(index) !== text), consumer, log };
  }

  it('writes nothing after a pause in which another process took its lock, and acknowledges only what is on disk', async () => {
    const child = spawn(process.execPath, [CHILD, entryPoint, dataDir, JSON.stringify(SETTINGS)], {
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    let [output, errors] = ['', ''];
    child.stdout.setEncoding('utf8').on('data', (chunk: string) => (output += chunk));
    child.stderr.setEncoding('utf8').on('data', (chunk: string) => (errors += chunk));
    const closed = once(child, 'close');
    while (parseAcknowledgements(output).size < 40) await once(child.stdout, 'data');
    child.kill('SIGSTOP');
    // As if the owner ran in another container, where only its heartbeat shows whether it is alive.
    const lock = join(dataDir, 'lock');
    const owner = JSON.parse(readFileSync(lock, 'utf8')) as { world: string };
    writeFileSync(lock, JSON.stringify({ ...owner, world: `${owner.world.split(' ')[0]} pid:[1]` }));
    const unlock = await raftNode.lockDirectory(dataDir);
    const before = hashFilesIn(dataDir);
    child.kill('SIGCONT');
    expect(await closed).toEqual([null, 'SIGKILL']);
    expect(errors).toContain(`was taken by process ${process.pid}`);
    expect(hashFilesIn(dataDir)).toEqual(before);
    unlock();
    // After the pause, the child may still acknowledge entries that were committed before it.
    const acknowledged = parseAcknowledgements(output);
    const { lost, log } = await findLost(acknowledged);
    expect(lost).toEqual([]);
    await log.stop();
  });

  it('keeps every acknowledged proposal exactly once and in order after each kill -9, and reopens unattended', async () => {
    const acknowledged = new Map<number, string>();
    // On a slow disk, some children are killed before they acknowledge anything, so more rounds may be needed.
    for (let round = 0; round < KILLS || acknowledged.size <= KILLS * 10; round += 1) {
      for (const [index, text] of await runAndKillChild()) acknowledged.set(index, text);
    }
    expect(acknowledged.size).toBeGreaterThan(KILLS * 10);
    const { lost, consumer, log } = await findLost(acknowledged);
    expect(consumer.entries.map(({ index }) => index)).toEqual(consumer.entries.map((_, position) => position + 1));
    expect(lost).toEqual([]);
    expect(new Set(consumer.commands).size).toBe(consumer.commands.length);
    // There may be more terms than kills, because elections are repeated on a slow disk.
    expect(log.status().term).toBeGreaterThan(KILLS);
    await log.stop();
  });

  it('releases segments, resumes after a restart, and rejects a consumer that is too far behind', async () => {
    const log = await open();
    const consumer = new RecordingConsumer();
    await log.start(consumer);
    for (let round = 0; round < 30; round += 1) {
      await Promise.all(Array.from({ length: 100 }, (_, i) => log.propose(Buffer.from(`${i}`.padEnd(300)))));
    }
    log.release(consumer.appliedIndex);
    await log.stop();
    const reopened = await open();
    const { firstIndex, lastIndex } = reopened.status();
    expect(firstIndex).toBeGreaterThan(2_000);
    expect(lastIndex).toBe(3_001);
    await expect(reopened.start(new RecordingConsumer(0))).rejects.toThrow(raftNode.LogMismatch);
    const laggingConsumer = new RecordingConsumer(firstIndex - 1);
    await reopened.start(laggingConsumer);
    expect(laggingConsumer.appliedIndex).toBe(3_002);
    await reopened.stop();
  });

  it('reports corruption with the file and offset across the thread boundary', async () => {
    const log = await open();
    await log.start(new RecordingConsumer());
    await log.propose(Buffer.from('x'.repeat(300)));
    await log.propose(Buffer.from('y'.repeat(300)));
    await log.stop();
    const file = openSync(join(dataDir, '0000000000000001.wal'), 'r+');
    const byte = Buffer.alloc(1);
    readSync(file, byte, 0, 1, 700);
    byte[0]! ^= 1;
    writeSync(file, byte, 0, 1, 700);
    closeSync(file);
    const failure = await open().catch((error: unknown) => error);
    expect(failure).toBeInstanceOf(raftNode.LogDamaged);
    expect(String(failure)).toMatch(/0000000000000001\.wal at byte \d+: .*valid one follows/);
  });

  it('cannot be opened twice', async () => {
    const log = await open();
    await expect(open()).rejects.toThrow(raftNode.DirectoryInUse);
    await log.stop();
    await (await open()).stop();
  });
});

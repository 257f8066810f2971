import {
  DirectoryInUse,
  type FileSystem,
  type LogContinuation,
  memberId,
  type OpenFile,
  RealFileSystem,
  StoppedLog,
  writeContinuedLog,
} from '@config-guardian/raft-node';
import { cpSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import 'reflect-metadata';
import type { DataSource } from 'typeorm';
import { aMigratedDatabase, identity, openedDataSource, PersistedNode } from '../../support/storage/persisted-node';
import type { TestDatabase } from '../../support/postgres/postgres';
import { fastDirectory } from '../../support/postgres/postgres-directory';
import { recoverLogSwap, swapLog } from '../../../apps/server/src/storage/consensus/log/log-swap';

const nextIdentity = { clusterId: 'cluster-2', nodeId: 'node-1', incarnation: 'second' };
const continuationOf = (logIdentity: typeof identity, index: number): LogContinuation => ({
  identity: logIdentity,
  configuration: {
    voters: [memberId(logIdentity.nodeId, logIdentity.incarnation)],
    learners: [],
    outgoing: [],
    learnersNext: [],
    autoLeave: false,
  },
  after: { index, term: 1 },
  entries: [{ index: index + 1, term: 1, kind: 'no-op', data: new Uint8Array(0) }],
});

class Crash extends Error {}

const isCrash = (error: unknown): boolean =>
  error instanceof Crash || (error instanceof Error && error.cause instanceof Crash);

/** A file system that crashes before its n-th operation and fails every later one. */
class CrashInjector {
  steps = 0;
  constructor(private readonly dieBefore: number) {}

  step(): void {
    if (this.steps >= this.dieBefore) throw new Crash();
    this.steps += 1;
  }

  get fileSystem(): FileSystem {
    const real = new RealFileSystem();
    const step = this.step.bind(this);
    const withCrashPoint =
      <Arguments extends unknown[], Result>(work: (...args: Arguments) => Result) =>
      (...args: Arguments): Result => {
        step();
        return work(...args);
      };
    const file = (opened: OpenFile): OpenFile => ({
      size: opened.size,
      readAt: (position, length) => opened.readAt(position, length),
      writeAt: withCrashPoint((position, bytes) => opened.writeAt(position, bytes)),
      sync: withCrashPoint(() => opened.sync()),
      close: () => opened.close(),
    });
    return {
      makeDirectory: withCrashPoint((directory) => real.makeDirectory(directory)),
      list: (directory) => real.list(directory),
      create: withCrashPoint((path, size) => file(real.create(path, size))),
      open: (path) => file(real.open(path)),
      rename: withCrashPoint((from, to) => real.rename(from, to)),
      remove: withCrashPoint((path) => real.remove(path)),
      syncDirectory: withCrashPoint((directory) => real.syncDirectory(directory)),
      lock: (directory) => real.lock(directory),
    };
  }
}

describe('swapping a log and a database together', () => {
  let database: TestDatabase;
  let dataSource: DataSource;
  let directory: string;
  let template: string;
  let log: string;

  beforeAll(async () => {
    template = mkdtempSync(join(fastDirectory(), 'config-guardian-swap-'));
    writeContinuedLog(template, continuationOf(identity, 0));
    database = await aMigratedDatabase();
    dataSource = await openedDataSource(database.url);
    const node = await PersistedNode.boot(dataSource);
    await node.persister.stop();
  });
  afterAll(async () => {
    await dataSource.destroy();
    await database.drop();
    rmSync(template, { recursive: true });
  });

  const assignDatabaseTo = ({ clusterId, nodeId, incarnation }: typeof identity) =>
    dataSource.query('UPDATE raft_meta SET cluster_id = $1, node_id = $2, incarnation = $3', [
      clusterId,
      nodeId,
      incarnation,
    ]);

  beforeEach(async () => {
    directory = mkdtempSync(join(fastDirectory(), 'config-guardian-swap-'));
    log = join(directory, 'log');
    await assignDatabaseTo(identity);
  });
  afterEach(() => rmSync(directory, { recursive: true }));

  const reset = async (): Promise<void> => {
    rmSync(directory, { recursive: true });
    cpSync(template, log, { recursive: true });
    await assignDatabaseTo(identity);
  };

  async function swap(injector: CrashInjector): Promise<'done' | 'crashed'> {
    try {
      await swapLog(
        log,
        continuationOf(nextIdentity, 500),
        async () => {
          injector.step();
          await assignDatabaseTo(nextIdentity);
        },
        injector.fileSystem,
      );
      return 'done';
    } catch (error) {
      if (isCrash(error)) return 'crashed';
      throw error;
    }
  }

  async function expectConsistent(): Promise<string> {
    const [owner] = await dataSource.query<{ cluster_id: string }[]>('SELECT cluster_id FROM raft_meta');
    const opened = await StoppedLog.open(log);
    const { clusterId } = opened.identity;
    const { firstIndex, lastIndex } = opened;
    opened.close();
    expect(clusterId).toBe(owner?.cluster_id);
    expect([firstIndex, lastIndex]).toEqual(clusterId === nextIdentity.clusterId ? [501, 501] : [1, 1]);
    expect(existsSync(`${log}.next`)).toBe(false);
    return clusterId;
  }

  it('leaves both old or both new after a crash at any step', async () => {
    const outcomes: string[] = [];
    for (let steps = 0; ; steps += 1) {
      await reset();
      if ((await swap(new CrashInjector(steps))) === 'done') break;
      await recoverLogSwap(log, dataSource);
      outcomes.push(await expectConsistent());
    }
    expect(await expectConsistent()).toBe(nextIdentity.clusterId);
    const commitPoint = outcomes.indexOf(nextIdentity.clusterId);
    expect(commitPoint).toBeGreaterThan(10);
    expect(outcomes.length - commitPoint).toBeGreaterThanOrEqual(4);
    expect(new Set(outcomes.slice(0, commitPoint))).toEqual(new Set([identity.clusterId]));
    expect(new Set(outcomes.slice(commitPoint))).toEqual(new Set([nextIdentity.clusterId]));
    expect(readdirSync(directory).sort()).toEqual(['log', expect.stringMatching(/^log\.before-/)]);
  });

  it('stays consistent when recovery itself crashes', async () => {
    await reset();
    const total = new CrashInjector(Infinity);
    await swap(total);
    for (let stepsLeft = 1; stepsLeft <= 6; stepsLeft += 1) {
      for (let steps = 0; ; steps += 1) {
        await reset();
        expect(await swap(new CrashInjector(total.steps - stepsLeft))).toBe('crashed');
        const recovery = recoverLogSwap(log, dataSource, new CrashInjector(steps).fileSystem).catch(
          (error: unknown) => {
            if (isCrash(error)) return 'crashed';
            throw error;
          },
        );
        if ((await recovery) !== 'crashed') break;
        await recoverLogSwap(log, dataSource);
        await expectConsistent();
      }
    }
  });

  it('works when there was no previous log', async () => {
    expect(await swap(new CrashInjector(Infinity))).toBe('done');
    expect(await expectConsistent()).toBe(nextIdentity.clusterId);
    expect(readdirSync(directory)).toEqual(['log']);
  });

  it('changes nothing if the database matches neither log, because it may be the wrong database', async () => {
    await reset();
    await swap(new CrashInjector(Infinity));
    cpSync(log, `${log}.next`, { recursive: true });
    await assignDatabaseTo({ ...identity, clusterId: 'cluster-3' });
    await expect(recoverLogSwap(log, dataSource)).resolves.toBe('none');
    expect(existsSync(`${log}.next`)).toBe(true);
  });

  it('is not recovered while another process is swapping', async () => {
    await reset();
    cpSync(template, `${log}.next`, { recursive: true });
    const unlock = await new RealFileSystem().lock(directory);
    await expect(recoverLogSwap(log, dataSource)).rejects.toThrow(DirectoryInUse);
    unlock();
  });
});

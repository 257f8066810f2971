import {
  asCommitted,
  type CommittedEntry,
  DirectoryInUse,
  type LogEntry,
  memberId,
  openRaftLog,
  startIndexOf,
  StoppedLog,
  writeContinuedLog,
} from '@config-guardian/raft-node';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import 'reflect-metadata';
import type { DataSource } from 'typeorm';
import { aMigratedDatabase, identity, openedDataSource } from '../../../../../test/support/storage/persisted-node';
import type { TestDatabase } from '../../../../../test/support/postgres/postgres';
import { fastDirectory } from '../../../../../test/support/postgres/postgres-directory';
import { databaseRows } from '../../../../../test/support/storage/state-rows';
import { announceMember } from '../cluster/commands/announce-member.command';
import type { CommandDefinition } from '../../storage/consensus/command';
import { encodeEnvelope } from '../../storage/consensus/envelope';
import { Persister } from '../../storage/consensus/persister/persister';
import { restoreState } from '../../storage/consensus/restore-state';
import { formerClusters } from '../../storage/consensus/succession/former-clusters.table';
import { IssuedIndexes } from '../../storage/consensus/succession/issued-indexes';
import type { StateMachine } from '../../storage/consensus/state-machine';
import type { NodeDatabase } from '../../storage/database/node-database';
import { createRegistry } from '../app/features';
import { createProject } from '../../access/projects/commands/create-project.command';
import { createFirstAdmin } from '../../access/users/commands/create-first-admin.command';
import { requireEmptyCluster } from './empty-cluster.rules';
import { NotRecoverable, recover, planRecovery } from './recover-node';
import { StoppedNode } from './stopped-node';

const members = ['node-1#first', 'node-2#first', 'node-3#first'].map((member) => {
  const [nodeId, incarnation] = member.split('#') as [string, string];
  return memberId(nodeId, incarnation);
});
const toConfiguration = (voters: typeof members) => ({
  voters,
  learners: [],
  outgoing: [],
  learnersNext: [],
  autoLeave: false,
});

const withHeader = (data: Uint8Array): Uint8Array => {
  const header = Buffer.alloc(20);
  header.writeBigUInt64LE(BigInt(Date.UTC(2026, 0, 1)), 0);
  return Buffer.concat([header, data]);
};

/** Builds a sequence of log entries. */
class LogBuilder {
  readonly all: LogEntry[] = [];
  #add(kind: LogEntry['kind'], data: Uint8Array): this {
    this.all.push({ index: this.all.length + 1, term: 3, kind, data });
    return this;
  }
  noOp(): this {
    return this.#add('no-op', new Uint8Array(0));
  }
  configuration(voters: typeof members): this {
    return this.#add('configuration', Buffer.from(JSON.stringify(toConfiguration(voters))));
  }
  command<Payload extends object>(
    { type, version }: Pick<CommandDefinition<Payload>, 'type' | 'version'>,
    payload: Payload,
    actor: string | null = null,
  ): this {
    const id = `command-${this.all.length + 1}`;
    const envelope = { id, type, version, actor, requestId: id, trace: null, fingerprint: id, birthIndex: 0, payload };
    return this.#add('command', withHeader(encodeEnvelope(envelope)));
  }
  admin(): this {
    return this.command(createFirstAdmin, { userId: 'admin', email: 'admin@example.com', passwordHash: 'hash' });
  }
  project(name: string): this {
    const payload = { projectId: name, name, description: null, apiKeyHash: `hash of ${name}`, apiKeyHint: 'abcd' };
    return this.command(createProject, payload, 'admin');
  }
  announce(nodeId: string): this {
    const [raftAddress, apiAddress] = [`${nodeId}:7400`, `http://${nodeId}:8080`];
    const payload = { nodeId, incarnation: 'first', raftAddress, apiAddress, version: '0.1.0', clusterVersion: 1 };
    return this.command(announceMember, payload);
  }
}

describe('StoppedNode', () => {
  let database: TestDatabase;
  let source: DataSource;
  let dataDir: string;

  beforeEach(async () => {
    dataDir = mkdtempSync(join(fastDirectory(), 'config-guardian-stopped-'));
    database = await aMigratedDatabase();
    source = await openedDataSource(database.url);
  });
  afterEach(async () => {
    await source.destroy();
    await database.drop();
    rmSync(dataDir, { recursive: true });
  });

  const open = (nodeId = 'node-1'): Promise<StoppedNode> => {
    const nodeDatabase = { start: () => Promise.resolve(source), stop: () => Promise.resolve() };
    return StoppedNode.open({ nodeId, dataDir }, createRegistry(), nodeDatabase as unknown as NodeDatabase);
  };

  /** Sets up a stopped node with all entries in its log and the first `stored` entries in its database. */
  async function setUpStoppedNode({ all }: LogBuilder, stored: number, voters = members): Promise<void> {
    const configuration = toConfiguration(voters);
    writeContinuedLog(join(dataDir, 'log'), { identity, configuration, after: { index: 0, term: 0 }, entries: all });
    const range = { firstIndex: 1, lastIndex: all.length };
    const machine = await restoreState(source, createRegistry(), identity, range);
    await persist(machine, all.slice(0, stored).map(asCommitted));
  }

  async function persist(machine: StateMachine, entries: readonly CommittedEntry[]): Promise<void> {
    const persister = new Persister(source, machine.registry.tables, {
      windowLength: machine.window.length,
      onFatal: (error) => {
        throw error;
      },
      onDurable: () => undefined,
      log: { warn: () => undefined, error: () => undefined },
    });
    persister.start(machine.position);
    const applied = entries.map((entry) => machine.apply(entry));
    persister.enqueue(applied, machine.position, machine.membership);
    await persister.waitForFlush(machine.position.index);
    await persister.stop();
  }

  /** Starts the log as the node would, and returns the state machine once it has caught up. */
  async function startNode(): Promise<StateMachine> {
    const log = await openRaftLog<null>({
      directory: join(dataDir, 'log'),
      nodeId: 'node-1',
      onFatal: (error) => {
        throw error;
      },
    });
    const machine = await restoreState(source, createRegistry(), log.identity, log.status());
    await log.start({
      get appliedIndex() {
        return machine.position.index;
      },
      get membership() {
        return machine.membership;
      },
      apply: (entries) => entries.map((entry) => (machine.apply(entry), null)),
      ready: () => Promise.resolve(),
    });
    expect(log.status().voters).toEqual(['node-1']);
    await log.stop();
    return machine;
  }

  const sampleEntries = (): LogBuilder =>
    new LogBuilder()
      .noOp()
      .admin()
      .announce('node-1')
      .announce('node-2')
      .project('stored')
      .announce('node-3')
      .project('only in the log')
      .configuration(members);

  it('recovers as a single-node cluster with all data from its database and log', async () => {
    await setUpStoppedNode(sampleEntries(), 5);
    const node = await open();
    const recovery = await planRecovery(node);
    expect(recovery).toMatchObject({ identity, lastIndex: 8, lastTerm: 3, stored: { index: 5 } });
    expect(recovery.otherMembers.map(({ nodeId, row }) => [nodeId, row?.raftAddress])).toEqual([
      ['node-2', 'node-2:7400'],
      ['node-3', 'node-3:7400'],
    ]);
    const startedAtMs = Date.now();
    const newIdentity = await recover(node, recovery);
    await node.close();
    expect(newIdentity.clusterId).not.toBe(identity.clusterId);
    expect(newIdentity.incarnation).not.toBe(identity.incarnation);
    expect(readdirSync(dataDir)).toContainEqual(expect.stringMatching(/^log\.before-/));

    const { state, position, membership } = await startNode();
    expect([...state.tables].find(({ definition }) => definition.name === 'cluster_members')?.size).toBe(0);
    expect([...state.tables].find(({ definition }) => definition.name === 'projects')?.size).toBe(2);
    // Two entries follow: the succession, and the no-op that starts the only voter's term.
    const startIndex = startIndexOf(newIdentity.clusterId, 8);
    expect(position.index).toBe(startIndex + 2);
    expect([...state.of(formerClusters).all()]).toMatchObject([
      { clusterId: identity.clusterId, succession: 'recovered', lastIndex: 8, nextIndex: startIndex + 1 },
    ]);
    const recoveredAt = state.of(formerClusters).get(identity.clusterId)?.createdAt ?? '';
    expect(Date.parse(recovery.lastAt)).toBeLessThan(startedAtMs);
    expect(Date.parse(recoveredAt)).toBeGreaterThanOrEqual(startedAtMs);
    expect(JSON.parse(membership)).toMatchObject({ voters: [memberId('node-1', newIdentity.incarnation)] });
    expect((await databaseRows(source))['cluster_members']).toEqual([]);
  });

  it('writes log-only entries to the database and never reuses an index of the old cluster', async () => {
    await setUpStoppedNode(sampleEntries(), 2);
    const node = await open();
    const { clusterId } = await recover(node, await planRecovery(node));
    await node.close();
    expect((await databaseRows(source))['projects']).toHaveLength(2);
    const log = await StoppedLog.open(join(dataDir, 'log'));
    const start = { index: startIndexOf(clusterId, 8), term: 3 };
    expect([...log.entriesAfter(start)].map(({ index, term, kind }) => [index, term, kind])).toEqual([
      [start.index + 1, 3, 'command'],
    ]);
    log.close();
    const machine = await startNode();
    const issued = new IssuedIndexes(clusterId, () => machine);
    expect(issued.firstOwnIndex).toBe(start.index + 1);
    expect(() => issued.rejectForeignIndex(8)).not.toThrow();
    expect(() => issued.rejectForeignIndex(9)).toThrow('former cluster');
    expect(() => issued.rejectForeignIndex(start.index)).toThrow('former cluster');
    expect(() => issued.rejectForeignIndex(start.index + 1)).not.toThrow();
  });

  it('records that the new cluster replaces the old one, and those that the old one replaced', async () => {
    await setUpStoppedNode(sampleEntries(), 5);
    const node = await open();
    node.replacementFiles.recordReplacedClusters(identity.clusterId, ['oldest']);
    node.replacementFiles.recordReplacedClusters('the cluster of a failed restore', ['production']);
    const { clusterId } = await recover(node, await planRecovery(node));
    await node.close();
    expect(node.replacementFiles.clustersReplacedBy(clusterId)).toEqual([identity.clusterId, 'oldest']);
  });

  it('refuses to recover a cluster that was already replaced', async () => {
    await setUpStoppedNode(sampleEntries(), 5);
    const node = await open();
    node.replacementFiles.recordSuccessor(identity.clusterId, 'newer');
    await expect(planRecovery(node)).rejects.toThrow(/already replaced by cluster newer.*delete .*replaced\.json/);
    await node.close();
  });

  it('changes nothing when a recovery is only planned', async () => {
    await setUpStoppedNode(sampleEntries(), 5);
    const node = await open();
    await planRecovery(node);
    await node.close();
    expect(readdirSync(dataDir)).toEqual(['log']);
    const log = await StoppedLog.open(join(dataDir, 'log'));
    expect(log.identity).toEqual(identity);
    log.close();
  });

  it("rejects another node's NODE_ID, which would count this node as lost", async () => {
    await setUpStoppedNode(sampleEntries(), 5);
    await expect(open('node-2')).rejects.toThrow(/belongs to node node-1, not to node-2.*set NODE_ID=node-1/);
    await (await open()).close();
  });

  it('needs no recovery when it is the only member', async () => {
    await setUpStoppedNode(new LogBuilder().noOp().admin(), 1, members.slice(0, 1));
    const node = await open();
    await expect(planRecovery(node)).rejects.toThrow(NotRecoverable);
    await node.close();
  });

  it('is not empty when a project is in the log but not yet in the database', async () => {
    await setUpStoppedNode(new LogBuilder().noOp().admin().project('shop'), 2, members.slice(0, 1));
    const node = await open();
    const { machine, stored } = await node.state();
    expect(stored.index).toBe(2);
    expect(() => requireEmptyCluster(machine.state, 1)).toThrow('The cluster has 1 project.');
    await node.close();
  });

  it('is empty with only the first administrator, but not with a second member', async () => {
    await setUpStoppedNode(new LogBuilder().noOp().admin().announce('node-1'), 1, members.slice(0, 1));
    const node = await open();
    const { machine } = await node.state();
    requireEmptyCluster(machine.state, node.membersOf(machine).length);
    expect(() => requireEmptyCluster(machine.state, 2)).toThrow('The cluster has 2 members.');
    await node.close();
  });

  it('cannot be opened while the node is running', async () => {
    await setUpStoppedNode(sampleEntries(), 5);
    const running = await StoppedLog.open(join(dataDir, 'log'));
    await expect(open()).rejects.toThrow(DirectoryInUse);
    running.close();
    const node = await open();
    await expect(open()).rejects.toThrow(DirectoryInUse);
    await node.close();
  });
});

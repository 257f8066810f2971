import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { memberId } from '@config-guardian/raft';
import { eventually } from '../../../../test/support/common/eventually';
import { PeerError } from '../transport/transport';
import { Formation, FormationError } from './formation';
import { decodeJson, encodeJson } from './formation-messages';
import { type InitialLog, membersOf } from './formation-plan';
import { startIndexOf } from './start-index';

const ids = ['node-1', 'node-2', 'node-3'];
const peers = new Map(ids.map((id) => [id, `127.0.0.1:${id}`]));

/** Nodes that call each other directly. A node can be down, and requests can be made to fail after a given number. */
class Nodes {
  readonly root = mkdtempSync(join(tmpdir(), 'config-guardian-formation-'));
  readonly handlers = new Map<string, (method: string, body: Uint8Array) => Uint8Array>();
  readonly logs = new Map<string, InitialLog>();
  readonly messages: string[] = [];
  readonly shutdown = new AbortController();
  /** How many more requests are delivered before the network fails. Negative means no limit. */
  requestsUntilFailure = -1;

  formation(nodeId: string, members: ReadonlyMap<string, string> = peers): Formation {
    const directory = mkdtempSync(join(this.root, `${nodeId}-`));
    return this.formationIn(directory, nodeId, members);
  }

  formationIn(directory: string, nodeId: string, members: ReadonlyMap<string, string> = peers): Formation {
    const formation = new Formation({
      nodeId,
      peers: members,
      directory,
      log: (message) => this.messages.push(message),
    });
    this.handlers.set(nodeId, (method, body) => formation.handleRequest(method, body));
    return formation;
  }

  /** Runs a node's formation and then marks the node as having a log. */
  async run(nodeId: string, formation: Formation, signal = AbortSignal.timeout(120_000)): Promise<InitialLog> {
    const initialLog = await formation.run(this, AbortSignal.any([this.shutdown.signal, signal]));
    this.setLog(nodeId, initialLog);
    formation.finish();
    return initialLog;
  }

  setLog(nodeId: string, initialLog: InitialLog): void {
    this.logs.set(nodeId, initialLog);
    const { clusterId } = initialLog.identity;
    const members = initialLog.configuration.voters;
    this.handlers.set(nodeId, () => encodeJson({ state: 'formed', clusterId, members }));
  }

  setPeers(): void {
    // Nothing to do: every node can reach every other.
  }

  request(nodeId: string, method: string, body: Uint8Array): Promise<Uint8Array> {
    const handler = this.handlers.get(nodeId);
    if (!handler || this.requestsUntilFailure === 0)
      return Promise.reject(new PeerError('unreachable', `${nodeId} is down`));
    this.requestsUntilFailure -= 1;
    return Promise.resolve().then(() => handler(method, body));
  }
}

describe('Formation', () => {
  let nodes: Nodes;
  beforeEach(() => (nodes = new Nodes()));
  afterEach(() => {
    nodes.shutdown.abort();
    rmSync(nodes.root, { recursive: true });
  });

  it('gives all nodes the same cluster ID and members, whatever order they start in', async () => {
    const third = nodes.run('node-3', nodes.formation('node-3'));
    const second = nodes.run('node-2', nodes.formation('node-2'));
    const first = nodes.run('node-1', nodes.formation('node-1'));
    const logs = await Promise.all([first, second, third]);
    expect(new Set(logs.map(({ identity }) => identity.clusterId)).size).toBe(1);
    for (const { configuration } of logs) expect(configuration).toEqual(logs[0]!.configuration);
    expect(logs[0]!.configuration.voters).toEqual(
      logs.map(({ identity }) => memberId(identity.nodeId, identity.incarnation)),
    );
  });

  it("starts all logs at the same index, far from any other cluster's", async () => {
    const [first, ...others] = await Promise.all(ids.map((id) => nodes.run(id, nodes.formation(id))));
    expect(first?.startIndex).toBe(startIndexOf(first!.identity.clusterId));
    for (const { startIndex } of others) expect(startIndex).toBe(first?.startIndex);
  });

  it('starts all logs at entry 1 if a peer runs release 0.1', async () => {
    const old = nodes.formation('node-3');
    const running = nodes.run('node-3', old);
    nodes.handlers.set('node-3', (method, body) => {
      const { takesStartIndex: _, ...oldStatus } = decodeJson(old.handleRequest(method, body)) as {
        takesStartIndex?: true;
      };
      return encodeJson(oldStatus);
    });
    const logs = await Promise.all([running, ...['node-1', 'node-2'].map((id) => nodes.run(id, nodes.formation(id)))]);
    expect(logs.map(({ startIndex }) => startIndex)).toEqual([0, 0, 0]);
  });

  it('waits for every peer and logs which ones are missing', async () => {
    const waiting = nodes.run('node-1', nodes.formation('node-1'));
    const other = nodes.run('node-2', nodes.formation('node-2'));
    await eventually(() => nodes.messages.includes('waiting for node-3'));
    expect(nodes.logs.size).toBe(0);
    await Promise.all([waiting, other, nodes.run('node-3', nodes.formation('node-3'))]);
  });

  it('rejects a node whose disk was wiped, without affecting the others', async () => {
    await Promise.all(ids.map((id) => nodes.run(id, nodes.formation(id))));
    await expect(nodes.run('node-1', nodes.formation('node-1'))).rejects.toThrow(FormationError);
    await expect(nodes.run('node-3', nodes.formation('node-3'))).rejects.toThrow('must not vote again');
  });

  it('never forms two clusters, whenever the coordinator crashes, and resumes when it restarts', async () => {
    for (let deliveredRequests = 0; deliveredRequests <= 6; deliveredRequests++) {
      nodes = new Nodes();
      const directory = mkdtempSync(join(nodes.root, 'node-1-'));
      const crash = new AbortController();
      const others = ['node-2', 'node-3'].map((id) => nodes.run(id, nodes.formation(id), AbortSignal.timeout(120_000)));
      nodes.requestsUntilFailure = deliveredRequests;
      const formation = nodes.formationIn(directory, 'node-1');
      const interrupted = formation.run(nodes, crash.signal).catch(() => undefined);
      await new Promise((resolve) => setTimeout(resolve, 30));
      crash.abort();
      nodes.handlers.delete('node-1');
      await interrupted;
      nodes.requestsUntilFailure = -1;
      const restarted = nodes.run('node-1', nodes.formationIn(directory, 'node-1'), AbortSignal.timeout(120_000));
      const logs = await Promise.all([restarted, ...others]);
      expect(new Set(logs.map(({ identity }) => identity.clusterId)).size).toBe(1);
      rmSync(nodes.root, { recursive: true });
    }
    nodes = new Nodes();
  });

  it('lets a founding member that was down during formation continue from its stored plan', async () => {
    const directory = mkdtempSync(join(nodes.root, 'node-3-'));
    const preparedNode = nodes.formationIn(directory, 'node-3');
    const plan = { clusterId: 'cluster-1', incarnations: { 'node-1': 'a', 'node-2': 'b', 'node-3': 'c' } };
    preparedNode.handleRequest('formation/prepare', encodeJson(plan));
    const configuration = { voters: membersOf(plan), outgoing: [], learners: [], learnersNext: [], autoLeave: false };
    for (const [nodeId, incarnation] of [
      ['node-1', 'a'],
      ['node-2', 'b'],
    ] as const) {
      nodes.setLog(nodeId, { identity: { clusterId: 'cluster-1', nodeId, incarnation }, configuration });
    }
    const { identity } = await nodes.run('node-3', nodes.formationIn(directory, 'node-3'));
    expect(identity).toEqual({ clusterId: 'cluster-1', nodeId: 'node-3', incarnation: 'c' });
    expect(readdirSync(directory)).toEqual([]);
  });

  it('fails if the peers are configured with different members', async () => {
    const others = [
      nodes.formation('node-2', new Map([...peers, ['node-4', '127.0.0.1:4']])),
      nodes.formation('node-3'),
    ];
    void others.map((other, at) => nodes.run(`node-${at + 2}`, other).catch(() => undefined));
    await expect(nodes.run('node-1', nodes.formation('node-1'))).rejects.toThrow(
      'CLUSTER_PEERS lists node-1, node-2, node-3, node-4 here but node-1, node-2, node-3 on the node that is forming',
    );
  });
});

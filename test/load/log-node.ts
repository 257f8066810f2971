import { fork } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { join } from 'node:path';
import { performance } from 'node:perf_hooks';
import { setTimeout as wait } from 'node:timers/promises';
import { configuration, memberId } from '@config-guardian/raft';
import type { CommittedEntry, PeerIdentity, RaftLog, RaftLogOptions } from '../../libs/raft-node/src';
import { openRaftLog, TcpTransport } from '../../libs/raft-node/src';

/** Runs a bare Raft log node in its own process, without a state machine, database or HTTP. */
export const LOG_NODES = ['n1', 'n2', 'n3'];

/** The number of proposals, their concurrency and their size. */
export interface Workload {
  readonly count: number;
  readonly inFlight: number;
  readonly bytes: number;
}

/** Latencies are in milliseconds. */
export interface Timings {
  readonly rate: number;
  readonly p50: number;
  readonly p99: number;
}

export interface Proposer {
  propose(data: Uint8Array): Promise<unknown>;
}

export interface Position {
  readonly leads: boolean;
  readonly applied: number;
  readonly commit: number;
}

/** A command for a node. Only the leader runs workloads. Any other message is the map of peer addresses. */
type NodeCommand =
  | { readonly measure: Workload }
  | { readonly pace: number }
  | { readonly endPace: true }
  | { readonly position: true };
type NodeMessage = {
  readonly address?: string;
  readonly leads?: boolean;
  readonly ready?: boolean;
  readonly figures?: Timings;
  readonly position?: Position;
};

export async function measure(proposer: Proposer, { count, inFlight, bytes }: Workload): Promise<Timings> {
  const data = Buffer.alloc(bytes, 'x');
  const latencies = new Float64Array(count);
  let next = 0;
  const client = async (): Promise<void> => {
    for (let index = next++; index < count; index = next++) {
      const startedAt = performance.now();
      await proposer.propose(data);
      latencies[index] = performance.now() - startedAt;
    }
  };
  const startedAt = performance.now();
  await Promise.all(Array.from({ length: inFlight }, client));
  return summarize(latencies, performance.now() - startedAt);
}

function summarize(latencies: Float64Array, ms: number): Timings {
  latencies.sort();
  const quantile = (q: number): number => latencies[Math.floor(latencies.length * q)] ?? Number.NaN;
  return { rate: (latencies.length / ms) * 1000, p50: quantile(0.5), p99: quantile(0.99) };
}

/** Proposes at a fixed rate without waiting for earlier proposals, until the returned function is called. */
function startPacing(proposer: Proposer, perSecond: number): () => Promise<Timings> {
  const data = Buffer.alloc(256, 'x');
  const latencies: number[] = [];
  const pending = new Set<Promise<unknown>>();
  const startedAt = performance.now();
  let proposed = 0;
  const timer = setInterval(() => {
    for (; proposed < ((performance.now() - startedAt) * perSecond) / 1000; proposed += 1) {
      const startedAt = performance.now();
      const proposal = proposer.propose(data).then(() => latencies.push(performance.now() - startedAt));
      pending.add(proposal);
      void proposal.finally(() => pending.delete(proposal));
    }
  }, 1);
  return async () => {
    clearInterval(timer);
    await Promise.all(pending);
    return summarize(Float64Array.from(latencies), performance.now() - startedAt);
  };
}

async function openNode(
  nodeId: string,
  directory: string,
  limits: RaftLogOptions['limits'],
): Promise<{ log: RaftLog<number>; transport: TcpTransport }> {
  const placeholders = {
    raftAddress: '127.0.0.1:0',
    apiAddress: 'http://127.0.0.1:0',
    version: '0',
    clusterVersion: 1,
  };
  const identity: PeerIdentity = { nodeId, incarnation: 'bench', clusterId: 'bench', ...placeholders };
  const transport = new TcpTransport({ listen: '127.0.0.1:0', secrets: ['bench'], identity });
  const log = await openRaftLog<number>({
    directory: join(directory, nodeId),
    nodeId,
    initialLog: {
      identity: { clusterId: 'bench', nodeId, incarnation: 'bench' },
      configuration: configuration(LOG_NODES.map((node) => memberId(node, 'bench'))),
    },
    transport,
    limits,
    onFatal: (error) => {
      throw error;
    },
  });
  await transport.start(log.handlers);
  return { log, transport };
}

/** Reports the node's address, receives the peers' addresses, and runs workloads while the node is the leader. */
export async function runLogNode(
  nodeId: string,
  directory: string,
  limits: RaftLogOptions['limits'] = {},
): Promise<void> {
  const { log, transport } = await openNode(nodeId, directory, limits);
  const consumer = {
    appliedIndex: 0,
    membership: '',
    apply(entries: readonly CommittedEntry[]): number[] {
      this.appliedIndex = entries.at(-1)!.index;
      setImmediate(() => log.release(this.appliedIndex));
      return entries.map(({ index }) => index);
    },
    ready: () => Promise.resolve(),
  };
  const send = (message: NodeMessage): unknown => process.send!(message);
  let started: Promise<void> | undefined;
  let endPace: (() => Promise<Timings>) | undefined;
  process.on('message', (message: NodeCommand | Readonly<Record<string, string>>) => {
    const leads = log.status().role === 'leader';
    if ('position' in message)
      send({ position: { leads, applied: consumer.appliedIndex, commit: log.status().commitIndex } });
    else if ('measure' in message) {
      if (leads) void measure(log, message.measure as Workload).then((figures) => send({ figures }));
    } else if ('pace' in message) {
      if (leads) endPace = startPacing(log, message.pace as number);
    } else if ('endPace' in message) {
      void endPace?.().then((figures) => send({ figures }));
      endPace = undefined;
    } else {
      transport.setPeers(
        new Map(Object.entries(message as Record<string, string>).filter(([node]) => node !== nodeId)),
      );
      started ??= log.start(consumer);
    }
  });
  log.onLeadership(({ leads }) => leads && send({ leads }));
  process.on('disconnect', () => process.exit());
  send({ address: transport.address });
}

/** Resolves with the first message from any of these processes that has this field. */
export async function nextMessage<Name extends keyof NodeMessage>(
  children: readonly ChildProcess[],
  name: Name,
): Promise<NonNullable<NodeMessage[Name]>> {
  return new Promise((resolve) => {
    const listeners = children.map((child) => {
      const listener = (message: NodeMessage): void => {
        if (message[name] === undefined) return;
        for (const [other, otherListener] of listeners) other.off('message', otherListener);
        resolve(message[name]);
      };
      child.on('message', listener);
      return [child, listener] as const;
    });
  });
}

/**
 * Starts the nodes with `script`, which must call `runLogNode` when its arguments are `node`, the ID and the directory.
 */
export async function startLog(
  script: string,
  directory: string,
): Promise<{ readonly children: ChildProcess[]; readonly addresses: Readonly<Record<string, string>> }> {
  const children = LOG_NODES.map((node) => fork(script, ['node', node, directory]));
  const listening = await Promise.all(children.map((child) => nextMessage([child], 'address')));
  const addresses = Object.fromEntries(LOG_NODES.map((node, n) => [node, listening[n]!]));
  const leads = nextMessage(children, 'leads');
  for (const child of children) child.send(addresses);
  await leads;
  await wait(100);
  return { children, addresses };
}

import type { StateMachine } from '../../../../apps/server/src/storage/consensus/state-machine';
import type { Scheduler, VirtualProcess } from '../system/scheduler';
import { VirtualLog } from './virtual-log';
import { VirtualNode } from './virtual-node';

export class VirtualCluster {
  readonly log: VirtualLog;
  /** No real request is sent. The reserved domain ensures that a stray one would reach nothing. */
  readonly urls: readonly string[];
  readonly #nodes = new Map<string, VirtualNode>();
  readonly #machines = new Map<string, StateMachine>();
  readonly #supervisor: VirtualProcess;

  constructor(
    private readonly scheduler: Scheduler,
    nodeCount: number,
  ) {
    const nodeIds = Array.from({ length: nodeCount }, (_, n) => `node-${n + 1}`);
    this.urls = nodeIds.map((nodeId) => `http://${nodeId}.invalid`);
    this.log = new VirtualLog(scheduler, nodeIds);
    this.#supervisor = scheduler.spawn('cluster');
    for (const nodeId of nodeIds) this.#start(nodeId);
    this.#electAfter(1);
  }

  get runningNodes(): readonly VirtualNode[] {
    return [...this.#nodes.values()].filter(({ process }) => !process.hasExited);
  }

  nodeAt({ hostname }: URL): VirtualNode | undefined {
    return this.#nodes.get(hostname.slice(0, hostname.indexOf('.')));
  }

  /** Kills the leader, which its supervisor starts again. Returns false if a node is still down. */
  killLeader(): boolean {
    const { leaderId, nodeIds } = this.log;
    if (leaderId === null || this.runningNodes.length < nodeIds.length) return false;
    const { random } = this.scheduler;
    this.#nodes.get(leaderId)?.process.exit();
    this.log.loseLeader();
    const downMs = random.between(6_000, 15_000);
    this.#supervisor.after(downMs, () => this.#start(leaderId));
    this.#electAfter(nodeIds.length === 1 ? downMs + 1 : random.between(1_000, 3_000));
    return true;
  }

  #electAfter(ms: number): void {
    this.#supervisor.after(ms, () => this.log.elect(this.scheduler.random.pick(this.runningNodes)!.process.name));
  }

  #start(nodeId: string): void {
    const machine = this.#machines.get(nodeId) ?? this.log.createMachine();
    this.#machines.set(nodeId, machine);
    const process = this.scheduler.spawn(nodeId);
    const findPeer = (peerId: string) => this.#nodes.get(peerId)?.peers;
    process.after(0, () => this.#nodes.set(nodeId, new VirtualNode(process, this.log, machine, findPeer)));
  }
}

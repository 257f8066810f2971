import type { Message } from '@config-guardian/raft';
import type { Random } from '../random';
import type { Checks } from './checks';
import type { Computer } from './computer';
import type { Leader } from './leader';
import type { Commands } from './registry';
import type { SimulationContext } from './simulation-context';
import { IDENTITY } from './settings';
import type { ReferenceModel } from './reference-model';

export interface WorkloadOptions {
  readonly context: SimulationContext;
  readonly random: Random;
  readonly computer: Computer;
  readonly leader: Leader | undefined;
  readonly checks: Checks;
  readonly commands: Commands;
  readonly model: ReferenceModel;
}

const peer = { clusterId: IDENTITY.clusterId, raftAddress: '', apiAddress: '', version: '', clusterVersion: 1 };

/** The node's workload: commands, messages from the group, and readers waiting for the database. */
export class Workload {
  private isStopped = false;
  private acknowledged = 0;

  constructor(private readonly options: WorkloadOptions) {
    this.scheduleNext();
  }

  /** Stops the workload. Everything committed must then become durable in the database. */
  stop(): void {
    this.isStopped = true;
    this.options.leader?.commitAll();
  }

  deliver(message: Message): void {
    const [nodeId = '', incarnation = ''] = message.from.split('#');
    this.options.computer.node?.log.handlers.onMessage(message, { ...peer, nodeId, incarnation });
  }

  get isDone(): boolean {
    const { computer, model } = this.options;
    const { node, server } = computer;
    const { lastIndex } = model;
    if (!node || node.state.appliedIndex !== lastIndex || lastIndex < this.acknowledged) return false;
    return server.durableIndex === lastIndex && node.log.status().installingIndex === null;
  }

  get progressSummary(): string {
    const { computer, model } = this.options;
    const { node, server } = computer;
    return (
      `${model.lastIndex} entries are committed and ${this.acknowledged} acknowledged; the node has applied ` +
      `${node?.state.appliedIndex}, and its database is at ${server.appliedIndex}, durable up to ` +
      `${server.durableIndex}`
    );
  }

  private scheduleNext(): void {
    const { context, random, leader } = this.options;
    context.time.later(random.exponentialDelay(35), () => {
      if (this.isStopped) return;
      const count = random.between(1, 4);
      if (leader) leader.propose(count);
      else this.propose(count);
      if (random.happens(0.1)) this.awaitFlush();
      this.scheduleNext();
    });
  }

  private propose(count: number): void {
    const { context, computer, checks, commands } = this.options;
    const { nodeProcess, node } = computer;
    if (!node) return;
    for (let n = 0; n < count; n += 1) {
      context.counts.proposals += 1;
      node.log.propose(commands.next(node.state.appliedIndex), { deadlineMs: context.time.now + 1_000 }).then(
        ({ index }) => {
          if (nodeProcess.hasExited) return;
          this.acknowledged = Math.max(this.acknowledged, index);
          checks.acknowledged(index);
        },
        () => undefined,
      );
    }
  }

  private awaitFlush(): void {
    const { computer, checks } = this.options;
    const { nodeProcess, node } = computer;
    if (!node) return;
    const index = node.state.appliedIndex;
    node.state.waitForFlush(index).then(
      () => nodeProcess.hasExited || checks.flushed(index, computer.server),
      () => undefined,
    );
  }
}

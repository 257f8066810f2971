import { randomUUID } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import { codeOf, isAmbiguous, isRetryable, replyText } from '../clients/request';
import type { ClusterNode } from '../processes/cluster-node';
import type { ClusterOfProcesses } from '../processes/cluster-of-processes';
import { PairFaults } from './pair-faults';
import type { Fault, PairFault, ScheduledFault } from './schedule';

/** How long to wait for a leader when a fault needs one. */
const leaderTimeoutMs = 10_000;
/** A generous timeout, because a failed promotion would leave the cluster with fewer voters. */
const membershipTimeoutMs = 60_000;

/** Injects a schedule of faults into a cluster. Call `cluster.heal()` afterwards to undo any remaining effects. */
export class Nemesis {
  /** The number of faults injected, by kind. A fault that needs a leader is skipped if there is none. */
  readonly injected = new Map<Fault, number>();
  /** Unexpected responses to the nemesis's own requests. */
  readonly unexpectedResponses: string[] = [];
  #joinCount = 0;
  /** A new node that did not become a voter in time. The next replacement reuses it, or the cluster would only grow. */
  #pendingReplacement: ClusterNode | undefined;
  /** Serializes the starts and kills of each node's process. */
  readonly #lifecycles = new Map<ClusterNode, Promise<void>>();

  readonly #pairFaults: PairFaults | undefined;

  constructor(private readonly cluster: ClusterOfProcesses) {
    this.#pairFaults = cluster.pair && new PairFaults(cluster.pair);
  }

  async run(scheduled: readonly ScheduledFault[]): Promise<void> {
    const startedAt = performance.now();
    const running: Promise<void>[] = [];
    for (const scheduledFault of scheduled) {
      await wait(Math.max(0, scheduledFault.atMs - (performance.now() - startedAt)));
      running.push(this.#injectAndCount(scheduledFault));
    }
    await Promise.all(running);
  }

  /** Returns one scheduled fault of each kind that has not been injected yet. */
  missed(scheduled: readonly ScheduledFault[]): readonly ScheduledFault[] {
    const first = new Map(scheduled.toReversed().map((scheduledFault) => [scheduledFault.fault, scheduledFault]));
    return [...first.values()].filter(({ fault }) => !this.injected.has(fault));
  }

  async #injectAndCount(scheduledFault: ScheduledFault): Promise<void> {
    const isDone = await this.#inject(scheduledFault);
    if (isDone) this.injected.set(scheduledFault.fault, (this.injected.get(scheduledFault.fault) ?? 0) + 1);
  }

  async #inject({ fault, victims, durationMs }: ScheduledFault): Promise<boolean> {
    const nodes = victims.map((nodeIndex) => this.cluster.nodes[nodeIndex]).filter((node) => node !== undefined);
    switch (fault) {
      case 'kill':
      case 'restart-all':
        return this.#outage(nodes, durationMs);
      case 'kill-leader': {
        const leader = await this.#retry(() => this.cluster.leaderNow());
        return leader !== undefined && this.#outage([leader], durationMs);
      }
      case 'pause':
        for (const node of nodes) node.pause();
        await wait(durationMs);
        for (const node of nodes) node.resume();
        return true;
      case 'cut':
        this.cluster.links.partition(nodes.map(({ id }) => id));
        return this.#healLater(durationMs);
      case 'cut-one-way': {
        const [from, to] = nodes;
        if (from === undefined || to === undefined) return false;
        this.cluster.links.cutOneWay(from.id, to.id);
        return this.#healLater(durationMs);
      }
      case 'transfer':
        return this.#sendAdminRequest(nodes[0], ({ id }) => ['POST', '/v1/cluster/leader/transfer', { to: id }]);
      case 'membership':
        if (!(await this.#sendAdminRequest(nodes[0], ({ id }) => ['POST', `/v1/cluster/members/${id}/demote`])))
          return false;
        await wait(durationMs);
        return this.#sendAdminRequest(
          nodes[0],
          ({ id }) => ['POST', `/v1/cluster/members/${id}/promote`],
          membershipTimeoutMs,
        );
      case 'replace':
        return this.#replace(nodes[0]);
      case 'database':
        for (const node of nodes) if (node.isRunning) await node.endDatabaseSessions().catch(() => undefined);
        return true;
      case 'database-crash':
        await Promise.all(nodes.map((node) => node.crashDatabase(durationMs).catch(() => undefined)));
        return true;
      case 'primary-dies':
      case 'primary-hangs':
      case 'primary-lives-on':
      case 'waits-cancelled':
      case 'commits-lost':
        return this.#injectPairFault(fault, durationMs);
    }
  }

  async #injectPairFault(fault: PairFault, durationMs: number): Promise<boolean> {
    await this.#pairFaults?.inject(fault, durationMs);
    return this.#pairFaults !== undefined;
  }

  async #outage(nodes: readonly ClusterNode[], durationMs: number): Promise<boolean> {
    await Promise.all(nodes.map((node) => this.#serialize(node, () => node.kill())));
    await wait(durationMs);
    await Promise.all(nodes.map((node) => this.#serialize(node, () => this.#restart(node))));
    return true;
  }

  /** A node that has been replaced in the meantime must not be restarted. */
  async #restart(node: ClusterNode): Promise<void> {
    if (!node.isRunning && this.cluster.nodes.includes(node)) await node.spawn();
  }

  /**
   * Replaces a node as if moving it to another machine: a new node joins and becomes a voter, and the old one is
   * removed.
   */
  async #replace(old: ClusterNode | undefined): Promise<boolean> {
    if (old === undefined || old === this.#pendingReplacement) return false;
    const fresh = this.#pendingReplacement ?? (await this.#join());
    this.#pendingReplacement = undefined;
    await this.#serialize(fresh, () => this.#restart(fresh));
    const isReplaced =
      (await this.#retry(() => this.#isVoter(fresh), membershipTimeoutMs)) === true &&
      (await this.#sendAdminRequest(old, ({ id }) => ['DELETE', `/v1/cluster/members/${id}`], membershipTimeoutMs));
    if (isReplaced) await this.#serialize(old, () => this.cluster.retire(old));
    else this.#pendingReplacement = fresh;
    return isReplaced;
  }

  #join(): Promise<ClusterNode> {
    const seeds = this.cluster.nodes.map(({ raftAddress }) => raftAddress).join();
    return this.cluster.add(`fresh-${++this.#joinCount}`, { CLUSTER_JOIN: seeds });
  }

  async #isVoter({ id }: ClusterNode): Promise<true | undefined> {
    const statuses = await this.cluster.statuses();
    const isVoter = statuses.some(({ role, members }) => {
      const member = members.find((candidate) => candidate.id === id);
      return role === 'leader' && member?.role === 'voter';
    });
    return isVoter || undefined;
  }

  #serialize(node: ClusterNode, work: () => Promise<void>): Promise<void> {
    const turn = (this.#lifecycles.get(node) ?? Promise.resolve()).then(work);
    this.#lifecycles.set(node, turn);
    return turn;
  }

  async #healLater(durationMs: number): Promise<boolean> {
    await wait(durationMs);
    this.cluster.links.healAll();
    return true;
  }

  /**
   * Sends an admin request, and returns whether it succeeded. It is not an error if another fault prevents it on all
   * nodes.
   */
  async #sendAdminRequest(
    node: ClusterNode | undefined,
    buildRequest: (node: ClusterNode) => readonly [method: string, path: string, body?: unknown],
    timeoutMs = leaderTimeoutMs,
  ): Promise<boolean> {
    if (node === undefined) return false;
    const [method, path, body] = buildRequest(node);
    const headers = { 'idempotency-key': randomUUID() };
    const attempt = async (): Promise<boolean | undefined> => {
      for (const { url } of this.cluster.running) {
        const reply = await this.cluster.admin.send(url, method, path, { body, headers });
        if (reply.type === 'response' && reply.status < 300) return true;
        if (isRetryable(reply) || isAmbiguous(reply) || (reply.type === 'response' && reply.status === 409)) continue;
        // Another fault has just demoted or replaced the node.
        if (reply.type === 'response' && codeOf(reply) === 'member-not-found') return false;
        this.unexpectedResponses.push(`${method} ${path}: ${replyText(reply)}`);
        return false;
      }
      return undefined;
    };
    return (await this.#retry(attempt, timeoutMs)) ?? false;
  }

  async #retry<T>(attempt: () => Promise<T | undefined>, timeoutMs = leaderTimeoutMs): Promise<T | undefined> {
    for (const deadline = performance.now() + timeoutMs; performance.now() < deadline; await wait(100)) {
      const result = await attempt();
      if (result !== undefined) return result;
    }
    return undefined;
  }
}

import type { LogRole } from '@config-guardian/raft-node';
import { Injectable } from '@nestjs/common';
import { countFailedExpiries } from '../../content/write-gate/temporary-values.rules';
import { StateComparison } from '../cluster/state-comparison';
import { callOutcomes } from '../../common/resilience/circuit';
import { Circuits } from '../../common/resilience/circuits';
import { Certificates } from '../../common/tls/certificates';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { PeerNetwork } from '../../storage/consensus/peers/peer-network';
import { Mirror } from '../../delivery/mirror/mirror';
import { Watchers } from '../../delivery/read/watch/watchers';
import { ReadWorkers } from '../../delivery/read/workers/read-workers';
import { countTokens } from '../../access/tokens/token.rules';
import { Metrics } from './metrics';

const roles: readonly LogRole[] = ['leader', 'follower', 'candidate', 'learner'];
const circuitStates = { closed: 0, 'half-open': 1, open: 2 } as const;

/** Metrics that read the state of the node's components on each scrape. */
@Injectable()
export class StateMetrics {
  constructor(
    private readonly metrics: Metrics,
    private readonly node: ConsensusNode,
    network: PeerNetwork,
    comparison: StateComparison,
    certificates: Certificates,
    circuits: Circuits,
    mirror: Mirror,
    workers: ReadWorkers,
    watchers: Watchers,
    consensus: ConsensusService,
  ) {
    this.#registerMemory(consensus);
    this.#registerLog();
    this.#registerPersister();
    this.#registerPeers(network, comparison);
    this.#registerCertificates(certificates);
    this.#registerCircuits(circuits);
    this.#registerMirror(mirror);
    this.#registerWorkers(workers);
    this.#registerWatchers(watchers);
    this.#registerTokens();
    this.#gaugeAfterStart(
      'expiries_failing',
      'Temporary changes whose expiry cannot restore a value. The same on every node.',
      () => countFailedExpiries(node.machine.state),
    );
  }

  #registerMemory({ budget }: ConsensusService): void {
    this.#gaugeAfterStart(
      'state_bytes',
      'Estimated memory of the current configs and all other state. The same on every node.',
      () => this.node.machine.state.bytes,
    );
    this.#gaugeAfterStart(
      'state_budget_bytes',
      'The size of the state beyond which this node refuses writes that grow it.',
      () => budget.maxBytes,
    );
  }

  #registerLog(): void {
    const { metrics, node } = this;
    this.#gaugeAfterStart('raft_term', 'Current Raft term.', () => node.log.status().term);
    this.#gaugeAfterStart('raft_is_leader', '1 if this node is the leader, otherwise 0.', () =>
      Number(node.log.status().role === 'leader'),
    );
    this.#gaugeAfterStart(
      'raft_commit_index',
      'Highest log index known to be committed.',
      () => node.log.status().commitIndex,
    );
    this.#gaugeAfterStart('raft_applied_index', 'Highest log index applied to the state.', () => node.applied.value);
    this.#gaugeAfterStart(
      'raft_pending_proposals',
      'Proposals waiting to be committed.',
      () => node.log.status().pendingProposals,
    );
    metrics.gaugeBy('raft_role', "1 for this node's current role, 0 for the other roles.", ['role'], () => {
      const current = node.isStarted ? node.log.status().role : undefined;
      return current === undefined ? [] : roles.map((role) => [{ role }, Number(role === current)]);
    });
  }

  #registerPersister(): void {
    const { node } = this;
    this.#gaugeAfterStart(
      'raft_flushed_index',
      'Highest log index written to PostgreSQL.',
      () => node.persister.status().flushedIndex,
    );
    this.#gaugeAfterStart(
      'persister_pending_entries',
      'Applied entries not yet covered by a synchronous PostgreSQL commit.',
      () => node.persister.status().pendingEntries,
    );
    this.#gaugeAfterStart(
      'persister_pending_bytes',
      "Approximate memory used by the persister's pending entries.",
      () => node.persister.status().pendingBytes,
    );
    this.#gaugeAfterStart('persister_connected', '1 if the persister is connected to PostgreSQL, otherwise 0.', () =>
      Number(node.persister.status().connected),
    );
  }

  #registerPeers(network: PeerNetwork, comparison: StateComparison): void {
    this.#gaugeAfterStart(
      'state_members_apart',
      "Nodes whose state hash differs from this node's at the same log index.",
      () => comparison.divergedNodes.length,
    );
    this.metrics.counterBy(
      'peer_refused_connections_total',
      'Peer connections that this node rejected, by reason.',
      ['reason'],
      () => Object.entries(network.stats()?.refused ?? {}).map(([reason, count]) => [{ reason }, count]),
    );
  }

  #registerCertificates(certificates: Certificates): void {
    const uses = ['api', 'peers'] as const;
    this.metrics.gaugeBy(
      'certificate_expiry_seconds',
      'Earliest expiry time in the certificate chain, as a Unix timestamp. For peers, the chain includes its CA. ' +
        'For admin-ca, the latest expiry time in ADMIN_TLS_CA. Absent without TLS.',
      ['use'],
      () => {
        const { api, peers, adminCaExpiresAt } = certificates;
        const expiryByUse = { api: api?.expiresAt, peers: peers?.expiresAt, 'admin-ca': adminCaExpiresAt };
        return Object.entries(expiryByUse).flatMap(([use, expiresAt]) =>
          expiresAt === undefined ? [] : [[{ use }, expiresAt / 1000]],
        );
      },
    );
    this.metrics.gaugeBy(
      'certificate_refused',
      '1 if the certificate files are unusable and the previous certificate is still being served, otherwise 0. ' +
        'Absent without TLS.',
      ['use'],
      () =>
        uses.flatMap((use) => {
          const isRejected = certificates[use]?.isRejected;
          return isRejected === undefined ? [] : [[{ use }, Number(isRejected)]];
        }),
    );
  }

  /** Metrics about calls to external services. */
  #registerCircuits(circuits: Circuits): void {
    this.metrics.gaugeBy('circuit_state', 'Circuit breaker state: 0 closed, 1 half-open, 2 open.', ['to', 'use'], () =>
      circuits.all.map(({ options: { to, use }, status }) => [{ to, use }, circuitStates[status]]),
    );
    this.metrics.counterBy(
      'outside_calls_total',
      'Calls to external services, by outcome. "refused" means that the call was not attempted.',
      ['to', 'use', 'outcome'],
      () =>
        circuits.all.flatMap(({ options: { to, use }, counts }) =>
          callOutcomes.map((outcome) => [{ to, use, outcome }, counts[outcome]] as const),
        ),
    );
  }

  /** Redis mirror metrics, which are 0 on nodes that do not write the mirror. */
  #registerMirror(mirror: Mirror): void {
    const { metrics } = this;
    metrics.gauge(
      'mirror_lag_seconds',
      'How long the Redis mirror has been behind. Reported by the node that writes it.',
      () => Math.max(0, mirror.status.behindMs / 1_000),
    );
    metrics.gauge(
      'mirror_index',
      'Log index up to which all changes are in Redis. Reported by the node that writes the mirror.',
      () => Number(mirror.status.index),
    );
    metrics.gauge(
      'mirror_pending_changes',
      'Configs whose latest change is not yet in Redis.',
      () => mirror.status.pendingChanges,
    );
    metrics.counter('mirror_changes_total', 'Changes written to Redis.', () => mirror.status.writtenChanges);
  }

  #registerWorkers(workers: ReadWorkers): void {
    const { metrics } = this;
    metrics.gauge('read_workers', 'Read workers that are accepting connections.', () => workers.listeningCount);
    metrics.counter(
      'read_worker_answers_total',
      'Reads served by read workers without forwarding to the node.',
      () => workers.servedCount,
    );
    metrics.counter(
      'read_worker_restarts_total',
      'Read workers that exited unexpectedly and were replaced.',
      () => workers.restarts,
    );
  }

  #registerWatchers(watchers: Watchers): void {
    this.metrics.gaugeBy(
      'watchers',
      'Clients watching for changes on this node: open streams and long polls.',
      ['kind'],
      () => Object.entries(watchers.counts).map(([kind, count]) => [{ kind }, count]),
    );
    this.metrics.counter(
      'watchers_cut_off_total',
      'Watch streams closed because the client was not reading fast enough.',
      () => watchers.slowClientCloses,
    );
  }

  #registerTokens(): void {
    const { metrics, node } = this;
    metrics.gaugeBy(
      'program_tokens',
      'API tokens, by state; "expiring" means within a week. The same on every node.',
      ['state'],
      () =>
        node.isStarted
          ? Object.entries(countTokens(node.machine.state, node.clock.now)).map(([state, count]) => [{ state }, count])
          : [],
    );
  }

  /**
   * Registers a gauge that is read only after the node has started, because the log, state and persister do not exist
   * before.
   */
  #gaugeAfterStart(name: string, help: string, value: () => number): void {
    this.metrics.gauge(name, help, () => (this.node.isStarted ? value() : undefined));
  }
}

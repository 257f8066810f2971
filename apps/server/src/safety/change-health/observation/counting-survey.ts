// Finds out before a rollout which apps count their requests or jobs. A process sends counts only while a node asks
// for them, so the node with its stream offers it a short window that judges nothing: a probe. The report can reach
// any node, so all nodes are polled until each app has responded.
import { Injectable, type OnModuleInit } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import { setTimeout as wait } from 'node:timers/promises';
import { groupBy } from '../../../common/group-by';
import { PeerNetwork } from '../../../storage/consensus/peers/peer-network';
import type { Counters } from '../../instances/counters.rules';
import { identityKeyOf, type InstanceIdentity } from '../../instances/instance';
import { InstancesService } from '../../instances/instances.service';
import { hasWorkSignal } from '../../judging/work.rules';
import { type AppProcess, RolloutsService } from '../../rollouts/api/rollouts.service';
import type { Counting } from '../../rollouts/evidence/warnings.rules';
import { reportMs } from '../rule/window.rules';
import { probeMs, WindowOffers } from './window-offers';

/** A node's knowledge of one process. `asked` means that the node has its stream, and a report is due. */
type ProcessStatus = Counting | 'asked';

const method = 'health/counting';
const pollIntervalMs = 100;
/** Applies to each app, and to agents and SDKs separately, because either can be the one that counts. */
const maxSampleSize = 10;

const keyOf = (projectId: string, identity: InstanceIdentity): string => `${projectId} ${identityKeyOf(identity)}`;

const sampleOf = (processes: readonly AppProcess[]): readonly AppProcess[] =>
  [...groupBy(processes, ({ isAgent }) => isAgent).values()].flatMap((ofKind) => ofKind.slice(0, maxSampleSize));

/** The node that has received a process's report knows more than the one that has asked for it. */
function mergeNodes(statuses: readonly (ProcessStatus | undefined)[]): ProcessStatus {
  return (['counted', 'not-counted', 'asked'] as const).find((status) => statuses.includes(status)) ?? 'unknown';
}

/** One process that counts is enough, as it is for a rollout to require work. */
function statusOfApp(statuses: readonly ProcessStatus[]): ProcessStatus {
  return (['counted', 'asked', 'unknown'] as const).find((status) => statuses.includes(status)) ?? 'not-counted';
}

@Injectable()
export class CountingSurvey implements OnModuleInit {
  /** Outlasts the interval of the processes that report for a real window, which get no probe. */
  readonly #reported = new LRUCache<string, Counting>({ max: 20_000, ttl: 2 * reportMs });

  constructor(
    private readonly network: PeerNetwork,
    private readonly instances: InstancesService,
    private readonly offers: WindowOffers,
    private readonly rollouts: RolloutsService,
  ) {}

  onModuleInit(): void {
    this.network.on(method, (body) => this.#askLocal(body as { readonly sample: readonly AppProcess[] }));
    this.rollouts.provideCounting((processes) => this.#survey(processes));
  }

  /** Takes the latest period of any counter report. */
  record(projectId: string, identity: InstanceIdentity, counters: Counters | undefined): void {
    this.#reported.set(keyOf(projectId, identity), hasWorkSignal([counters]) ? 'counted' : 'not-counted');
  }

  async #survey(processes: readonly AppProcess[]): Promise<ReadonlyMap<string, Counting>> {
    const deadline = performance.now() + probeMs;
    const sample = [...groupBy(processes, ({ qualifiedApp }) => qualifiedApp).values()].flatMap(sampleOf);
    let statuses = await this.#askAll(sample);
    while ([...statuses.values()].includes('asked') && performance.now() < deadline) {
      await wait(pollIntervalMs);
      statuses = await this.#askAll(sample);
    }
    return new Map(Array.from(statuses, ([app, status]) => [app, status === 'asked' ? 'unknown' : status]));
  }

  /** Returns the status of each app. */
  async #askAll(sample: readonly AppProcess[]): Promise<ReadonlyMap<string, ProcessStatus>> {
    const { responses } = await this.instances.requestFromPeers<readonly ProcessStatus[]>(method, { sample });
    const nodes = [this.#askLocal({ sample }), ...responses.map(([, statuses]) => statuses)];
    const merged = sample.map(({ qualifiedApp }, position) => ({
      qualifiedApp,
      status: mergeNodes(nodes.map((statuses) => statuses[position])),
    }));
    const byApp = groupBy(merged, ({ qualifiedApp }) => qualifiedApp);
    return new Map(Array.from(byApp, ([app, entries]) => [app, statusOfApp(entries.map(({ status }) => status))]));
  }

  #askLocal({ sample }: { readonly sample: readonly AppProcess[] }): readonly ProcessStatus[] {
    return sample.map(({ projectId, identity }) => {
      const reported = this.#reported.get(keyOf(projectId, identity));
      return reported ?? (this.offers.probe(projectId, identity) ? 'asked' : 'unknown');
    });
  }
}

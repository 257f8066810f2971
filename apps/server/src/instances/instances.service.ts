import { memberId } from '@config-guardian/raft-node';
import { Injectable } from '@nestjs/common';
import type { OnModuleInit } from '@nestjs/common';
import { reject } from '../common/problems/rejected';
import { Readiness } from '../common/readiness';
import { ConsensusService } from '../consensus/consensus.service';
import { PeerNetwork } from '../consensus/peers/peer-network';
import { ApiKeyAuthentication } from '../projects/api-key-authentication';
import { WatchStreams } from '../read/watch/watch-streams';
import type { InstanceIdentity, SeenInstance } from './instance';
import { identityOf, sdkOf } from './instance';
import { InstanceRegistry } from './instance-registry';
import type { InstanceAtNode } from './merge-instances.rules';
import { mergeInstances } from './merge-instances.rules';
import type { InstancesDto } from './instances.dto';

/** An instance's report of the index that it has applied. */
export interface Report extends InstanceIdentity {
  readonly projectId: string;
  readonly index: number;
  readonly isLeaving: boolean;
}

/** One node's view of a project's instances. Sent between nodes. */
interface Known {
  readonly seen: readonly SeenInstance[];
  readonly isFilling: boolean;
}

const [listMethod, reportMethod, refusalMethod] = ['instances/list', 'instances/report', 'instances/refusal'];
const askMs = 2_000;

/** Tracks a project's instances across all nodes. */
@Injectable()
export class InstancesService implements OnModuleInit {
  readonly #here = new InstanceRegistry();

  constructor(
    private readonly consensus: ConsensusService,
    private readonly network: PeerNetwork,
    private readonly streams: WatchStreams,
    private readonly readiness: Readiness,
    private readonly authentication: ApiKeyAuthentication,
  ) {}

  onModuleInit(): void {
    this.readiness.onChange(() => {
      if (this.readiness.reason === null) this.#here.open();
    });
    this.streams.onOpened((stream, { headers }, { projectId }) => {
      const identity = identityOf(headers);
      return identity && this.#here.join(projectId, identity, sdkOf(headers), stream);
    });
    this.authentication.onRefused(({ headers }) => {
      const identity = identityOf(headers);
      if (identity && !this.#here.refuse(identity)) void this.#askOthers(refusalMethod, identity);
    });
    this.network.on(refusalMethod, (body) => ({ isKnown: this.#here.refuse(body as InstanceIdentity) }));
    this.network.on(listMethod, (body) => this.#listHere((body as { projectId: string }).projectId));
    this.network.on(reportMethod, (body) => ({ isKnown: this.#record(body as Report) }));
  }

  /**
   * Records a report. Behind a load balancer the instance's stream may be on another node, so the report is forwarded
   * if necessary.
   */
  async report(report: Report, sdk: string): Promise<void> {
    const isKnown = this.#record(report);
    if (isKnown && !report.isLeaving) return;
    const { answers } = await this.#askOthers<{ readonly isKnown: boolean }>(reportMethod, report);
    if (report.isLeaving || answers.some(([, answer]) => answer.isKnown)) return;
    if (!this.#here.report(report.projectId, report, sdk, report.index))
      reject('overloaded', { detail: 'This project has too many instances.', retryAfterSeconds: 10 });
  }

  async list(projectId: string): Promise<InstancesDto> {
    const { answers, unreachable } = await this.#askOthers<Known>(listMethod, { projectId });
    const all = [[this.network.identity.nodeId, this.#listHere(projectId)] as const, ...answers];
    const atNodes = all.flatMap(([node, { seen }]) => seen.map((one): InstanceAtNode => ({ ...one, node })));
    const startingNodes = all.flatMap(([node, { isFilling }]) => (isFilling ? [node] : [])).sort();
    const items = mergeInstances(atNodes).map(
      ({ app, instance, sdk, node, connectedSince, appliedIndex, presence }) => ({
        ...{ app, instance, sdk, node, connectedSince, appliedIndex },
        lost: presence === 'lost',
        ...(presence === 'refused' && { refused: true }),
      }),
    );
    return { items, index: this.consensus.appliedIndex, unreachableNodes: unreachable, startingNodes };
  }

  #listHere(projectId: string): Known {
    return { seen: this.#here.list(projectId), isFilling: this.#here.isFilling };
  }

  /** Returns true if the instance's stream is on this node. */
  #record({ projectId, index, isLeaving, ...identity }: Report): boolean {
    const isKnown = this.#here.acknowledge(projectId, identity, index);
    if (isLeaving) this.#here.leave(projectId, identity);
    return isKnown;
  }

  async #askOthers<Answer>(
    method: string,
    body: object,
  ): Promise<{ readonly answers: readonly (readonly [string, Answer])[]; readonly unreachable: string[] }> {
    const { nodeId, incarnation } = this.network.identity;
    const others = this.consensus.status().members.filter(({ member }) => member !== memberId(nodeId, incarnation));
    const answers: [string, Answer][] = [];
    const unreachable: string[] = [];
    await Promise.all(
      others.map(async ({ nodeId: other }) => {
        try {
          answers.push([other, await this.network.ask<Answer>(other, method, body, askMs)]);
        } catch {
          unreachable.push(other);
        }
      }),
    );
    return { answers, unreachable: unreachable.sort() };
  }
}

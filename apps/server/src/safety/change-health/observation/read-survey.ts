// Finds out which of some configs a process has read. A node knows only which configs it sends, so the node with the
// process's stream offers it a probe that names the configs, and the report lists those in use. The report can reach
// any node, so all nodes are polled until each process has responded.
import { Injectable, type OnModuleInit } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import { hash } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import { PeerNetwork } from '../../../storage/consensus/peers/peer-network';
import { identityKeyOf, type InstanceIdentity } from '../../instances/instance';
import { InstancesService } from '../../instances/instances.service';
import { ProcessRegistry } from '../../instances/process-registry';
import { probeMs, WindowOffers } from './window-offers';

export interface ReadQuestion {
  readonly projectId: string;
  readonly processes: readonly InstanceIdentity[];
  /** They must fit into one report. */
  readonly keys: readonly string[];
  /** Accepts the reports of this many milliseconds before the question. */
  readonly maxAgeMs: number;
}

/** The configs that a process has read. `asked` means that a node has its stream, and a report is due. */
type Answer = readonly string[] | 'asked' | 'unknown';

interface Report {
  readonly usedKeys: readonly string[];
  readonly receivedAt: number;
}

const method = 'health/reads';
const pollIntervalMs = 100;
const maxRememberedKeys = 50_000;

/** A report repeats the `change` of its probe, which therefore identifies the configs that it is about. */
const probeIdOf = (keys: readonly string[]): number => Number.parseInt(hash('sha256', keys.join()).slice(0, 12), 16);

const reportKeyOf = (projectId: string, identity: InstanceIdentity, probeId: number): string =>
  `${projectId} ${probeId} ${identityKeyOf(identity)}`;

/** The node that has received a process's report knows more than the one that has asked for it. */
function mergeNodes(answers: readonly (Answer | undefined)[]): Answer {
  const reports = answers.filter((answer) => typeof answer === 'object');
  if (reports.length > 0) return reports.flat();
  return answers.includes('asked') ? 'asked' : 'unknown';
}

@Injectable()
export class ReadSurvey implements OnModuleInit {
  readonly #reports = new LRUCache<string, Report>({
    maxSize: maxRememberedKeys,
    sizeCalculation: ({ usedKeys }) => 1 + usedKeys.length,
  });

  constructor(
    private readonly network: PeerNetwork,
    private readonly instances: InstancesService,
    private readonly registry: ProcessRegistry,
    private readonly offers: WindowOffers,
  ) {}

  onModuleInit(): void {
    this.network.on(method, (body) => this.#askLocal(body as ReadQuestion));
  }

  record(projectId: string, identity: InstanceIdentity, probeId: number, usedKeys: readonly string[]): void {
    this.#reports.set(reportKeyOf(projectId, identity, probeId), { usedKeys, receivedAt: this.registry.now });
  }

  /** Returns the configs that each process has read, by its identity key. Omits the processes that did not report. */
  async survey(question: ReadQuestion): Promise<ReadonlyMap<string, readonly string[]>> {
    const startedAt = performance.now();
    const readKeys = new Map<string, readonly string[]>();
    let { processes } = question;
    for (let elapsedMs = 0; processes.length > 0 && elapsedMs < probeMs; elapsedMs = performance.now() - startedAt) {
      const answers = await this.#askAll({ ...question, processes, maxAgeMs: question.maxAgeMs + elapsedMs });
      for (const [position, process] of processes.entries()) {
        const answer = answers[position];
        if (typeof answer === 'object') readKeys.set(identityKeyOf(process), answer);
      }
      processes = processes.filter((_process, position) => answers[position] === 'asked');
      if (processes.length > 0) await wait(pollIntervalMs);
    }
    return readKeys;
  }

  async #askAll(question: ReadQuestion): Promise<readonly Answer[]> {
    const { responses } = await this.instances.requestFromPeers<readonly Answer[]>(method, question);
    const nodes = [this.#askLocal(question), ...responses.map(([, answers]) => answers)];
    return question.processes.map((_process, position) => mergeNodes(nodes.map((answers) => answers[position])));
  }

  #askLocal({ projectId, processes, keys, maxAgeMs }: ReadQuestion): readonly Answer[] {
    const probe = { id: probeIdOf(keys), keys };
    return processes.map((identity) => {
      const report = this.#reports.get(reportKeyOf(projectId, identity, probe.id));
      if (report && this.registry.now - report.receivedAt <= maxAgeMs) return report.usedKeys;
      // An agent cannot see what its service reads, and would suspect the probe's configs if that service failed.
      if (this.registry.find(projectId, identity)?.follower?.isAgent) return 'unknown';
      return this.offers.probeReads(projectId, identity, probe) ? 'asked' : 'unknown';
    });
  }
}

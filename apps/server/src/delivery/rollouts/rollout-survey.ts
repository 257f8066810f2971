import { Injectable } from '@nestjs/common';
import type { OnModuleInit } from '@nestjs/common';
import { listNames } from '../../common/problems/list-names';
import { Readiness } from '../../common/readiness';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { PeerNetwork } from '../../storage/consensus/peers/peer-network';
import { warmUpMs } from '../instances/instance-registry';
import { InstancesService } from '../instances/instances.service';
import { projects } from '../../access/projects/projects.table';
import type { Rollout } from '../../content/write-gate/tables/rollout.entity';
import { keysOf } from '../../content/write-gate/rollout.rules';
import type { InstanceName } from './cuts.rules';
import { HolderTracker, processKeyOf } from './holder-tracker';
import type { Followers } from './holder-tracker';
import { RolloutChecks } from './rollout-checks';
import type { CheckHistory } from './rollout-checks';
import { keyOf } from './verdict.rules';
import type { Evidence, HolderProcess } from './verdict.rules';

interface ConfigsQuery {
  readonly projectId: string;
  readonly keys: readonly string[];
}

type HoldersQuery = ConfigsQuery & Pick<Rollout, 'requestId' | 'attempt'>;

interface NodeStatus {
  /** Whether instances of the project may still be reconnecting to this node. */
  readonly isStarting: boolean;
}

interface NodeHolders extends NodeStatus {
  /** The node's `performance.now`, to which the times of the processes are relative. */
  readonly clock: number;
  readonly processes: readonly HolderProcess[];
  readonly connectedApps: readonly string[];
  /** Only the leader sends this. */
  readonly leader?: { readonly sinceMs: number; readonly checks: readonly CheckHistory[] };
}

export interface Survey extends Evidence {
  readonly checks: readonly CheckHistory[];
}

export interface Audience extends Omit<Followers, 'unaffected'> {
  readonly unreachableNodes: readonly string[];
  readonly startingNodes: readonly string[];
}

const [holdersMethod, followersMethod] = ['rollouts/holders', 'rollouts/followers'];
/** Holders need this long to move to another node and report there. */
const newLeaderMs = 10_000;

/** Collects what all nodes know about the instances of a rollout. */
@Injectable()
export class RolloutSurvey implements OnModuleInit {
  #readyAt = Infinity;
  #leadership = { term: -1, since: 0 };

  constructor(
    private readonly consensus: ConsensusService,
    private readonly network: PeerNetwork,
    private readonly readiness: Readiness,
    private readonly instances: InstancesService,
    private readonly tracker: HolderTracker,
    private readonly checks: RolloutChecks,
  ) {}

  onModuleInit(): void {
    this.readiness.onChange(() => {
      if (this.readiness.reason === null) this.#readyAt = Math.min(this.#readyAt, this.consensus.now);
    });
    this.network.on(holdersMethod, (body) => this.#localHolders(body as HoldersQuery));
    this.network.on(followersMethod, (body) => this.#localFollowers(body as ConfigsQuery));
  }

  /** Returns for how many milliseconds this node has been the leader, or undefined if it is not. */
  leadershipMs(): number | undefined {
    const { role, term } = this.consensus.status();
    if (role !== 'leader') return undefined;
    if (term !== this.#leadership.term) this.#leadership = { term, since: this.consensus.now };
    return this.consensus.now - this.#leadership.since;
  }

  /** Returns the instances that follow one of the configs. With `withPolling`, bystanders include polling clients. */
  async audienceOf(query: ConfigsQuery, { withPolling = false } = {}): Promise<Audience> {
    const { nodes, unreachable, starting } = await this.#askAll(followersMethod, query, () =>
      this.#localFollowers(query),
    );
    const all = (group: keyof Followers): readonly InstanceName[] => nodes.flatMap((node) => node[group]);
    const participants = distinct(all('participants'));
    const streaming = new Set([...participants, ...all('unaffected')].map(keyOf));
    const listed = withPolling ? (await this.instances.list(query.projectId)).items : [];
    const polling = listed.filter((item) => !item.lost && !streaming.has(keyOf(item)));
    const bystanders = distinct([...all('bystanders'), ...polling]);
    return { participants, bystanders, unreachableNodes: unreachable, startingNodes: starting };
  }

  async survey(rollout: Rollout): Promise<Survey> {
    const { requestId, attempt, projectId, stage, startedAt } = rollout;
    const query = { requestId, attempt, projectId, keys: keysOf(rollout) };
    // The earlier time makes reports look older than they are, never newer.
    const { now } = this.consensus;
    const { nodes, unreachable, starting } = await this.#askAll(holdersMethod, query, () => this.#localHolders(query));
    const leader = nodes.find((node) => node.leader)?.leader;
    const isLeaderNew = !leader || leader.sinceMs < Math.min(newLeaderMs, now - Date.parse(startedAt) - 1_000);
    const gaps = [
      unreachable.length > 0 && `Reports may be missing, because ${listNames(unreachable)} cannot be reached.`,
      starting.length > 0 && `Instances may still be reconnecting to ${listNames(starting)}.`,
      isLeaderNew && 'The leader is new, and is collecting reports.',
    ];
    const checks = leader?.checks ?? [];
    return {
      now,
      processes: mergeProcesses(
        nodes.flatMap(({ clock, processes }) => processes.map((process) => shift(process, Math.round(now - clock)))),
      ),
      connectedApps: new Set(nodes.flatMap(({ connectedApps }) => connectedApps)),
      gap: gaps.find((gap) => gap !== false) ?? null,
      checks,
      checkResults: new Map(
        checks.map(({ name, results }) => [name, results.filter((result) => result.stage === stage)]),
      ),
    };
  }

  async #askAll<Response extends NodeStatus>(method: string, query: object, local: () => Response) {
    const own = [this.network.identity.nodeId, local()] as const;
    const { responses, unreachable } = await this.instances.requestFromPeers<Response>(method, query);
    const all = [own, ...responses];
    const starting = all.flatMap(([nodeId, { isStarting }]) => (isStarting ? nodeId : [])).sort();
    return { nodes: all.map(([, response]) => response), unreachable, starting };
  }

  #localFollowers({ projectId, keys }: ConfigsQuery): Followers & NodeStatus {
    return { ...this.tracker.followersOf(projectId, keys), isStarting: this.#isStarting(projectId) };
  }

  #localHolders(query: HoldersQuery): NodeHolders {
    const sinceMs = this.leadershipMs();
    return {
      isStarting: this.#isStarting(query.projectId),
      processes: this.tracker.processesOf(query),
      clock: performance.now(),
      connectedApps: this.tracker.connectedAppsOf(query.projectId, query.keys),
      ...(sinceMs !== undefined && { leader: { sinceMs, checks: this.checks.historiesOf(query) } }),
    };
  }

  /** A project that is younger than this process has no instances from before its start. */
  #isStarting(projectId: string): boolean {
    const createdAt = Date.parse(this.consensus.state.of(projects).get(projectId)?.createdAt ?? '');
    return !(createdAt >= this.#readyAt) && this.consensus.now - this.#readyAt < warmUpMs;
  }
}

const distinct = (names: readonly InstanceName[]): readonly InstanceName[] => [
  ...new Map(names.map(({ app, instance }) => [keyOf({ app, instance }), { app, instance }])).values(),
];

/** Converts a node's times to this node's clock. */
function shift({ report, ...process }: HolderProcess, offset: number): HolderProcess {
  const at = (time: number): number => Math.round(time) + offset;
  return {
    ...process,
    firstSeenAt: at(process.firstSeenAt),
    lastSeenAt: at(process.lastSeenAt),
    report: report && {
      ...report,
      at: at(report.at),
      processStartedAt: at(report.processStartedAt),
      healthySince: at(report.healthySince),
    },
  };
}

/** Behind a load balancer, the stream and the reports of one process reach different nodes. */
function mergeProcesses(views: readonly HolderProcess[]): readonly HolderProcess[] {
  const merged = new Map<string, HolderProcess>();
  const weightOf = ({ report }: HolderProcess): number =>
    report?.status === 'rejected' ? Infinity : (report?.at ?? -1);
  for (const view of views) {
    const other = merged.get(processKeyOf(view)) ?? view;
    merged.set(processKeyOf(view), {
      ...(weightOf(view) > weightOf(other) ? view : other),
      isConnected: view.isConnected || other.isConnected,
      hasLeft: view.hasLeft || other.hasLeft,
      firstSeenAt: Math.min(view.firstSeenAt, other.firstSeenAt),
      lastSeenAt: Math.max(view.lastSeenAt, other.lastSeenAt),
    });
  }
  return [...merged.values()];
}

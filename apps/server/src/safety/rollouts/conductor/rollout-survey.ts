// A survey asks all nodes about their instances, and merges the responses. There are two kinds:
// - `audienceOf` finds the followers of some configs, which are the instances that subscribe to them. A stage picks its
//   holders and controls from these.
// - `survey` collects the health reports of a rollout's holders, which have the change, and controls, which do not.
//
// This file also answers the surveys of other nodes, and finds out when a survey may be incomplete: a node is
// unreachable, has just started or recovered from an outage, or has just become the leader.
//
// There are two clocks, both in milliseconds. `consensus.now` is the time since the epoch, and all results use it.
// `tracker.now` is `performance.now`, which is monotonic and differs on each node. A node responds with the times of
// its processes on that clock, and `shift` converts them.
//
// A rollout of a shared config also covers the consumers. `qualifyName` and `qualifyApp` prefix their apps with the
// project's name, as in `checkout:web`. An attempt is one run of a rollout.
import { Injectable, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { projects } from '../../../access/projects/projects.table';
import { groupBy } from '../../../common/group-by';
import { listNames } from '../../../common/problems/list-names';
import { Readiness } from '../../../common/readiness';
import { keysOf } from '../../../content/write-gate/rollout.rules';
import type { Rollout } from '../../../content/pending-changes/rollout.entity';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { PeerNetwork } from '../../../storage/consensus/peers/peer-network';
import { type Consumer, locateApp, qualifyApp } from '../../instances/consumers.rules';
import { shiftLoad } from '../../instances/loads.rules';
import { instanceKeyOf } from '../../instances/instance';
import { warmUpMs } from '../../instances/instance-registry';
import { InstancesService } from '../../instances/instances.service';
import { joinAgents } from '../../judging/agents.rules';
import { splitByEnd } from '../../judging/pools.rules';
import {
  type InstanceName,
  mergeObserved,
  mergeProcess,
  type ObservedProcess,
  type Process,
  processKeyOf,
} from '../../judging/process.rules';
import type { Scorecard } from '../../judging/scorecard.rules';
import { AppWorks } from '../../turns/api/app-works';
import { loadProjectTurns } from '../../turns/log/stored-turns.rules';
import { findWarnings, type RolloutWarning } from '../evidence/warnings.rules';
import { consumersOf } from '../rule/consumers.rules';
import { hasRecentlyRecovered } from '../rule/ended-failures.rules';
import type { Evidence, StageTurns } from '../rule/evidence.rules';
import { appsOf } from '../rule/progress.rules';
import type { Audience } from '../rule/stage-picks.rules';
import { withServiceValues } from '../rule/service-values.rules';
import { toStageTurns } from '../rule/turns.rules';
import { type Followers, HolderTracker } from './holder-tracker';
import { type CheckHistory, RolloutChecks } from './rollout-checks';
import { RolloutLedgers } from './rollout-ledgers';
import { qualifyName } from './rollout-parts';
import { UnreachableNodes } from './unreachable-nodes';

interface ConfigsQuery {
  readonly projectId: string;
  readonly keys: readonly string[];
  /** The projects that link these configs. */
  readonly consumers?: readonly Consumer[];
}

/** A project with the configs that it has. Only a consumer has a `name`, and the owner does not. */
type QueriedProject = Omit<Consumer, 'name'> & Partial<Pick<Consumer, 'name'>>;

type HoldersQuery = ConfigsQuery & Pick<Rollout, 'requestId' | 'attempt'>;

interface NodeStatus {
  /** Whether instances of the project may still be reconnecting to this node. */
  readonly isStarting: boolean;
  /** The node's `tracker.now` when it responded. */
  readonly clock: number;
}

interface NodeAgents extends NodeStatus {
  /** See `HolderTracker.otherAgentsOf`. Nodes of release 0.9.0 do not send this. */
  readonly otherAgents?: readonly Process[];
}

interface NodeHolders extends NodeAgents {
  readonly processes: readonly ObservedProcess[];
  /** See `HolderTracker.skippingAgentsOf`. Nodes of release 0.9.0 do not send this. */
  readonly skippingAgents?: readonly Process[];
  /** Only the leader sends this. */
  readonly leader?: {
    /** For how long it has been the leader. */
    readonly sinceMs: number;
    readonly checks: readonly CheckHistory[];
    readonly scorecards: readonly Scorecard[];
  };
}

/**
 * `Evidence` (../rule/evidence.rules.ts) is the input of the verdict. The leader adds its scorecards, which track the
 * failed work of each signal (rollout-ledgers.ts), and the results of the rollout's checks (rollout-checks.ts).
 */
export interface Survey extends Evidence {
  readonly scorecards: readonly Scorecard[];
  readonly checks: readonly CheckHistory[];
}

export interface SurveyedAudience extends Audience {
  /** All processes of the participants. */
  readonly running: readonly Process[];
  /** The nodes whose instances may be missing. */
  readonly uncertainNodes: readonly string[];
  readonly warnings: readonly RolloutWarning[];
}

const holdersMethod = 'rollouts/processes';
const followersMethod = 'rollouts/audience';
const pingMethod = 'rollouts/ping';
const pingIntervalMs = 5_000;
/** Clients leave a node whose state is older than this, or that is silent for as long. */
export const maxNodeAgeMs = 15_000;
/** Holders need this long to move to another node and report there. */
export const newLeaderMs = 10_000;
/** A node that became the leader this soon after the start of a rollout has missed nothing. */
const takeoverToleranceMs = 1_000;

/**
 * Every node responds to surveys. The leader takes one in each step of a rollout, and any node does so to preview or
 * show a rollout. Change health sends its own surveys through `askAll` and `askPeers`.
 */
@Injectable()
export class RolloutSurvey implements OnModuleInit, OnModuleDestroy {
  readonly #unreachable = new UnreachableNodes();
  #timer: NodeJS.Timeout | undefined;
  /** When this node last checked for an outage of its own, and last found one. Both are from `performance.now`. */
  #checkedAt = performance.now();
  #outageAt: number | undefined;
  /** When this node first became ready to serve clients. This and `#leadership.since` are from `consensus.now`. */
  #readyAt: number | undefined;
  #leadership: { readonly term: number; readonly since: number } | undefined;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly network: PeerNetwork,
    private readonly readiness: Readiness,
    private readonly instances: InstancesService,
    private readonly tracker: HolderTracker,
    private readonly checks: RolloutChecks,
    private readonly ledgers: RolloutLedgers,
    private readonly appWorks: AppWorks,
  ) {}

  onModuleInit(): void {
    this.readiness.onChange(() => {
      if (this.readiness.reason !== null) return;
      const { now } = this.consensus;
      this.#readyAt = Math.min(this.#readyAt ?? now, now);
    });
    this.network.on(holdersMethod, (body) => this.#localHolders(body as HoldersQuery));
    this.network.on(followersMethod, (body) => this.#localFollowers(body as ConfigsQuery));
    this.network.on(pingMethod, () => ({}));
    this.#timer = setInterval(() => void this.#ping(), pingIntervalMs).unref();
  }

  onModuleDestroy(): void {
    clearInterval(this.#timer);
  }

  /** Notes when this node became the leader. The leader calls this in each pass, since a new term emits no event. */
  noteLeadership(): void {
    this.leadershipMs();
  }

  /** Returns for how many milliseconds this node has been the leader, or undefined if it is not. */
  leadershipMs(): number | undefined {
    const { role, term } = this.consensus.status();
    if (role !== 'leader') return undefined;
    if (this.#leadership?.term !== term) this.#leadership = { term, since: this.consensus.now };
    return this.consensus.now - this.#leadership.since;
  }

  /**
   * Returns the instances that follow one of the configs. Participants can take a rollout's values, and bystanders
   * cannot. With `withPolling`, bystanders include the clients that poll instead of keeping a stream open.
   */
  async audienceOf(query: ConfigsQuery, { withPolling = false } = {}): Promise<SurveyedAudience> {
    const { now } = this.consensus;
    const { nodes, unreachable, starting } = await this.askAll(followersMethod, query, () =>
      this.#localFollowers(query),
    );
    const views = nodes.flatMap(({ clock, processes }) => processes.map((process) => shift(process, now - clock)));
    // `ended` has the young processes that have recently exited. They show how often an app crashes without the change.
    const { running, ended } = splitByEnd(joinAgents(mergeViews(views, mergeProcess), otherAgentsOf(nodes, now)));
    const participants = distinct(running);
    // `unaffected` instances have a stream, but follow none of the configs.
    const streaming = new Set([...participants, ...nodes.flatMap(({ unaffected }) => unaffected)].map(instanceKeyOf));
    const listed = withPolling ? (await this.instances.listWithConsumers(query)).items : [];
    // A listed instance that has no stream, and has not disappeared (`lost`), must be polling.
    const polling = listed
      .map((item) => qualifyName(item.consumer, item))
      .filter((item) => !item.lost && !streaming.has(instanceKeyOf(item)));
    const bystanders = distinct([...nodes.flatMap((node) => node.bystanders), ...polling]);
    return {
      participants,
      running,
      bystanders: bystanders.map(({ app, instance }) => ({ app, instance })),
      ended,
      uncertainNodes: [...starting, ...unreachable],
      warnings: findWarnings(running),
    };
  }

  async survey(rollout: Rollout): Promise<Survey> {
    const { requestId, attempt, stage, startedAt } = rollout;
    const query = { requestId, attempt, ...configsOf(rollout) };
    // The time is taken before the request, so that its delay makes reports look older than they are, never newer.
    const { now } = this.consensus;
    const { nodes, unreachable, starting } = await this.askAll(holdersMethod, query, () => this.#localHolders(query));
    const leader = nodes.find((node) => node.leader)?.leader;
    const { isLeaderNew, leaderChangedAt } = findLeaderChange(leader, Date.parse(startedAt), now);
    const checks = leader?.checks ?? [];
    return {
      now,
      processes: mergeHolders(nodes, attempt, now),
      turns: this.#turnsOf(query),
      recoveredApps: this.#recoveredAppsOf(rollout),
      gap: describeGap(unreachable, starting, isLeaderNew),
      leaderChangedAt,
      scorecards: leader?.scorecards ?? [],
      checks,
      checkResults: new Map(
        checks.map(({ name, results }) => [name, results.filter((result) => result.stage === stage)]),
      ),
    };
  }

  #turnsOf(query: HoldersQuery): ReadonlyMap<string, StageTurns> {
    const byApp = new Map<string, StageTurns>();
    for (const { projectId, name } of projectsOf(query))
      for (const [app, turns] of loadProjectTurns(this.consensus.state, projectId))
        byApp.set(qualifyApp(name, app), toStageTurns(turns, query.attempt));
    return byApp;
  }

  #recoveredAppsOf(rollout: Rollout): ReadonlySet<string> {
    const consumers = consumersOf(rollout);
    const hasRecovered = (qualifiedApp: string): boolean => {
      const { app, projectId = rollout.projectId } = locateApp(consumers, qualifiedApp);
      return hasRecentlyRecovered(this.appWorks.of({ projectId, app }), Date.parse(rollout.startedAt));
    };
    return new Set(
      appsOf(rollout)
        .map(({ app }) => app)
        .filter(hasRecovered),
    );
  }

  /** Keeps track of outages between rollouts too, so that a node that has long been down does not delay a start. */
  async #ping(): Promise<void> {
    this.#detectOwnOutage();
    // A node that is not ready may be the one that is cut off.
    if (this.readiness.reason === null) await this.askPeers(pingMethod, {});
  }

  /** After this node was frozen or cut off, its instances look silent through no fault of theirs. */
  #detectOwnOutage(): void {
    const now = performance.now();
    // This runs at least once per ping interval, so any longer delay means that the process was frozen.
    const frozenMs = now - this.#checkedAt - pingIntervalMs;
    // `stateAgeMs` is the time since this node's state was last known to be current. It grows while the node is cut
    // off.
    const absentMs = Math.max(frozenMs, this.consensus.stateAgeMs);
    // A node that has never been ready has had no clients to lose.
    if (absentMs > maxNodeAgeMs && this.#readyAt !== undefined) this.#outageAt = now;
    this.#checkedAt = now;
  }

  /** Asks the other nodes. `unreachable` leaves out those that have been down for too long to still have clients. */
  async askPeers<Response>(method: string, query: object) {
    const { responses, unreachable } = await this.instances.requestFromPeers<Response>(method, query);
    return { responses, unreachable: this.#unreachable.update(unreachable, performance.now()) };
  }

  /** Asks all nodes, including this one. `starting` names those to which instances may still be reconnecting. */
  async askAll<Response extends NodeStatus>(method: string, query: object, local: () => Response) {
    const own = [this.network.identity.nodeId, local()] as const;
    const { responses, unreachable } = await this.askPeers<Response>(method, query);
    const all = [own, ...responses];
    const starting = all
      .filter(([, { isStarting }]) => isStarting)
      .map(([nodeId]) => nodeId)
      .sort();
    return { nodes: all.map(([, response]) => response), unreachable, starting };
  }

  #localFollowers(query: ConfigsQuery): Followers & NodeAgents {
    const all = projectsOf(query).map(({ projectId, keys, name }) => ({
      ...this.tracker.followersOf(projectId, keys),
      qualify: <Name extends InstanceName>(instance: Name): Name => qualifyName(name, instance),
    }));
    return {
      processes: all.flatMap(({ processes, qualify }) => processes.map(qualify)),
      bystanders: all.flatMap(({ bystanders, qualify }) => bystanders.map(qualify)),
      unaffected: all.flatMap(({ unaffected, qualify }) => unaffected.map(qualify)),
      ...this.#statusForAll(query),
    };
  }

  #localHolders(query: HoldersQuery): NodeHolders {
    const sinceMs = this.leadershipMs();
    return {
      processes: projectsOf(query).flatMap(({ projectId, name }) =>
        this.tracker.processesOf({ projectId, attempt: query.attempt }).map((process) => qualifyName(name, process)),
      ),
      skippingAgents: projectsOf(query).flatMap(({ projectId, keys, name }) =>
        this.tracker
          .skippingAgentsOf({ projectId, attempt: query.attempt }, keys)
          .map((agent) => qualifyName(name, agent)),
      ),
      ...this.#statusForAll(query),
      ...(sinceMs !== undefined && {
        leader: { sinceMs, checks: this.checks.historiesOf(query), scorecards: this.ledgers.scorecardsOf(query) },
      }),
    };
  }

  #statusForAll(query: ConfigsQuery): NodeAgents {
    const otherAgents = projectsOf(query).flatMap(({ projectId, keys, name }) =>
      this.tracker.otherAgentsOf(projectId, keys).map((agent) => qualifyName(name, agent)),
    );
    const isStarting = projectsOf(query).some(({ projectId }) => this.statusFor(projectId).isStarting);
    return { clock: this.tracker.now, isStarting, otherAgents };
  }

  /** A node counts as starting for `warmUpMs` after its start or an outage, the time that clients need to reconnect. */
  statusFor(projectId: string): NodeStatus {
    this.#detectOwnOutage();
    const hadRecentOutage = this.#outageAt !== undefined && performance.now() - this.#outageAt < warmUpMs;
    return { clock: this.tracker.now, isStarting: hadRecentOutage || this.#awaitsEarlierInstances(projectId) };
  }

  /** Returns whether this node has only just started, so that its earlier instances may not have reconnected yet. */
  #awaitsEarlierInstances(projectId: string): boolean {
    if (this.#readyAt === undefined) return true;
    const project = this.consensus.state.of(projects).get(projectId);
    // A project that was created after this node started had no earlier instances.
    const isProjectNewer = project !== undefined && Date.parse(project.createdAt) >= this.#readyAt;
    return !isProjectNewer && this.consensus.now - this.#readyAt < warmUpMs;
  }
}

/** Returns when the leader took over, if that was during the rollout, and whether it may still lack reports. */
function findLeaderChange(
  leader: NodeHolders['leader'],
  rolloutStartedAt: number,
  now: number,
): { readonly isLeaderNew: boolean; readonly leaderChangedAt: number | undefined } {
  // If no node responds as the leader, an election is under way or the leader is unreachable.
  if (!leader) return { isLeaderNew: true, leaderChangedAt: undefined };
  const rolloutAgeMs = now - rolloutStartedAt;
  const hasTakenOver = leader.sinceMs < rolloutAgeMs - takeoverToleranceMs;
  if (!hasTakenOver) return { isLeaderNew: false, leaderChangedAt: undefined };
  return { isLeaderNew: leader.sinceMs < newLeaderMs, leaderChangedAt: now - leader.sinceMs };
}

/** Merges the nodes' responses into one view of each process, on the clock of `now`, and joins it with its agent. */
function mergeHolders(nodes: readonly NodeHolders[], attempt: number, now: number): readonly ObservedProcess[] {
  const views = nodes.flatMap(({ clock, processes }) => processes.map((it) => shiftObserved(it, now - clock)));
  const skipping = nodes.flatMap(({ clock, skippingAgents = [] }) =>
    skippingAgents.map((it) => shift(it, now - clock)),
  );
  const joined = joinAgents(mergeViews(views, mergeObserved), [...otherAgentsOf(nodes, now), ...skipping]);
  return withServiceValues(joined, attempt, skipping);
}

/** Returns why reports may be missing, or null if they are complete. */
function describeGap(unreachable: readonly string[], starting: readonly string[], isLeaderNew: boolean): string | null {
  if (unreachable.length > 0) return `Reports may be missing, because ${listNames(unreachable)} cannot be reached.`;
  if (starting.length > 0) return `Instances may still be reconnecting to ${listNames(starting)}.`;
  return isLeaderNew ? 'The leader is new, and is collecting reports.' : null;
}

const otherAgentsOf = (nodes: readonly NodeAgents[], now: number): readonly Process[] =>
  nodes.flatMap(({ clock, otherAgents = [] }) => otherAgents.map((agent) => shift(agent, now - clock)));

export const configsOf = (rollout: Rollout): Required<ConfigsQuery> => ({
  projectId: rollout.projectId,
  keys: keysOf(rollout),
  consumers: consumersOf(rollout),
});

const projectsOf = ({ projectId, keys, consumers = [] }: ConfigsQuery): readonly QueriedProject[] => [
  { projectId, keys },
  ...consumers,
];

const distinct = <Name extends InstanceName>(names: readonly Name[]): readonly Name[] => [
  ...new Map(names.map((name) => [instanceKeyOf(name), name])).values(),
];

/** A process that has moved between nodes is known to several. This merges their views into one for each process. */
export const mergeViews = <View extends Process>(
  views: readonly View[],
  merge: (a: View, b: View) => View,
): readonly View[] => Array.from(groupBy(views, processKeyOf).values(), (own) => own.reduce(merge));

/** Converts a process's times to `consensus.now`. `offset` is that time minus the responding node's `clock`. */
export const shift = <View extends Process>(process: View, offset: number): View => ({
  ...process,
  startedAt: Math.round(process.startedAt + offset),
  lastSeenAt: Math.round(process.lastSeenAt + offset),
  loads: process.loads?.map((load) => shiftLoad(load, offset)),
});

function shiftObserved(process: ObservedProcess, offset: number): ObservedProcess {
  const { report, roleSince } = process;
  const at = (time: number): number => Math.round(time + offset);
  return {
    ...shift(process, offset),
    roleSince: at(roleSince),
    report: report && { ...report, at: at(report.at), healthySince: at(report.healthySince) },
  };
}

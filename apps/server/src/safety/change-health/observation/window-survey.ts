// Collects what all nodes know about the processes that use recently published configs. A follower of a config is a
// process that watches it. A window is the time after a change in which the leader judges a project's apps. See
// ../rule/window.rules.ts.
//
// Times are in milliseconds, on two clocks. Queries and results use the leader's `consensus.now`, which counts from the
// epoch. Each node records its processes on its own monotonic `registry.now`. A query includes the leader's `now`, so
// that times can be converted.
import { Injectable, type OnModuleInit } from '@nestjs/common';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { PeerNetwork } from '../../../storage/consensus/peers/peer-network';
import { ProcessRegistry } from '../../instances/process-registry';
import { processKeyOf } from '../../judging/process.rules';
import { isActive } from '../../../content/write-gate/rollout.rules';
import { listParts } from '../../rollouts/conductor/rollout-parts';
import { newLeaderMs, RolloutSurvey } from '../../rollouts/conductor/rollout-survey';
import { loadProjectTurns } from '../../turns/log/stored-turns.rules';
import { LoggedWindows } from '../log/logged-windows';
import type { WindowEvidence } from '../rule/evidence.rules';
import { findAwaitedInstances, findFailedRestarts } from '../rule/turns.rules';
import {
  countAgents,
  findInstancesWithoutAgent,
  mergeProcessViews,
  sampleProcesses,
  selectProcesses,
  shiftView,
} from './process-views.rules';
import { RecentChanges } from './recent-changes';
import { WatchedProcesses } from './watched-processes';
import { WindowOffers } from './window-offers';

/** Some configs of a project. */
export interface Scope {
  readonly projectId: string;
  readonly keys: readonly string[];
}

interface FollowersQuery {
  readonly scopes: readonly Scope[];
}

interface ProcessesQuery extends Scope {
  readonly now: number;
  /**
   * Asks for exactly these processes. Otherwise, a node sends a subset (`sampleProcesses`), which keeps its response
   * small.
   */
  readonly processKeys?: readonly string[];
  /** With `processKeys`, also asks for the agents of these instances. */
  readonly agentsOf?: readonly string[];
}

/** `uncertain` means that a follower may exist on a node that is unreachable or has only just started. */
type Following = 'followed' | 'unfollowed' | 'uncertain';

const followersMethod = 'change-health/followers';
const processesMethod = 'change-health/processes';

/**
 * Every node responds to the queries. The leader's `WindowConductor` calls `findFollowing` to decide whether a change
 * needs a window, and then `collect` every five seconds while one is open.
 */
@Injectable()
export class WindowSurvey implements OnModuleInit {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly network: PeerNetwork,
    private readonly rolloutSurvey: RolloutSurvey,
    private readonly windows: LoggedWindows,
    private readonly changes: RecentChanges,
    private readonly registry: ProcessRegistry,
    private readonly processes: WatchedProcesses,
    private readonly offers: WindowOffers,
  ) {}

  onModuleInit(): void {
    this.network.on(followersMethod, (body) => this.#localFollowing(body as FollowersQuery));
    this.network.on(processesMethod, (body) => this.#localProcesses(body as ProcessesQuery));
  }

  /**
   * Returns for each scope whether a process that can report its work follows it, or did so in the last minutes. It
   * sends at most one request to each node.
   */
  async findFollowing(scopes: readonly Scope[]): Promise<readonly Following[]> {
    const query = { scopes };
    const own = this.#localFollowing(query);
    if (own.every((following) => following === 'followed')) return own;
    const { responses, unreachable } = await this.rolloutSurvey.askPeers<Following[]>(followersMethod, query);
    return own.map((following, position) => {
      const views = [following, ...responses.map(([, response]) => response[position])];
      if (views.includes('followed')) return 'followed';
      return views.includes('uncertain') || unreachable.length > 0 ? 'uncertain' : 'unfollowed';
    });
  }

  /** Returns the processes that follow a recently changed config, or one with an older change that is untested. */
  async collect(projectId: string, untestedKeys: readonly string[]): Promise<WindowEvidence> {
    const { now } = this.consensus;
    const query = { projectId, keys: [...new Set([...this.changes.keysOf(projectId), ...untestedKeys])], now };
    const subset = await this.#askForProcesses(query);
    const processes = mergeProcessViews(subset.views);
    const hasGap = subset.hasGap || this.#hasJustTakenOver(projectId);
    const logged = this.#loadLoggedEvidence(projectId);
    // A process that seems to have ended may have moved to a node whose subset left it out.
    const missing = subset.isComplete ? [] : processes.filter(({ isConnected, hasLeft }) => !isConnected && !hasLeft);
    // Only its agent knows which values a service runs, and the two can be connected to different nodes.
    const agentsOf = subset.hasAllAgents ? [] : findInstancesWithoutAgent(processes);
    if (missing.length + agentsOf.length === 0) return { now, processes, hasGap, ...logged };

    const rest = await this.#askForProcesses({
      ...query,
      now: this.consensus.now,
      processKeys: missing.map(processKeyOf),
      agentsOf,
    });
    const merged = mergeProcessViews([...subset.views, ...rest.views]);
    return { now, processes: merged, hasGap: hasGap || rest.hasGap, ...logged };
  }

  #loadLoggedEvidence(
    projectId: string,
  ): Pick<WindowEvidence, 'failedRestarts' | 'awaitedInstances' | 'rolloutStartedAt' | 'candidateKeys'> {
    const { state, now } = this.consensus;
    const turns = loadProjectTurns(state, projectId);
    const parts = listParts(state, projectId);
    const startTimes = parts.map(({ rollout }) => Date.parse(rollout.startedAt));
    return {
      failedRestarts: findFailedRestarts(turns),
      awaitedInstances: findAwaitedInstances(turns, now),
      rolloutStartedAt: startTimes.length > 0 ? Math.max(...startTimes) : undefined,
      candidateKeys: parts.filter(({ rollout }) => isActive(rollout)).flatMap(({ keys }) => keys),
    };
  }

  /** After a leader change, clients may still be moving to other nodes, so their reports can be missing. */
  #hasJustTakenOver(projectId: string): boolean {
    const window = this.windows.openIn(projectId);
    // How long this node has been the leader. If it no longer is, it counts as new.
    const leadershipMs = this.rolloutSurvey.leadershipMs() ?? 0;
    if (!window || leadershipMs >= newLeaderMs) return false;
    const leaderSince = this.consensus.now - leadershipMs;
    // A window that began under this leader has missed no reports.
    return window.startedAt < leaderSince;
  }

  /** A view is one node's record of one process. `isComplete` means that no node left a process out. */
  async #askForProcesses(query: ProcessesQuery) {
    const { nodes, unreachable, starting } = await this.rolloutSurvey.askAll(processesMethod, query, () =>
      this.#localProcesses(query),
    );
    return {
      // `clock` is the responding node's `registry.now`, so the shift converts its times to the leader's clock.
      views: nodes.flatMap(({ clock, views }) => views.map((view) => shiftView(view, query.now - clock))),
      isComplete: nodes.every(({ isComplete }) => isComplete),
      hasAllAgents: nodes.every(({ omitsAgents }) => !omitsAgents),
      hasGap: unreachable.length > 0 || starting.length > 0,
    };
  }

  #localFollowing({ scopes }: FollowersQuery): readonly Following[] {
    return scopes.map(({ projectId, keys }) => {
      if (this.processes.isFollowed(projectId, keys)) return 'followed';
      return this.rolloutSurvey.statusFor(projectId).isStarting ? 'uncertain' : 'unfollowed';
    });
  }

  #localProcesses({ projectId, keys, now: leaderNow, processKeys, agentsOf = [] }: ProcessesQuery) {
    const clock = this.registry.now;
    // As a side effect, the query tells this node the leader's time. `WindowOffers` needs it to tell clients how long
    // ago a change was.
    this.offers.setLeaderClock(leaderNow);
    const all = this.processes.list(projectId, keys);
    const views = processKeys ? selectProcesses(all, processKeys, agentsOf) : sampleProcesses(all);
    const isComplete = views.length === all.length;
    const omitsAgents = countAgents(views) < countAgents(all);
    return { ...this.rolloutSurvey.statusFor(projectId), clock, views, isComplete, omitsAgents };
  }
}

import { Injectable } from '@nestjs/common';
import type { OnModuleInit } from '@nestjs/common';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { PeerNetwork } from '../../../storage/consensus/peers/peer-network';
import { ProcessRegistry } from '../../instances/process-registry';
import { processKeyOf } from '../../judging/process.rules';
import { newLeaderMs, RolloutSurvey } from '../../rollouts/conductor/rollout-survey';
import { loadProjectTurns } from '../../turns/log/stored-turns.rules';
import { LoggedWindows } from '../log/logged-windows';
import { clockToleranceMs } from '../rule/evidence.rules';
import type { WindowEvidence } from '../rule/evidence.rules';
import { findFailedRestarts } from '../rule/turns.rules';
import { mergeProcessViews, sampleProcesses, shiftView } from './process-views.rules';
import { RecentChanges } from './recent-changes';
import { WatchedProcesses } from './watched-processes';
import { WindowOffers } from './window-offers';

/** Some configs of a project, and the time at which they changed. */
export interface Scope {
  readonly projectId: string;
  readonly keys: readonly string[];
  readonly at: number;
}

interface FollowersQuery {
  readonly scopes: readonly Scope[];
  readonly now: number;
}

interface ProcessesQuery extends Pick<Scope, 'projectId' | 'keys'> {
  readonly now: number;
  /** Asks for exactly these processes instead of the subset that `sampleProcesses` selects. */
  readonly processKeys?: readonly string[];
}

/** `uncertain` means that a follower may exist on a node that is unreachable or has only just started. */
type Following = 'followed' | 'unfollowed' | 'uncertain';

const followersMethod = 'change-health/followers';
const processesMethod = 'change-health/processes';

/**
 * Collects what all nodes know about the processes that follow changed configs, which means that they watch them. Every
 * node responds. The leader's `WindowConductor` calls `findFollowing` to decide whether a change needs to be observed,
 * and then `collect` every five seconds while it is.
 */
@Injectable()
export class WindowSurvey implements OnModuleInit {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly network: PeerNetwork,
    private readonly nodes: RolloutSurvey,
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

  /** Returns for each scope whether an instance that can report follows it, with at most one request to each node. */
  async findFollowing(scopes: readonly Scope[]): Promise<readonly Following[]> {
    const query = { scopes, now: this.consensus.now };
    const own = this.#localFollowing(query);
    if (own.every((following) => following === 'followed')) return own;
    const { responses, unreachable } = await this.nodes.askPeers<readonly Following[]>(followersMethod, query);
    return own.map((following, position) => {
      const views = [following, ...responses.map(([, response]) => response[position])];
      if (views.includes('followed')) return 'followed';
      return views.includes('uncertain') || unreachable.length > 0 ? 'uncertain' : 'unfollowed';
    });
  }

  /**
   * Returns the processes that follow a recently changed config, or one of the `unreadKeys` that wait for a restart.
   */
  async collect(projectId: string, unreadKeys: readonly string[]): Promise<WindowEvidence> {
    const { now } = this.consensus;
    const query = { projectId, keys: [...new Set([...this.changes.keysOf(projectId), ...unreadKeys])], now };
    const sample = await this.#askForProcesses(query);
    const processes = mergeProcessViews(sample.views);
    const hasGap = sample.hasGap || this.#hasJustTakenOver(projectId);
    const failedRestarts = findFailedRestarts(loadProjectTurns(this.consensus.state, projectId));
    const missing = processes.filter(({ isConnected, hasLeft }) => !isConnected && !hasLeft);
    if (sample.isComplete || missing.length === 0) return { now, processes, failedRestarts, hasGap };

    // A process that seems to have ended may have moved to a node whose subset left it out.
    const rest = await this.#askForProcesses({
      ...query,
      now: this.consensus.now,
      processKeys: missing.map(processKeyOf),
    });
    const merged = mergeProcessViews([...sample.views, ...rest.views]);
    return { now, processes: merged, failedRestarts, hasGap: hasGap || rest.hasGap };
  }

  /** After a leader change, clients may still be moving to other nodes, so their reports can be missing. */
  #hasJustTakenOver(projectId: string): boolean {
    const window = this.windows.openIn(projectId);
    const leadershipMs = this.nodes.leadershipMs() ?? 0;
    if (!window || leadershipMs >= newLeaderMs) return false;
    const leaderSince = this.consensus.now - leadershipMs;
    // A window that began under this leader has missed no reports.
    return window.startedAt < leaderSince;
  }

  async #askForProcesses(query: ProcessesQuery) {
    const { nodes, unreachable, starting } = await this.nodes.askAll(processesMethod, query, () =>
      this.#localProcesses(query),
    );
    return {
      views: nodes.flatMap(({ clock, views }) => views.map((view) => shiftView(view, query.now - clock))),
      isComplete: nodes.every(({ isComplete }) => isComplete),
      hasGap: unreachable.length > 0 || starting.length > 0,
    };
  }

  #localFollowing({ scopes, now }: FollowersQuery): readonly Following[] {
    const offsetMs = this.registry.now - now;
    return scopes.map(({ projectId, keys, at }) => {
      if (this.processes.isFollowed(projectId, keys, at + offsetMs - clockToleranceMs)) return 'followed';
      return this.nodes.statusFor(projectId).isStarting ? 'uncertain' : 'unfollowed';
    });
  }

  #localProcesses({ projectId, keys, now, processKeys }: ProcessesQuery) {
    const clock = this.registry.now;
    this.offers.setLeaderClock(now);
    const all = this.processes.list(projectId, keys);
    const requested = new Set(processKeys);
    const views = processKeys ? all.filter((view) => requested.has(processKeyOf(view))) : sampleProcesses(all);
    return { ...this.nodes.statusFor(projectId), clock, views, isComplete: views.length === all.length };
  }
}

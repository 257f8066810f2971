// Finds the projects without an open window in which an app may just have restarted with a pending change.
// ../rule/restarts.rules.ts has the rules, and ../rule/window.rules.ts defines the terms.
import { Injectable, type OnModuleInit } from '@nestjs/common';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { PeerNetwork } from '../../../storage/consensus/peers/peer-network';
import { ProcessRegistry } from '../../instances/process-registry';
import { RolloutSurvey } from '../../rollouts/conductor/rollout-survey';
import { toProcess } from '../../rollouts/conductor/process-records';
import { healthWindows } from '../log/health.table';
import { LoggedWindows } from '../log/logged-windows';
import { windowOf } from '../log/stored-window.rules';
import { maxOpeningDelayMs, reportMs } from '../rule/window.rules';

/** The apps of one project that wait for a restart. Sent between nodes. */
interface WaitingApps {
  readonly projectId: string;
  readonly apps: readonly string[];
}

const startedMethod = 'change-health/started';

/** A new process can connect to any node, so every node answers `startedMethod`. */
@Injectable()
export class RestartSurvey implements OnModuleInit {
  /** On this node's monotonic clock, `registry.now`, as the start times in the registry are. */
  #surveyedAt = -Infinity;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly network: PeerNetwork,
    private readonly rolloutSurvey: RolloutSurvey,
    private readonly registry: ProcessRegistry,
    private readonly windows: LoggedWindows,
  ) {}

  onModuleInit(): void {
    this.network.on(startedMethod, (body) => this.#findStarted(body as readonly WaitingApps[]));
  }

  /** It surveys at most once per report interval, and returns no project in between. */
  async findProjects(): Promise<readonly string[]> {
    if (!this.windows.isEnabled || this.registry.now - this.#surveyedAt < reportMs) return [];
    this.#surveyedAt = this.registry.now;
    const waiting = [...this.consensus.state.of(healthWindows).list('byState', ['closed'])].flatMap((row) => {
      const { lastGood } = windowOf(row);
      return lastGood ? { projectId: row.projectId, apps: lastGood.map(({ app }) => app) } : [];
    });
    if (waiting.length === 0) return [];
    const { responses } = await this.rolloutSurvey.askPeers<readonly string[]>(startedMethod, waiting);
    return [...this.#findStarted(waiting), ...responses.flatMap(([, projectIds]) => projectIds)];
  }

  /** Returns the projects in which this node has seen a recent start of one of the apps. */
  #findStarted(waiting: readonly WaitingApps[]): readonly string[] {
    const { now } = this.registry;
    const hasStarted = ({ projectId, apps }: WaitingApps): boolean =>
      this.registry.list(projectId).some((process) => {
        if (!apps.includes(process.app)) return false;
        const { loads, startedAt } = toProcess(process, now);
        return now - (loads?.at(-1)?.at ?? startedAt) <= maxOpeningDelayMs;
      });
    return waiting.filter(hasStarted).map(({ projectId }) => projectId);
  }
}

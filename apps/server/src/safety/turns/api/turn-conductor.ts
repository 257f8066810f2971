import { Injectable, type OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { type LeaderTask, LeaderTasks } from '../../../storage/consensus/leader-tasks';
import { recordTurns } from '../log/record-turns.command';
import {
  type AppName,
  currentValuesOf,
  isStored,
  loadProjectTurns,
  loadTurns,
  toPayload,
} from '../log/stored-turns.rules';
import { restartRounds } from '../log/turns.table';
import { announceBlock, announceStops, findUnannouncedOutage } from '../rule/announcement.rules';
import type { Survey } from '../rule/availability.rules';
import { type AppWork, withoutEndedOutage } from '../rule/gate.rules';
import { HolderWatch } from '../rule/holder-watch';
import { describeRestarts, isBlocked } from '../rule/progress.rules';
import type { AppTurns } from '../rule/turn.rules';
import { AppWorks } from './app-works';
import { TurnTakers } from './turn-takers';

const passIntervalMs = 2_000;

const needsWatching = (app: AppTurns, work: AppWork): boolean =>
  app.turns.length > 0 ||
  app.round.block !== undefined ||
  findUnannouncedOutage(app) !== undefined ||
  withoutEndedOutage(app, work) !== app;

/** The leader's task that notices holders that are gone, and announces stopped and blocked restarts. */
@Injectable()
export class TurnConductor implements LeaderTask, OnModuleInit {
  readonly name = 'watch restart turns';
  #holders = new HolderWatch();
  #term = -1;
  #lastPassAt = -Infinity;
  #pass: Promise<void> | undefined;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly tasks: LeaderTasks,
    private readonly takers: TurnTakers,
    private readonly works: AppWorks,
    private readonly logger: PinoLogger,
  ) {}

  onModuleInit(): void {
    this.tasks.register(this);
  }

  /** Starts the work without awaiting it, because an unreachable node would delay the leader's other tasks. */
  async perform(): Promise<void> {
    if (performance.now() - this.#lastPassAt >= passIntervalMs) void this.runPass();
  }

  /** Takes one step for each app that has turns or something to announce, or joins the pass that is under way. */
  runPass(): Promise<void> {
    this.#lastPassAt = performance.now();
    this.#pass ??= this.#stepAll()
      .catch((error: unknown) => this.logger.warn({ err: error }, 'failed to watch restart turns; will retry'))
      .finally(() => (this.#pass = undefined));
    return this.#pass;
  }

  async #stepAll(): Promise<void> {
    const { term } = this.consensus.status();
    if (term !== this.#term) this.#holders = new HolderWatch();
    this.#term = term;
    const projectIds = new Set(Array.from(this.consensus.state.of(restartRounds).all(), (row) => row.projectId));
    await Promise.all(Array.from(projectIds, (projectId) => this.#stepProject(projectId)));
  }

  async #stepProject(projectId: string): Promise<void> {
    const apps = [...loadProjectTurns(this.consensus.state, projectId)].filter(([app, turns]) =>
      needsWatching(turns, this.works.of({ projectId, app })),
    );
    if (apps.length === 0) return;
    const surveyOf = await this.takers.survey(projectId);
    for (const [app] of apps) await this.#stepApp({ projectId, app }, surveyOf(app));
  }

  async #stepApp(name: AppName, survey: Survey): Promise<void> {
    const { state, now } = this.consensus;
    const current = currentValuesOf(state, name.projectId);
    const work = this.works.of(name);
    const watched = this.#holders.step(withoutEndedOutage(loadTurns(state, name), work), survey, current, now);
    const restarts = describeRestarts(name.app, watched, survey.connected, { work, now, current });
    const stops = announceStops(watched, now);
    const block = announceBlock(stops.app, isBlocked(restarts), now);
    const payload = toPayload(state, name, block.app);
    if (isStored(state, payload)) return;
    // An outage may have ended in the meantime.
    const isNews = (stops.isNews && restarts?.state === 'stopped') || block.isNews;
    const stop = isNews ? JSON.stringify(restarts) : null;
    await this.consensus.executeAsSystem(recordTurns, { ...payload, stop });
  }
}

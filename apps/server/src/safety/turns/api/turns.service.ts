import { Injectable, type OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { Rejected } from '../../../common/problems/rejected';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { DomainEvents } from '../../../storage/consensus/domain-events';
import type { ApiKeyGrant } from '../../../access/projects/api-key-grant';
import { type AppliedReport, InstancesService } from '../../instances/instances.service';
import { Watchers } from '../../../delivery/read/watch/watchers';
import { type AppName, currentValuesOf, loadTurns } from '../log/stored-turns.rules';
import { turnsRecorded } from '../log/turns.events';
import type { Survey } from '../rule/availability.rules';
import { type AskedChanges, type ChangeOrigin, classifyChanges, findChanges, needsDrain } from '../rule/grant.rules';
import { recordGoodbye, recordResult, type Result } from '../rule/result.rules';
import { type Change, isSameChange } from '../rule/turn.rules';
import { AppWorks } from './app-works';
import { Recoveries } from './recoveries';
import { TurnQueue, type Waiter } from './turn-queue';
import { TurnTakers } from './turn-takers';
import type { TurnAskDto, TurnDto, TurnResultDto } from './turns.dto';

/** How long an ask waits for a turn before it gets a response. This is below the idle timeout of most proxies. */
export const maxWaitMs = 25_000;
const surveyIntervalMs = 1_000;
const maxSurveyAgeMs = 2_000;

const queueKeyOf = ({ projectId, app }: AppName): string => JSON.stringify([projectId, app]);

/**
 * Gives turns to the instances that ask this node, and records the results of their restarts. A turn is the permission
 * to restart (see ../rule/turn.rules.ts). An ask is a long poll, which waits in its app's `TurnQueue`.
 */
@Injectable()
export class TurnsService implements OnModuleInit {
  readonly #queues = new Map<string, TurnQueue>();

  constructor(
    private readonly consensus: ConsensusService,
    private readonly events: DomainEvents,
    private readonly watchers: Watchers,
    private readonly instances: InstancesService,
    private readonly takers: TurnTakers,
    private readonly recoveries: Recoveries,
    private readonly works: AppWorks,
    private readonly logger: PinoLogger,
  ) {}

  onModuleInit(): void {
    this.events.on(turnsRecorded, ({ payload }) => this.#queues.get(queueKeyOf(payload))?.wake());
    this.works.onChange((projectId) => {
      for (const queue of this.#queues.values()) if (queue.name.projectId === projectId) queue.wake();
    });
    this.instances.onReport((report) => {
      if (report.isLeaving) this.#recordGoodbye(report);
    });
  }

  /** Resolves when the instance has a turn, its values are outdated or it has disconnected, or after `maxWaitMs`. */
  async ask(dto: TurnAskDto, grant: ApiKeyGrant, disconnected: AbortSignal): Promise<TurnDto> {
    const name = { projectId: grant.projectId, app: dto.app };
    const waiter = await this.#prepareAsk(dto, grant);
    if (disconnected.aborted) return { status: 'waiting' };
    const cleanups: (() => void)[] = [];
    return new Promise<TurnDto>((resolve, fail) => {
      let response: TurnDto = { status: 'waiting' };
      const onDecision: Waiter['onDecision'] = (status, ask, conditions) => {
        if (status === 'granted') resolve({ status, drain: needsDrain(ask, conditions) });
        // A client that blocks on its ask, as the Spring starter does, can send its new values only after a response.
        else if (ask.isOutdated) resolve({ status });
        else response = { status };
      };
      // A halt releases a stopped turn without a command, and the heartbeat retries a step that has failed.
      const wake = (): void => this.#queues.get(queueKeyOf(name))?.wake();
      cleanups.push(this.watchers.add({ kind: 'poll', credential: grant, wake, sendHeartbeat: wake, end: fail }));
      cleanups.push(this.#queueOf(name).addWaiter({ ...waiter, onDecision }));
      const timer = setTimeout(() => resolve(response), maxWaitMs);
      cleanups.push(() => clearTimeout(timer));
      disconnected.addEventListener('abort', () => resolve(response));
    }).finally(() => {
      for (const cleanup of cleanups) cleanup();
    });
  }

  report(dto: TurnResultDto, { projectId }: ApiKeyGrant): Promise<void> {
    const result = toResult(dto, this.consensus.now);
    const queue = this.#queueOf({ projectId, app: dto.app });
    return queue.addResult((app, values, now) => recordResult(app, result, values, now));
  }

  /**
   * Notes the clean shutdown of an instance that has a turn. A failed write is ignored: the leader still ends the turn
   * once the holder has been absent for long enough, and another instance has started healthy.
   */
  #recordGoodbye(report: AppliedReport): void {
    const logged = loadTurns(this.consensus.state, report);
    if (recordGoodbye(logged, report, this.consensus.now) === logged) return;
    const queue = this.#queueOf({ projectId: report.projectId, app: report.app });
    queue.addResult((app, _values, now) => recordGoodbye(app, report, now)).catch(() => undefined);
  }

  /**
   * Finds out once which of the changes are edits, undos or restores. The returned `toAsk` completes the ask in each
   * step of the queue, because the configs and the app's work can change while the instance waits.
   */
  async #prepareAsk(dto: TurnAskDto, grant: ApiKeyGrant): Promise<Omit<Waiter, 'onDecision'>> {
    const { projectId, permitted } = grant;
    const { instance, client = '', command, maxUnavailable, exits = false, dropsCandidate = false } = dto;
    const permittedKeys = dto.keys.filter((key) => permitted?.has(key) ?? true);
    const values = { index: dto.index, candidates: dto.candidates ?? [] };
    const findCurrentChanges = (): AskedChanges => {
      const found = findChanges(permittedKeys, values, currentValuesOf(this.consensus.state, projectId));
      return permittedKeys.length < dto.keys.length ? { ...found, hasForeignChanges: true } : found;
    };
    const changeKinds = await this.recoveries.findKinds(projectId, findCurrentChanges().changes, dto.runningIndex);
    const originOf = (change: Change): ChangeOrigin => {
      // A value from after the service's start is new to it, even if a rollout of that config has followed.
      const isNew = change.index > (dto.runningIndex ?? Infinity);
      const replacesCandidate = dropsCandidate && !isNew && this.recoveries.precedesCandidate(projectId, change);
      const storedKind = changeKinds.find((other) => isSameChange(other, change))?.kind ?? 'edit';
      const kind = replacesCandidate ? 'known-good' : storedKind;
      return { kind, madeAt: this.recoveries.findMadeAt(projectId, change) };
    };
    const toAsk: Waiter['toAsk'] = (work, app) => {
      const asked = findCurrentChanges();
      const classes = classifyChanges(asked, originOf, work, app);
      return {
        instance,
        client,
        command,
        ...asked,
        ...classes,
        exits,
        isUnready: dto.unready ?? false,
        maxUnavailable,
      };
    };
    const askKey = JSON.stringify([
      dto.keys,
      values,
      changeKinds,
      maxUnavailable,
      dropsCandidate,
      dto.unready,
      grant.name,
    ]);
    return { instance, askKey, toAsk };
  }

  #queueOf(name: AppName): TurnQueue {
    const key = queueKeyOf(name);
    const queue =
      this.#queues.get(key) ??
      new TurnQueue(name, {
        consensus: this.consensus,
        survey: this.#createSurveyor(name),
        findWork: () => this.works.of(name),
        onError: (error) => {
          if (!(error instanceof Rejected)) this.logger.warn({ err: error }, 'failed to record restart turns');
        },
        onIdle: () => this.#queues.delete(key),
      });
    this.#queues.set(key, queue);
    return queue;
  }

  /** The steps of a busy app share their surveys, and do not wait for the next one while the last is recent. */
  #createSurveyor({ projectId, app }: AppName): () => Promise<Survey> {
    let latest: { readonly survey: Survey; readonly at: number } | undefined;
    let refreshing: Promise<Survey> | undefined;
    const refresh = async (): Promise<Survey> => {
      const surveyOf = await this.takers.survey(projectId).finally(() => (refreshing = undefined));
      latest = { survey: surveyOf(app), at: performance.now() };
      return latest.survey;
    };
    return async () => {
      const ageMs = performance.now() - (latest?.at ?? -Infinity);
      if (!latest || ageMs >= maxSurveyAgeMs) return (refreshing ??= refresh());
      // This refresh runs in the background. If it fails, a later step waits for a survey, and reports the error.
      if (ageMs >= surveyIntervalMs) (refreshing ??= refresh()).catch(() => undefined);
      return latest.survey;
    };
  }
}

function toResult(dto: TurnResultDto, now: number): Result {
  const { instance, client = '', command, index, result, failure } = dto;
  const values = { index, candidates: dto.candidates ?? [] };
  const start = { instance, client, command, values, startedAt: now - (dto.serviceUptimeMs ?? 0) };
  if (result !== 'failed') return { ...start, result };
  return { ...start, result, failure: { kind: failure?.kind ?? 'start', exitCode: failure?.exitCode } };
}

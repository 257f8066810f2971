import { Injectable, type OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { isActive } from '../../../content/write-gate/rollout.rules';
import type { Rollout } from '../../../content/pending-changes/rollout.entity';
import { rollouts } from '../../../content/pending-changes/rollouts.table';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { type LeaderTask, LeaderTasks } from '../../../storage/consensus/leader-tasks';
import { PeerNetwork } from '../../../storage/consensus/peers/peer-network';
import { InstancesService } from '../../instances/instances.service';
import type { Scorecard } from '../../judging/scorecard.rules';
import { storeEvidence } from '../commands/store-evidence.command';
import {
  hasSettled,
  openRecording,
  type Recording,
  recordRecovery,
  recordStep,
  withLastSamplesOnly,
} from '../evidence/recording.rules';
import { expectsReports, isInRecoveryWindow, maxRecoveryMs } from '../evidence/recovery-window.rules';
import { type EvidenceSummary, finalize, noEvidence, serializeSummary, summarize } from '../evidence/summary.rules';
import type { Evidence } from '../rule/evidence.rules';
import { progressOf } from '../rule/progress.rules';
import { RolloutSurvey } from './rollout-survey';

/**
 * One run of a rollout. Starting a halted rollout again begins a new attempt. `attempt` is the log index of the start,
 * so it is unique across rollouts.
 */
type AttemptId = Pick<Rollout, 'requestId' | 'attempt'>;

interface OpenAttempt extends AttemptId {
  recording: Recording;
}

interface ClosedAttempt {
  readonly summary: EvidenceSummary;
  /** On the cluster's clock, `consensus.now`. */
  readonly closedAt: number;
}

const summaryMethod = 'rollouts/evidence';
const handoverMethod = 'rollouts/evidence-handover';
const handoverIntervalMs = 5_000;
const leaderTimeoutMs = 2_000;
/** Each node ends the recovery window by its own clock, so another node may do so this much earlier. */
const clockSkewMs = 2_000;

/**
 * Records the evidence that users see for a rollout: the counts with and without the change, and the recovery. Its
 * input is surveys. A survey, whose type is `Evidence`, has the latest health reports from all nodes.
 * 1. While the rollout is active, `record` adds each survey to an open attempt in the leader's memory.
 * 2. After a halt, the attempt stays open for some minutes (the recovery window), to record whether the former
 *    holders work again.
 * 3. When the attempt is over, it is closed, which writes its summary to the log.
 *
 * The leader regularly copies the open attempts to the other nodes (the handover). A control forgets its counts when it
 * becomes a holder, so a new leader could not collect them again.
 */
@Injectable()
export class EvidenceRecorder implements LeaderTask, OnModuleInit {
  readonly name = 'record rollout evidence';
  /** Both maps are keyed by `attempt`. */
  #openAttempts = new Map<number, OpenAttempt>();
  /**
   * Closed attempts are kept briefly, because a node that has not yet applied the stored summary may ask for it. An
   * attempt also closes early if its instances recover, and `#openHaltedAttempts` must then not open it again.
   */
  readonly #closedAttempts = new Map<number, ClosedAttempt>();
  /** Its time, from `performance.now()`, and the number of attempts that it copied. */
  #lastHandover = { at: -Infinity, count: 0 };
  #isInPass = false;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly tasks: LeaderTasks,
    private readonly network: PeerNetwork,
    private readonly instances: InstancesService,
    private readonly surveyor: RolloutSurvey,
    private readonly logger: PinoLogger,
  ) {}

  onModuleInit(): void {
    this.tasks.register(this);
    this.network.on(summaryMethod, (body) => this.#localSummary(body as AttemptId));
    this.network.on(handoverMethod, (body) => {
      if (!this.#isLeader) this.#openAttempts = new Map((body as OpenAttempt[]).map((open) => [open.attempt, open]));
      return {};
    });
  }

  /** The leader calls this twice a second. The work is not awaited, or an unreachable node would delay other tasks. */
  async perform(): Promise<void> {
    if (this.#isInPass) return;
    this.#isInPass = true;
    void this.#runPass()
      .catch((error: unknown) => this.logger.warn({ err: error }, 'failed to record rollout evidence; will retry'))
      .finally(() => (this.#isInPass = false));
  }

  /** Adds a survey. The scorecards have the halting rule's current state for each app and signal. */
  record(rollout: Rollout, survey: Evidence, scorecards: readonly Scorecard[]): void {
    const open = this.#getOrOpen(rollout);
    open.recording = recordStep(open.recording, progressOf(rollout), survey, scorecards);
  }

  /** Returns the leader's evidence, or this node's copy if the leader does not respond. */
  async summaryOf({ requestId, attempt }: AttemptId): Promise<EvidenceSummary> {
    const { leaderId } = this.consensus.status();
    const query = { requestId, attempt };
    if (this.#isLeader || leaderId === null) return this.#localSummary(query);
    return this.network
      .request<EvidenceSummary>(leaderId, summaryMethod, query, leaderTimeoutMs)
      .catch(() => this.#localSummary(query));
  }

  get #isLeader(): boolean {
    return this.consensus.status().role === 'leader';
  }

  #localSummary({ attempt }: AttemptId): EvidenceSummary {
    const open = this.#openAttempts.get(attempt);
    return open ? summarize(open.recording) : (this.#closedAttempts.get(attempt)?.summary ?? noEvidence);
  }

  #getOrOpen({ requestId, attempt, startedAt }: Rollout): OpenAttempt {
    const open = this.#openAttempts.get(attempt) ?? {
      requestId,
      attempt,
      recording: openRecording(Date.parse(startedAt)),
    };
    this.#openAttempts.set(attempt, open);
    return open;
  }

  /** A pass is one run of this task over all attempts. Passes never overlap. */
  async #runPass(): Promise<void> {
    const { now } = this.consensus;
    this.#evictClosedAttempts(now);
    this.#openHaltedAttempts(now);
    await Promise.all([
      this.#handOverIfDue(),
      ...Array.from(this.#openAttempts.values(), (open) => this.#watchOrClose(open)),
    ]);
  }

  #evictClosedAttempts(now: number): void {
    for (const [attempt, { closedAt }] of this.#closedAttempts) {
      if (now - closedAt > maxRecoveryMs) this.#closedAttempts.delete(attempt);
    }
  }

  /** An instance that rejects the change can halt a rollout before `record` has opened its attempt. */
  #openHaltedAttempts(now: number): void {
    const { state } = this.consensus;
    for (const rollout of state.of(rollouts).all()) {
      if (isInRecoveryWindow(rollout, now) && !this.#closedAttempts.has(rollout.attempt)) this.#getOrOpen(rollout);
    }
  }

  /** Records the recovery of a halted attempt, and stores the evidence of an attempt that is over. */
  async #watchOrClose(open: OpenAttempt): Promise<void> {
    const { state, now } = this.consensus;
    const rollout = state.of(rollouts).get(open.requestId);
    // The rollout has finished, or was withdrawn, edited or started again.
    if (rollout?.attempt !== open.attempt) return this.#close(open);
    if (isActive(rollout)) return;
    if (!isInRecoveryWindow(rollout, now)) return this.#close(open);
    // Just after the halt, the former holders have not been asked to report yet.
    if (expectsReports(rollout, now)) await this.#surveyRecovery(open, rollout);
  }

  async #surveyRecovery(open: OpenAttempt, rollout: Rollout): Promise<void> {
    const survey = await this.surveyor.survey(rollout);
    // A survey at the end of the window is discarded: a node may already have stopped tracking its instances, which
    // would then count as never having reconnected.
    const isWindowEnding = !isInRecoveryWindow(rollout, this.consensus.now + clockSkewMs);
    const hasChangedDuringSurvey = this.consensus.state.of(rollouts).get(open.requestId) !== rollout;
    if (isWindowEnding || hasChangedDuringSurvey) return;
    const progress = progressOf(rollout);
    open.recording = recordRecovery(open.recording, progress, survey);
    // It closes early once the former holders have recovered, and two more reports have had time to show a relapse.
    if (hasSettled(open.recording, progress)) await this.#close(open);
  }

  async #close({ requestId, attempt, recording }: OpenAttempt): Promise<void> {
    const summary = finalize(summarize(recording));
    if (isWorthStoring(summary))
      await this.consensus.executeAsSystem(storeEvidence, { requestId, attempt, summary: serializeSummary(summary) });
    this.#openAttempts.delete(attempt);
    this.#closedAttempts.set(attempt, { summary, closedAt: this.consensus.now });
  }

  async #handOverIfDue(): Promise<void> {
    const at = performance.now();
    const count = this.#openAttempts.size;
    // After the last attempt has closed, one empty handover clears the other nodes' copies.
    const hasNews = count > 0 || this.#lastHandover.count > 0;
    const isDue = at - this.#lastHandover.at >= handoverIntervalMs;
    if (!hasNews || !isDue) return;
    this.#lastHandover = { at, count };
    // The samples behind the plots are too large to copy, so a new leader keeps the totals but starts the plots again.
    const copies = Array.from(this.#openAttempts.values(), (open) => ({
      ...open,
      recording: withLastSamplesOnly(open.recording),
    }));
    await this.instances.requestFromPeers(handoverMethod, copies);
  }
}

/** Each row has the counts of one signal in one app. See ../evidence/summary.rules.ts. */
function isWorthStoring({ rows, recovery }: EvidenceSummary): boolean {
  if (rows.length > 0) return true;
  if (recovery === null) return false;
  // Even an unconfirmed recovery is useful if it names instances that never reconnected, or need a restart.
  return recovery.state !== 'unknown' || recovery.gone.length > 0 || recovery.needRestart !== undefined;
}

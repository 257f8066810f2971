import { Injectable, type OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { JsonText } from '@config-guardian/values';
import { describePermanentFailure } from '../../../changes/change-requests/publishing/change-request-scheduler';
import { RotationWriter } from '../../../changes/change-requests/publishing/rotation-writer';
import { requirePendingRotation } from '../../../changes/change-requests/rules/rotation.rules';
import type { ChangesetItem } from '../../../changes/changesets/changeset.rules';
import { ItemValidator } from '../../../changes/changesets/item-validator';
import { Rejected } from '../../../common/problems/rejected';
import { hasTemplates } from '../../../content/secret-values/secret.rules';
import { activeRolloutOf, isActive, keysOf } from '../../../content/write-gate/rollout.rules';
import { changeRequests } from '../../../content/pending-changes/change-request.table';
import type { CandidateEntity, RolloutEntity } from '../../../content/pending-changes/rollout.entity';
import { candidates, rollouts } from '../../../content/pending-changes/rollouts.table';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { type LeaderTask, LeaderTasks } from '../../../storage/consensus/leader-tasks';
import { toPlainText } from '../../instances/reason.rules';
import { finishRollout, haltOnEvidence, updateRollout, type UpdateRollout } from '../commands/conduct-rollout.command';
import { finishRepeatedRotation, finishRotation } from '../commands/roll-out-rotation.command';
import type { PendingChangeset } from '../commands/start-rollout.command';
import { hasLostLinks } from '../rule/consumers.rules';
import { type AppProgress, appsOf, isLastStage, progressOf, stageOf } from '../rule/progress.rules';
import { cutStage } from '../rule/stage-picks.rules';
import { judge } from '../rule/verdict.rules';
import { EvidenceRecorder } from './evidence-recorder';
import { RolloutChecks } from './rollout-checks';
import { RolloutLedgers } from './rollout-ledgers';
import { configsOf, RolloutSurvey } from './rollout-survey';

/**
 * Drives the rollouts. A rollout tries new values (its candidates) on more instances in each stage, and then publishes
 * them. The leader calls `perform` twice a second. For each active rollout, a step collects the reports from all nodes,
 * lets `judge` decide whether the stage passes, waits or halts, and writes that outcome to the log.
 *
 * - An attempt is one run of a rollout, which can be started again after a halt. It is the log index of that start.
 * - `modIndex` is the log index of the rollout's last update. A command that names an older one is rejected.
 * - `checks` runs the rollout's configured checks (rollout-checks.ts).
 * - `ledgers` keeps the scorecards, which track how much work fails with the change (rollout-ledgers.ts).
 * - `recorder` keeps the counts that are shown after the rollout has ended (evidence-recorder.ts).
 */
@Injectable()
export class RolloutConductor implements LeaderTask, OnModuleInit {
  readonly name = 'conduct rollouts';
  /** The steps that are under way, by the ID of the rollout's change request. */
  readonly #steps = new Map<string, Promise<void>>();

  constructor(
    private readonly consensus: ConsensusService,
    private readonly tasks: LeaderTasks,
    private readonly survey: RolloutSurvey,
    private readonly checks: RolloutChecks,
    private readonly ledgers: RolloutLedgers,
    private readonly recorder: EvidenceRecorder,
    private readonly validator: ItemValidator,
    private readonly rotations: RotationWriter,
    private readonly logger: PinoLogger,
  ) {}

  onModuleInit(): void {
    this.tasks.register(this);
  }

  /** Starts the work without awaiting it, because an unreachable node would delay the leader's other tasks. */
  async perform(): Promise<void> {
    void this.runPass();
  }

  /** Takes one step in each active rollout, unless one is under way. Resolves when all steps have ended. */
  async runPass(): Promise<void> {
    this.survey.noteLeadership();
    const active = [...this.consensus.state.of(rollouts).all()].filter(isActive);
    // Both forget the rollouts that are no longer active.
    this.checks.retain(new Set(active.map(({ requestId }) => requestId)));
    this.ledgers.retain(new Set(active.map(({ attempt }) => attempt)));
    for (const rollout of active) {
      const { requestId } = rollout;
      if (this.#steps.has(requestId)) continue;
      const step = this.#step(rollout).catch((error: unknown) => {
        if (!isStaleRolloutError(error))
          this.logger.warn({ err: error, request: requestId }, 'failed to process a rollout; will retry');
      });
      this.#steps.set(
        requestId,
        step.finally(() => this.#steps.delete(requestId)),
      );
    }
    await Promise.all(this.#steps.values());
  }

  /** Publishes the candidates, unless the rollout has changed since it was read. Halts it if they cannot be published. */
  async finish(rollout: RolloutEntity): Promise<void> {
    const { requestId, projectId, modIndex } = rollout;
    const { state } = this.consensus;
    const rows = keysOf(rollout).flatMap((key) => state.of(candidates).get(projectId, key) ?? []);
    try {
      // The `await` lets the `catch` below handle a failed rotation too.
      if (state.of(changeRequests).get(requestId)?.rotation) return await this.#finishRotation(rollout);
      const items: ChangesetItem[] = [];
      for (const row of rows) items.push(await this.#toItem(row));
      // The rollout may have been halted or updated during the validation.
      if (activeRolloutOf(this.consensus.state, requestId)?.modIndex !== modIndex) return;
      const changeset = JSON.parse(rollout.changeset) as PendingChangeset;
      await this.consensus.executeAsSystem(finishRollout, { ...changeset, items, judged: { requestId, modIndex } });
    } catch (error) {
      if (isStaleRolloutError(error)) return;
      const problem = describePermanentFailure(error);
      if (problem === undefined) throw error;
      await this.#halt(rollout, `The change could not be published: ${problem}`);
    }
  }

  /** A rotation is a rollout of a secret's new value. */
  async #finishRotation({ requestId, modIndex }: RolloutEntity): Promise<void> {
    const write = await this.rotations.preparePublication(requirePendingRotation(this.consensus.state, requestId));
    if (activeRolloutOf(this.consensus.state, requestId)?.modIndex !== modIndex) return;
    const command = write.repetition ? finishRepeatedRotation : finishRotation;
    await this.consensus.executeAsSystem(command, { ...write, modIndex });
  }

  /**
   * Rebuilds the changeset item that publishes a candidate. The content is validated again, because its schema and
   * secrets may have new versions. `item` is the JSON of the original item's other fields, such as `operation` and
   * `expectedVersion`, which overwrite the placeholders here.
   */
  async #toItem({ projectId, key, schemaId, content, secrets, item }: CandidateEntity): Promise<ChangesetItem> {
    const input = {
      projectId,
      key,
      operation: 'update',
      schemaId,
      content: new JsonText(content),
      hasTemplates: hasTemplates({ secrets }),
      expectedVersion: 0,
    } as const;
    return { ...(await this.validator.validateAsSystem(input)), ...(JSON.parse(item) as object) };
  }

  async #step(rollout: RolloutEntity): Promise<void> {
    // A failover of a shared database can lose log entries, and one of them may have halted the rollout.
    if (rollout.modIndex < this.consensus.lastLostIndex)
      return this.#halt(rollout, 'The shared PostgreSQL lost writes, so the outcome of this rollout is unknown.');
    // The decision to publish is already in the log, so there is nothing left to judge.
    if (rollout.state === 'finishing') return this.finish(rollout);
    this.checks.runIfDue(rollout);
    const survey = await this.survey.survey(rollout);
    const hasChangedDuringSurvey = activeRolloutOf(this.consensus.state, rollout.requestId) !== rollout;
    // The reports may be for an earlier stage or attempt. The next step takes a new survey.
    if (hasChangedDuringSurvey) return;
    // A project has unlinked the shared config, so its instances stop reporting, and would look crashed.
    // `updateRollout` always removes the apps of such a project, so an update without changes is enough.
    if (hasLostLinks(this.consensus.state, rollout)) return this.#update(rollout, 'note', appsOf(rollout));
    const scorecards = this.ledgers.step(rollout, survey);
    this.recorder.record(rollout, survey, scorecards);
    const { outcome, apps } = judge(progressOf(rollout), survey, scorecards);
    const haveAppsChanged = JSON.stringify(apps) !== rollout.apps;
    switch (outcome.kind) {
      case 'halt':
        // Instance names come from clients, and PostgreSQL cannot store every character.
        return this.#halt(rollout, toPlainText(outcome.reason), apps);
      case 'pass':
        if (!isLastStage(rollout)) return this.#advance(rollout, apps);
        if (haveAppsChanged) return this.#updateAndFinish(rollout, apps);
        return this.finish(rollout);
      case 'wait':
        if (haveAppsChanged) await this.#update(rollout, 'note', apps);
    }
  }

  async #halt({ requestId, attempt }: RolloutEntity, reason: string, apps?: readonly AppProgress[]): Promise<void> {
    await this.consensus.executeAsSystem(haltOnEvidence, { requestId, attempt, reason, ...(apps && { apps }) });
  }

  /** Picks the instances of the next stage. While a node's instances may be missing, it leaves that to a later step. */
  async #advance(rollout: RolloutEntity, apps: readonly AppProgress[]): Promise<void> {
    const { requestId: rolloutId, stages, stage } = rollout;
    const configs = configsOf(rollout);
    // Polling clients cannot take part, but are included so that the stage records how many instances it misses.
    const audience = await this.survey.audienceOf(configs, { withPolling: true });
    if (audience.uncertainNodes.length > 0) return;
    const { percent } = stageOf({ stages, stage: stage + 1 });
    const { now } = this.consensus;
    // `cutStage` selects each app's holders and controls from the instances that use the configs.
    const nextApps = cutStage(apps, { ...audience, rolloutId, percent, now, consumers: configs.consumers });
    await this.#update(rollout, 'advance', nextApps);
  }

  /** The rollout's final result is derived from the apps' progress in the log, so that is written first. */
  async #updateAndFinish(rollout: RolloutEntity, apps: readonly AppProgress[]): Promise<void> {
    await this.#update(rollout, 'note', apps);
    const updated = activeRolloutOf(this.consensus.state, rollout.requestId);
    if (updated?.attempt === rollout.attempt && updated.state === 'running') await this.finish(updated);
  }

  /** Stores the progress of the apps. The step `note` stays in the stage, and `advance` begins the next one. */
  async #update(
    { requestId, modIndex }: RolloutEntity,
    step: UpdateRollout['step'],
    apps: readonly AppProgress[],
  ): Promise<void> {
    await this.consensus.executeAsSystem(updateRollout, { requestId, modIndex, step, apps });
  }
}

/** Returns whether a command failed because another step of the rollout came first. */
export const isStaleRolloutError = (error: unknown): boolean =>
  error instanceof Rejected && error.code === 'rollout-not-ready';

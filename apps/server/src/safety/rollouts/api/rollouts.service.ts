import { Injectable, type OnModuleInit } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import { serializeChecks, serializeIgnore, serializeStages } from '../../../changes/change-requests/input/stages.dto';
import { ChangeRequestPublisher } from '../../../changes/change-requests/publishing/change-request-publisher';
import { RotationWriter } from '../../../changes/change-requests/publishing/rotation-writer';
import {
  requirePublishableRotation,
  requireStageableConfigs,
} from '../../../changes/change-requests/rules/rotation.rules';
import { ChangesetWriter } from '../../../changes/changesets/changeset-writer';
import type { RequestContext } from '../../../common/http/request-context';
import { listNames } from '../../../common/problems/list-names';
import { reject, Rejected, rejectionWithAdvice } from '../../../common/problems/rejected';
import { enforceIntentLimits } from '../../../content/write-gate/change-intent';
import { requireChangeRequest } from '../../../content/write-gate/change-request.rules';
import { activeRolloutOf } from '../../../content/write-gate/rollout.rules';
import {
  allowsStages,
  findIgnoredReadsRejection,
  safeguardsOf,
  stagesRequiredError,
} from '../../../content/write-gate/safeguards.rules';
import { defaultStages, stagesOf, ignoreOf, waivesWork } from '../../../content/write-gate/stages.rules';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { validateAndPropose } from '../../../storage/consensus/validate-and-propose';
import { type Consumer, findConsumers, locateApp } from '../../instances/consumers.rules';
import type { InstanceIdentity } from '../../instances/instance';
import type { InstanceDto } from '../../instances/instances.dto';
import { InstancesService } from '../../instances/instances.service';
import { type InstanceName, nameOf, type Process } from '../../judging/process.rules';
import { controlRollout, type RolloutAction } from '../commands/control-rollout.command';
import { startRotation, type StartRotation } from '../commands/roll-out-rotation.command';
import { checksFor, startRollout } from '../commands/start-rollout.command';
import { RolloutChecks } from '../conductor/rollout-checks';
import { RolloutConductor } from '../conductor/rollout-conductor';
import { qualifyName } from '../conductor/rollout-parts';
import { RolloutSurvey } from '../conductor/rollout-survey';
import { type Counting, findCountingWarnings } from '../evidence/warnings.rules';
import { type AppProgress, stageOf } from '../rule/progress.rules';
import { cutStage } from '../rule/stage-picks.rules';
import { DueChanges } from './due-changes';
import { RolloutReader } from './rollout-reader';
import type {
  FinishRolloutDto,
  PreviewRolloutDto,
  RolloutDto,
  RolloutPreviewDto,
  StartRolloutDto,
} from './rollouts.dto';

interface StartOptions {
  /** Whether the schedule or the last approval starts it, not a user. */
  readonly isDue: boolean;
  /** Whether the change is published without stages if there is no participant. Otherwise, the start is rejected. */
  readonly allowsUnstaged: boolean;
}

/** A process in the project that it reads, which may be a consumer of the rollout's configs. */
export interface AppProcess {
  readonly qualifiedApp: string;
  readonly projectId: string;
  readonly identity: InstanceIdentity;
  readonly isAgent: boolean;
}

/** Asks the processes whether they count requests or jobs. Returns the result for each qualified app. */
type SurveyCounting = (processes: readonly AppProcess[]) => Promise<ReadonlyMap<string, Counting>>;

function toAppProcess(process: Process, ownerId: string, consumers: readonly Consumer[]): AppProcess {
  const { instance, client, isAgent = false } = process;
  const { app, projectId = ownerId } = locateApp(consumers, process.app);
  return { qualifiedApp: process.app, projectId, identity: { app, instance, client }, isAgent };
}

/**
 * Starts, previews and controls rollouts for users. `RolloutConductor` then drives them on the leader.
 *
 * A rollout tries the values of a change request (its candidates) on more instances in each stage. Participants are the
 * connected instances that can take candidates, and bystanders are those that cannot. A consumer is another project
 * that links the configs. A rotation is a change request for a secret's new value.
 */
@Injectable()
export class RolloutsService implements OnModuleInit {
  #surveyCounting: SurveyCounting = () => Promise.resolve(new Map());

  constructor(
    private readonly consensus: ConsensusService,
    private readonly publisher: ChangeRequestPublisher,
    private readonly writer: ChangesetWriter,
    private readonly rotations: RotationWriter,
    private readonly instances: InstancesService,
    private readonly survey: RolloutSurvey,
    private readonly checks: RolloutChecks,
    private readonly conductor: RolloutConductor,
    private readonly reader: RolloutReader,
    private readonly dueChanges: DueChanges,
  ) {}

  onModuleInit(): void {
    this.publisher.useRolloutStarter((changeRequest, context, { isDue }) =>
      this.#start(changeRequest, { isDue, allowsUnstaged: false }, context),
    );
  }

  /** Change health, which depends on this feature, can ask processes for their counts outside a rollout. */
  provideCounting(surveyCounting: SurveyCounting): void {
    this.#surveyCounting = surveyCounting;
  }

  async start({ requestId, hash, unstaged = false }: StartRolloutDto, context: RequestContext): Promise<RolloutDto> {
    if (!this.consensus.findRepeated(context)) {
      const changeRequest = requireChangeRequest(this.consensus.state, context, requestId);
      if (changeRequest.hash !== hash) reject('request-changed');
      await this.#start(changeRequest, { isDue: false, allowsUnstaged: unstaged }, context);
    }
    return this.#finishIfDecided(requestId, context);
  }

  /** Rejects if the safeguards, the instances or the checks would keep this rollout from starting now. */
  async preview(
    projectId: string,
    { keys, unstaged = false, ...dto }: PreviewRolloutDto,
    { deadline }: RequestContext,
  ): Promise<RolloutPreviewDto> {
    const safeguards = safeguardsOf(this.consensus.state, projectId);
    const stages = serializeStages(dto.stages) ?? safeguards?.stages ?? JSON.stringify(defaultStages);
    if (safeguards && !allowsStages(safeguards, stages)) throw stagesRequiredError(safeguards);
    const ignore = serializeIgnore(dto.ignore);
    const requireWork = dto.requireWork ?? false;
    const rejection = findIgnoredReadsRejection(this.consensus.state, { projectId, ignore, requireWork });
    if (rejection) throw rejection;
    const changeRequest = { id: randomUUID(), projectId, stages, checks: serializeChecks(dto.checks), ignore };
    const planned = { projectId, keys, stages: stagesOf(changeRequest) ?? [] };
    if (keys.length === 0) return { stages: planned.stages, warnings: [] };
    // The plan is discarded. It is made only because it rejects as a real start would.
    await this.#planFirstStage(changeRequest, keys, unstaged);
    const consumers = findConsumers(this.consensus.state, projectId, keys);
    const audience = await this.survey.audienceOf({ projectId, keys, consumers });
    const dueChanges = await this.dueChanges.findWarnings(planned, deadline);
    const connected = audience.running.filter(({ isConnected }) => isConnected);
    const counting = await this.#surveyCounting(connected.map((it) => toAppProcess(it, projectId, consumers)));
    return {
      stages: planned.stages,
      instanceCount: audience.participants.length,
      countsWork: counting.size > 0 && [...counting.values()].every((status) => status === 'counted'),
      warnings: [...audience.warnings, ...findCountingWarnings(counting, audience.warnings), ...dueChanges],
    };
  }

  async control(
    requestId: string,
    action: RolloutAction,
    dto: FinishRolloutDto,
    context: RequestContext,
  ): Promise<RolloutDto> {
    const emergency = dto.emergency === undefined ? {} : { emergency: { id: randomUUID(), reason: dto.emergency } };
    const payload = { requestId, action, note: dto.note || null, ...emergency };
    try {
      if (!this.consensus.findRepeated(context)) this.#precheck(controlRollout, payload, context);
      const projectIds = [activeRolloutOf(this.consensus.state, requestId)?.projectId ?? []].flat();
      enforceIntentLimits(this.consensus, dto, projectIds, context);
      await this.consensus.execute(controlRollout, payload, context);
    } catch (error) {
      if (!(error instanceof Rejected) || error.code !== 'rollout-not-found') throw error;
      const { state, owner } = await this.reader.get(requestId, context);
      if (owner !== undefined) reject('forbidden', `This rollout belongs to ${owner}. Ask one of its editors.`);
      const hint =
        state === 'finished'
          ? ' Undo the change instead (cg activity, then cg undo), or a rotation with cg secret undo.'
          : '';
      reject('rollout-not-ready', `The rollout is ${state} already.${hint}`);
    }
    return this.#finishIfDecided(requestId, context);
  }

  /** Keeps rejected commands out of the log, so that a retry can succeed once the cause is gone. */
  #precheck(...parameters: Parameters<ConsensusService['dryRun']>): void {
    const outcome = this.consensus.dryRun(...parameters);
    if (outcome.status === 'rejected') throw new Rejected(outcome.code, outcome.detail);
  }

  /**
   * Publishes the change if the rollout is `finishing`, as after a start without stages or an early finish. If this
   * node fails to, the leader does it. Returns the rollout in either case.
   */
  async #finishIfDecided(requestId: string, context: RequestContext): Promise<RolloutDto> {
    const rollout = activeRolloutOf(this.consensus.state, requestId);
    if (rollout?.state === 'finishing')
      await this.conductor.finish(rollout).catch((error: unknown) => {
        if (!(error instanceof Rejected)) throw error;
      });
    return this.reader.get(requestId, context);
  }

  #start(changeRequest: ChangeRequestEntity, options: StartOptions, context: RequestContext): Promise<void> {
    return changeRequest.rotation
      ? this.#startRotation(changeRequest, options, context)
      : this.#startChangeset(changeRequest, options, context);
  }

  async #startRotation(
    changeRequest: ChangeRequestEntity,
    { isDue, allowsUnstaged }: StartOptions,
    context: RequestContext,
  ): Promise<void> {
    const prepare = async (): Promise<StartRotation> => {
      const rotation = requirePublishableRotation(this.consensus.state, context, changeRequest.id);
      const checkedIndex = await this.rotations.validate(rotation);
      const payload = { requestId: changeRequest.id, isDue, checkedIndex };
      this.#precheck(startRotation, { ...payload, apps: [] }, context);
      const keys = requireStageableConfigs(this.consensus.state, rotation.pending).map(({ key }) => key);
      return { ...payload, apps: await this.#planFirstStage(changeRequest, keys, allowsUnstaged) };
    };
    await validateAndPropose(this.consensus, startRotation, prepare, context);
  }

  async #startChangeset(
    changeRequest: ChangeRequestEntity,
    { isDue, allowsUnstaged }: StartOptions,
    context: RequestContext,
  ): Promise<void> {
    const changeset = await this.publisher.toChangeset(changeRequest, context, { isDue });
    const prepareChangeset = await this.writer.preparePayload(changeset, context);
    // `validateAndPropose` may call `prepare` again, and the first stage is planned only once.
    let apps: readonly AppProgress[] | undefined;
    const prepare = async () => {
      const payload = await prepareChangeset();
      // Missing approvals and roles are reported before anything is asked of the instances and Prometheus.
      this.#precheck(startRollout, { ...payload, apps: [] }, context);
      apps ??= await this.#planFirstStage(
        changeRequest,
        payload.items.map(({ key }) => key),
        allowsUnstaged,
      );
      return { ...payload, apps };
    };
    await validateAndPropose(this.consensus, startRollout, prepare, { ...context, isRollback: changeset.isRollback });
  }

  /**
   * Picks the instances of the first stage, and returns each app's initial progress. Returns no apps if the change is
   * to be published without stages. Rejects if the instances or the checks do not permit a start.
   */
  async #planFirstStage(
    changeRequest: Pick<
      ChangeRequestEntity,
      'id' | 'projectId' | 'stages' | 'checks' | 'ignore' | 'reverts' | 'isRollback'
    >,
    keys: readonly string[],
    allowsUnstaged: boolean,
  ): Promise<readonly AppProgress[]> {
    const { id: rolloutId, projectId } = changeRequest;
    const consumers = findConsumers(this.consensus.state, projectId, keys);
    const audience = await this.survey.audienceOf({ projectId, keys, consumers }, { withPolling: true });
    const { participants, bystanders, uncertainNodes } = audience;
    if (uncertainNodes.length > 0)
      reject('not-ready', {
        detail: `Instances may still be reconnecting, because ${listNames(uncertainNodes)} started or became unreachable moments ago. Try again in a minute.`,
        retryAfterSeconds: 2,
      });
    if (participants.length === 0) {
      if (allowsUnstaged) return [];
      const { items } = await this.instances.listWithConsumers({ projectId, keys, consumers });
      throw noParticipantsRejection(items, bystanders);
    }
    await this.checks.requireGood(
      checksFor(this.consensus.state, changeRequest),
      participants.map(({ instance }) => instance),
    );
    const { percent } = stageOf({ stages: changeRequest.stages ?? '', stage: 1 });
    const apps = cutStage([], { ...audience, rolloutId, percent, now: this.consensus.now, consumers });
    // The change that a recovery reverses may be the reason why an app gets no work.
    if (changeRequest.reverts || changeRequest.isRollback) return apps;
    // Work proves nothing about a change that no instance has read.
    if (waivesWork(changeRequest) || ignoreOf(changeRequest).includes('reads')) return apps;
    // Each stage needs successful requests or jobs as soon as an app reports that it counts them.
    return apps.map((app) => ({ ...app, work: 'if-counted' }));
  }
}

function noParticipantsRejection(instances: readonly InstanceDto[], bystanders: readonly InstanceName[]): Rejected {
  const neverHealthy = instances.find(({ appliedIndex, problem }) => appliedIndex === 0 && problem !== undefined);
  const cause =
    bystanders.length === 0
      ? 'No connected instance follows these configs.'
      : `None of the connected instances can use candidates: ${listNames(bystanders.map(nameOf))}.`;
  return rejectionWithAdvice(
    'no-participants',
    neverHealthy
      ? `${cause} ${nameOf(qualifyName(neverHealthy.consumer, neverHealthy))} has never been healthy: ${neverHealthy.problem}.`
      : cause,
    'To publish the change immediately instead, start it with "unstaged": true (cg: --unstaged).',
  );
}

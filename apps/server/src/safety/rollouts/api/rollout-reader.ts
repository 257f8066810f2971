import { Inject, Injectable } from '@nestjs/common';
import { projects } from '../../../access/projects/projects.table';
import { actorName } from '../../../access/roles/actor-name.rules';
import { projectRole } from '../../../access/roles/roles.permissions';
import { projectsVisibleTo, requireVisibleFamily } from '../../../changes/changesets/visible-projects';
import { SupersededRollouts } from '../../../changes/changesets/warnings/superseded-rollouts';
import { groupBy } from '../../../common/group-by';
import { decodeCursor, type Page, rejectCursor, toPage } from '../../../common/http/pagination/page';
import type { RequestContext } from '../../../common/http/request-context';
import { reject } from '../../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../../common/settings/settings';
import { hasRequiredRoles } from '../../../content/write-gate/change-request.rules';
import { activeRolloutOf, isActive, publicStateOf } from '../../../content/write-gate/rollout.rules';
import { checksOf, ignoredSignalsOf, stagesOf } from '../../../content/write-gate/stages.rules';
import { type Rollout, RolloutEventEntity } from '../../../content/pending-changes/rollout.entity';
import { rollouts } from '../../../content/pending-changes/rollouts.table';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import { locateApp } from '../../instances/consumers.rules';
import { instanceKeyOf } from '../../instances/instance';
import { holdsChange, type InstanceName, isLive, type ObservedProcess, reportOf } from '../../judging/process.rules';
import { isVisible } from '../commands/rollout-access.rules';
import { configsOf, RolloutSurvey } from '../conductor/rollout-survey';
import { rolesOf } from '../rule/cuts.rules';
import type { Evidence } from '../rule/evidence.rules';
import { findSuspicious } from '../rule/failed-work.rules';
import {
  type AppProgress,
  appsOf,
  isWorkRequired,
  type PickedInstance,
  type Progress,
  progressOf,
  stageEndOf,
} from '../rule/progress.rules';
import { listWithheldReasons } from '../rule/rejections.rules';
import { describeUntested, describeUntried } from '../rule/untried.rules';
import { describeRejection, judge } from '../rule/verdict.rules';
import { EvidenceReader } from './evidence-reader';
import { concernsProjectsSql, hasConsumerIn, ownersLinkedBy } from './linked-rollouts';
import { findView, type RolloutView, showReason, showTitle, viewOf } from './rollout-view.rules';
import {
  type InstanceState,
  instanceStates,
  type ListRolloutsQuery,
  type RolloutAppDto,
  type RolloutDto,
  type RolloutSummaryDto,
} from './rollouts.dto';

type Details = Pick<
  RolloutDto,
  'waitingFor' | 'waitingCause' | 'haltsAt' | 'apps' | 'bystanders' | 'bystanderCount' | 'checks'
>;

const maxListedInstances = 500;
const maxListedEvents = 100;

/**
 * Selects the last event of each change request's rollout, the newest attempt first.
 * - $1: the listed projects
 * - $2: the cursor, which is the attempt below which the page begins
 * - $3: the maximum number of rows
 * - $4: the owners of shared configs that those projects link. Their rollouts count if a listed project takes part.
 */
const latestEventsSql = `SELECT request_id, index, type FROM (
    SELECT DISTINCT ON (request_id) request_id, index, type, attempt, project_id, consumers FROM rollout_events
    WHERE project_id = ANY ($1::text[] || $4::text[]) ORDER BY request_id, index DESC
  ) AS latest WHERE attempt < $2 AND ${concernsProjectsSql} ORDER BY attempt DESC LIMIT $3`;

/**
 * The server publishes a rollout, so its `finished` event has no actor. If a user has skipped the remaining stages, only
 * the audit log names them. The summaries of released commands never change, and start with the name of the API token
 * if one was used. This is a subquery of `eventsSql`, which defines `event` and passes the change request's ID as $1.
 */
const finisherSql = String.raw`SELECT audit.actor_id FROM audit_records AS audit
  WHERE event.type = 'finished' AND audit.command = 'rollout.control@1' AND audit.index BETWEEN event.attempt AND event.index
    AND audit.subject_id = $1 AND audit.outcome = 'applied'
    AND audit.summary ~ '^(with token "([^"\\]|\\.)*": )?finish '
  ORDER BY audit.index LIMIT 1`;

const eventsSql = `SELECT index, type, at, coalesce(actor_id, (${finisherSql})) AS actor_id,
  attempt, stage, reason FROM rollout_events AS event WHERE request_id = $1 ORDER BY index DESC LIMIT ${maxListedEvents}`;

/** A row of `latestEventsSql`. */
interface EventKey extends Pick<RolloutEventEntity, 'type'> {
  readonly request_id: string;
  readonly index: string;
}

/** A row of `eventsSql`. */
interface EventRow extends Pick<RolloutEventEntity, 'type' | 'stage' | 'reason'> {
  readonly index: string;
  readonly attempt: string;
  readonly at: Date;
  readonly actor_id: string | null;
}

/**
 * Describes rollouts. For an active one, every node computes the same verdict as the leader.
 *
 * An attempt is one run of a rollout, identified by the log index of its start. A holder is an instance that has the
 * change. A `RolloutView` is the part of a rollout that the caller may see: a user who has a role only in a project
 * that links the configs (a consumer) does not see the owner's apps.
 */
@Injectable()
export class RolloutReader {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly survey: RolloutSurvey,
    private readonly evidence: EvidenceReader,
    private readonly superseded: SupersededRollouts,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxResponseBytes'>,
  ) {}

  async list(query: ListRolloutsQuery, context: RequestContext): Promise<Page<RolloutSummaryDto>> {
    const { shared, only, limit, cursor } = query;
    const { state, appliedIndex } = this.consensus;
    const projectIds = new Set(this.#selectProjects(query, context).filter((id) => state.of(projects).get(id)));
    const ownerIds = shared === 'true' ? ownersLinkedBy(state, [...projectIds]) : [];
    const isListed = (row: Rollout): boolean =>
      projectIds.has(row.projectId) || (ownerIds.includes(row.projectId) && hasConsumerIn(row, projectIds));
    const canSee = (id: string): boolean => projectIds.has(id) || isVisible(state, context, id);
    const belowAttempt = cursor === undefined ? Number.MAX_SAFE_INTEGER : Number(decodeCursor(cursor, 1)[0]);
    if (!Number.isSafeInteger(belowAttempt)) rejectCursor();
    const matchesOnly = (row: Rollout): boolean => isActive(row) || (only === 'unfinished' && row.state === 'halted');
    // Active and halted rollouts are in the state. The unfiltered list also has ended ones, so it needs the history.
    const rows: readonly Rollout[] = only
      ? await this.#withoutSuperseded(
          [...state.of(rollouts).all()].filter(
            (row) => matchesOnly(row) && isListed(row) && row.attempt < belowAttempt,
          ),
          context,
        )
      : await this.history.at(appliedIndex, context.deadline, async (transaction) => {
          const parameters = [[...projectIds], belowAttempt, limit + 1, ownerIds];
          const keys = await transaction.query<EventKey[]>(latestEventsSql, parameters);
          const where = keys.map(({ request_id: requestId, index, type }) => ({
            requestId,
            index: Number(index),
            type,
          }));
          return where.length === 0 ? [] : transaction.findBy(RolloutEventEntity, where);
        });
    return toPage(
      rows.toSorted((a, b) => b.attempt - a.attempt),
      { limit, maxBytes: this.settings.maxResponseBytes },
      (row) => {
        const current = (isActive(row) && activeRolloutOf(state, row.requestId)) || row;
        return this.#toSummary(current, viewOf(state, row, canSee), context);
      },
      ({ attempt }) => [attempt],
    );
  }

  /** Returns the IDs of the projects that the query covers. Rejects if it names one that the caller may not see. */
  #selectProjects({ projectId, environments }: ListRolloutsQuery, context: RequestContext): readonly string[] {
    const { state } = this.consensus;
    if (projectId === undefined)
      return [...(projectsVisibleTo(state, context) ?? Array.from(state.of(projects).all(), ({ id }) => id))];
    const family = environments === 'true' ? requireVisibleFamily(state, context, projectId) : undefined;
    if (family) return [...family];
    this.consensus.checkPermission(projectRole('viewer'), context, { projectId });
    return [projectId];
  }

  async #withoutSuperseded(rows: readonly Rollout[], { deadline }: RequestContext): Promise<readonly Rollout[]> {
    const superseded = await this.superseded.findAmong(
      rows.map(({ requestId }) => requestId),
      deadline,
    );
    return rows.filter(({ requestId }) => !superseded.has(requestId));
  }

  async get(requestId: string, context: RequestContext, { withSeries = false } = {}): Promise<RolloutDto> {
    const { state, appliedIndex } = this.consensus;
    const current = state.of(rollouts).get(requestId);
    const { last, eventRows } = await this.history.at(appliedIndex, context.deadline, async (transaction) => ({
      last:
        current ?? (await transaction.findOne(RolloutEventEntity, { where: { requestId }, order: { index: 'DESC' } })),
      eventRows: await transaction.query<EventRow[]>(eventsSql, [requestId]),
    }));
    const rollout: Rollout = last ?? reject('rollout-not-found');
    const view = findView(this.consensus.state, context, rollout) ?? reject('rollout-not-found');
    const { projectId, attempt } = rollout;
    const events = eventRows.toReversed().map(({ index, type, at, actor_id: actorId, stage, reason }) => ({
      index: Number(index),
      type,
      at: at.toISOString(),
      actorId,
      actorName: actorName(state, context, actorId, [projectId]),
      stage,
      reason: showReason(view, reason),
    }));
    const [details, evidence] = await Promise.all([
      isActive(rollout) ? this.#describeActive(rollout, view) : describeEnded(rollout, view),
      this.evidence.describe(rollout, view, context.deadline, withSeries),
    ]);
    const apps = appsOf(rollout).filter(({ app }) => view.showsApp(app));
    const earlierHalt = eventRows.find((event) => event.type === 'halted' && Number(event.attempt) < attempt);
    return {
      ...this.#toSummary(rollout, view, context),
      ...details,
      ...evidence,
      untried: rollout.state === 'finished' ? describeUntried(apps, view.consumers) : [],
      untested: rollout.state === 'finished' ? describeUntested(apps, rollout) : null,
      reasonQuotesInstance: quotesInstance(showReason(view, rollout.reason), apps, view.keys),
      earlierReason: showReason(view, earlierHalt?.reason ?? null),
      events,
    };
  }

  #toSummary(rollout: Rollout, view: RolloutView, context: RequestContext): RolloutSummaryDto {
    const { state } = this.consensus;
    const { requestId, projectId, title, stage, reason, isUnstaged, startedAt, startedBy, stageStartedAt } = rollout;
    const mayControl = isActive(rollout) && hasRequiredRoles(state, context, [{ projectId, role: 'editor' }]);
    return {
      requestId,
      projectId,
      owner: view.owner,
      title: showTitle(view, title),
      keys: view.keys,
      state: publicStateOf(rollout),
      stage,
      stages: stagesOf(rollout) ?? [],
      ignore: ignoredSignalsOf(rollout),
      requireWork: isWorkRequired(rollout, appsOf(rollout)),
      stageStartedAt,
      stageEndsAt: new Date(stageEndOf(rollout)).toISOString(),
      reason: showReason(view, reason),
      unstaged: isUnstaged,
      startedAt,
      startedBy,
      startedByName: actorName(state, context, startedBy, [projectId]),
      endedAt: isActive(rollout) ? null : rollout.stateChangedAt,
      actions: mayControl ? [rollout.state === 'paused' ? 'resume' : 'pause', 'halt', 'finish'] : [],
    };
  }

  async #describeActive(rollout: Rollout, view: RolloutView): Promise<Details> {
    const [survey, audience] = await Promise.all([
      this.survey.survey(rollout),
      this.survey.audienceOf(configsOf(rollout), { withPolling: true }),
    ]);
    const progress = progressOf(rollout);
    const { outcome } = judge(progress, survey, survey.scorecards);
    const obstacle = outcome.kind === 'wait' ? outcome : undefined;
    const failingApps = findSuspicious(survey.scorecards, progress).map(({ app }) => app);
    const instances = listInstances(progress, survey, audience.participants, new Set(failingApps));
    const bystanders = audience.bystanders.filter(({ app }) => view.showsApp(app));
    const namesNoApp = obstacle?.cause === 'time' || obstacle?.cause === 'pause';
    return {
      waitingFor: namesNoApp ? obstacle.waitingFor : showReason(view, obstacle?.waitingFor ?? null),
      waitingCause: obstacle?.cause ?? null,
      haltsAt: obstacle?.haltsAt === undefined ? null : new Date(obstacle.haltsAt).toISOString(),
      apps: groupByApp(instances, rollout, view),
      bystanders: bystanders
        .slice(0, maxListedInstances)
        .map(({ app, instance }) => ({ ...locateApp(view.consumers, app), instance })),
      bystanderCount: bystanders.length,
      checks: visibleChecksOf(rollout, view).map((check) => {
        const { sentQuery = null, results = [] } = survey.checks.find(({ name }) => name === check.name) ?? {};
        return { ...check, sentQuery, results };
      }),
    };
  }
}

type StatedInstance = InstanceName & { readonly state: InstanceState };

/** Returns whether the reason for a halt may contain text from an instance that has rejected the change. */
function quotesInstance(reason: string | null, apps: readonly AppProgress[], keys: readonly string[]): boolean {
  const rejecting = apps.flatMap(({ app, picked }) =>
    picked.filter(({ hasRejected }) => hasRejected).map(({ instance }) => ({ app, instance })),
  );
  const isWithheld = (holder: InstanceName): boolean =>
    listWithheldReasons(keys).some((text) => reason === describeRejection(holder, text));
  return rejecting.length > 0 && !rejecting.some(isWithheld);
}

/** A consumer sees no checks, because a check's query can name the holders of all other consumers. */
const visibleChecksOf = (rollout: Rollout, { owner }: RolloutView) => (owner === undefined ? checksOf(rollout) : []);

function listInstances(
  rollout: Progress,
  { processes, now }: Evidence,
  participants: readonly InstanceName[],
  failingApps: ReadonlySet<string>,
): readonly StatedInstance[] {
  const byInstance = groupBy(processes, instanceKeyOf);
  const holders = rollout.apps.flatMap(({ app, picked }) =>
    picked
      .filter(({ leftAt }) => leftAt === undefined)
      .map((entry): StatedInstance => {
        const name = { app, instance: entry.instance };
        const state = stateOf(entry, byInstance.get(instanceKeyOf(name)) ?? [], now);
        // A holder is not shown as healthy while the work of its app's holders is failing.
        return { ...name, state: state === 'healthy' && failingApps.has(app) ? 'candidate' : state };
      }),
  );
  const [roleOf, picked] = [rolesOf(rollout), new Set(holders.map(instanceKeyOf))];
  const others = participants
    .filter((name) => !picked.has(instanceKeyOf(name)))
    .map((name): StatedInstance => ({ ...name, state: holdsChange(roleOf(name)) ? 'candidate' : 'value' }));
  return [...holders, ...others];
}

/** One hung process makes the instance silent, even if its other processes report. */
function stateOf({ lostAt }: PickedInstance, processes: readonly ObservedProcess[], now: number): InstanceState {
  const connected = processes.filter(({ isConnected }) => isConnected);
  if (connected.length === 0) return lostAt === undefined ? 'candidate' : 'silent';
  if (!connected.every((process) => process.hasLeft || isLive(process, now))) return 'silent';
  return connected.every((process) => reportOf(process)?.status === 'healthy') ? 'healthy' : 'candidate';
}

function finalStateOf({ hasRejected, lostAt }: PickedInstance): InstanceState {
  if (hasRejected) return 'rejected';
  return lostAt === undefined ? 'former' : 'silent';
}

/** Lists the former holders, because programs that copied a candidate need a restart after a halt. */
function describeEnded(rollout: Rollout, view: RolloutView): Details {
  const former = appsOf(rollout).flatMap(({ app, picked }) =>
    picked.map((entry): StatedInstance => ({ app, instance: entry.instance, state: finalStateOf(entry) })),
  );
  const checks = visibleChecksOf(rollout, view).map((check) => ({ ...check, sentQuery: null, results: [] }));
  return {
    waitingFor: null,
    waitingCause: null,
    haltsAt: null,
    apps: groupByApp(former, rollout, view),
    bystanders: [],
    bystanderCount: 0,
    checks,
  };
}

function groupByApp(all: readonly StatedInstance[], rollout: Rollout, view: RolloutView): readonly RolloutAppDto[] {
  const { projectId } = rollout;
  const jvmApps = new Set(appsOf(rollout).flatMap(({ app, isJvm }) => (isJvm ? app : [])));
  const byApp = groupBy(all, ({ app }) => app);
  const byUrgency = (a: StatedInstance, b: StatedInstance): number =>
    instanceStates.indexOf(a.state) - instanceStates.indexOf(b.state) || byName(a, b);
  return [...byApp.keys()]
    .filter(view.showsApp)
    .sort()
    .map((app) => {
      const entries: StatedInstance[] = byApp.get(app) ?? [];
      const listed = entries.sort(byUrgency).slice(0, maxListedInstances).sort(byName);
      return {
        projectId,
        ...locateApp(view.consumers, app),
        total: entries.length,
        holders: entries.filter(({ state }) => state !== 'value').length,
        instances: listed.map(({ instance, state }) => ({ instance, state })),
        ...(jvmApps.has(app) && { mayKeepAddedFields: true }),
      };
    });
}

const byName = (a: InstanceName, b: InstanceName): number => (a.instance < b.instance ? -1 : 1);

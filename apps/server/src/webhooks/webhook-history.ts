import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { Deadline } from '../common/deadline';
import { History } from '../storage/consensus/history';
import type { EventBatch, EventRange } from './events/event-batch';
import { readProjectEvents } from './events/project-events';
import { mergeEvents } from './merge-events';
import { eventFor, parseDeliveryType, subjectIdOf, type WebhookEvent } from './webhook-message';
import type { WebhookScope } from './webhook-scope.rules';

const timeoutMs = 10_000;

/**
 * Matches the row `h` if it belongs to the range's project, or to a consumer of one of its shared configs. The query
 * below defines `h` and `ranges`.
 */
const isOfProjectOrConsumerSql = `(h.project_id = ranges.project_id OR (
  SELECT true FROM config_revisions WHERE project_id = h.project_id AND source_project_id = ranges.project_id LIMIT 1))`;

/**
 * Finds the projects that may have new events in a single query, because most have none. $1 and $2 are parallel arrays:
 * the projects, and the log index after which to look in each. `ordinal` is a position in them, starting at 1.
 */
const projectsWithEventsSql = `
  SELECT ordinal FROM unnest($1::text[], $2::bigint[]) WITH ORDINALITY AS ranges (project_id, after, ordinal)
  WHERE EXISTS (SELECT FROM config_revisions r WHERE r.project_id = ranges.project_id AND r.mod_index > ranges.after)
    OR EXISTS (SELECT FROM audit_records a WHERE a.project_id = ranges.project_id AND a.index > ranges.after)
    OR EXISTS (SELECT FROM request_events e WHERE e.project_id = ranges.project_id AND e.index > ranges.after)
    OR EXISTS (SELECT FROM rollout_events o WHERE o.project_id = ranges.project_id AND o.index > ranges.after)
    OR EXISTS (SELECT FROM health_events h WHERE h.index > ranges.after AND ${isOfProjectOrConsumerSql})
    OR EXISTS (SELECT FROM restart_stops h WHERE h.index > ranges.after AND ${isOfProjectOrConsumerSql})`;

/**
 * Finds the environments that were deleted or purged within each range. Their last events may still need to be
 * delivered, but a purged environment has no row in the state. The parameters and `ordinal` are as above.
 */
const removedEnvironmentsSql = `
  SELECT ordinal, subject_id
  FROM unnest($1::text[], $2::bigint[]) WITH ORDINALITY AS ranges (project_id, after, ordinal)
  CROSS JOIN LATERAL (
    SELECT a.subject_id FROM audit_records a WHERE a.project_id = ranges.project_id AND a.index > ranges.after
      AND a.subject_type = 'project' AND a.subject_id <> ranges.project_id AND a.outcome = 'applied'
      AND split_part(a.command, '@', 1) IN ('project.delete', 'project.remove') OFFSET 0
  ) AS removed`;

export interface HistoryRange extends Omit<EventRange, 'projectId'> {
  readonly scope: WebhookScope;
}

/**
 * Derives events from revisions, audit records and the history of change requests and rollouts. These are stored
 * anyway, so webhooks add no cost to a write.
 */
@Injectable()
export class WebhookHistory {
  constructor(private readonly history: History) {}

  /** Reads the next batch of events for each range. */
  read(ranges: readonly HistoryRange[]): Promise<readonly EventBatch[]> {
    const newest = Math.max(...ranges.map(({ upTo }) => upTo));
    return this.history.at(newest, Deadline.after(timeoutMs), async (transaction) => {
      const removed = await findRemovedEnvironments(transaction, ranges.filter(includesEnvironments));
      const plans = ranges.map((range) => planRead(range, removed.get(range) ?? []));
      const projectRanges = plans.flatMap((plan) => plan.ranges);
      const activeProjects = await transaction.query<{ ordinal: string }[]>(projectsWithEventsSql, [
        projectRanges.map(({ projectId }) => projectId),
        projectRanges.map(({ after }) => after),
      ]);
      const batches = new Map<EventRange, EventBatch>();
      for (const { ordinal } of activeProjects) {
        const range = projectRanges[Number(ordinal) - 1];
        if (range) batches.set(range, await readProjectEvents(transaction, range));
      }
      const batchOf = (range: EventRange): EventBatch => batches.get(range) ?? { events: [], upTo: range.upTo };
      return plans.map((plan) => {
        const planBatches = plan.ranges.map(batchOf);
        return plan.isMerged ? mergeBatches(planBatches) : onlyBatch(planBatches);
      });
    });
  }

  /** Reads the events of a delivery again, in the form in which they were sent. */
  async findEvents(
    scope: WebhookScope,
    { index, type }: Pick<WebhookEvent, 'index'> & { readonly type: string },
  ): Promise<readonly WebhookEvent[] | undefined> {
    const keys = parseDeliveryType(type);
    const range = { after: index - 1, upTo: index, withUnchanged: keys.some((key) => key.type === 'config.changed') };
    // The webhook may have included environments at the time, even if it no longer does.
    for (const candidateScope of [scope, { ...scope, environmentsSince: 0 }]) {
      const [batch] = await this.read([{ ...range, scope: candidateScope }]);
      const delivered = keys.flatMap((key) => {
        const found = batch?.events.find((event) => subjectIdOf(event) === key.subjectId);
        return eventFor(found, (event) => event.type === key.type) ?? [];
      });
      if (delivered.length === keys.length) return delivered;
    }
    return undefined;
  }
}

interface ReadPlan {
  /** One range per project. */
  readonly ranges: readonly EventRange[];
  /** Whether the webhook includes environments, whose events are merged. */
  readonly isMerged: boolean;
}

/**
 * Whether the range is read with the project's environments. Events from before the webhook included environments are
 * read first, for the project alone.
 */
const includesEnvironments = ({ scope: { environmentsSince = Infinity }, after }: HistoryRange): boolean =>
  after >= environmentsSince;

function planRead(input: HistoryRange, removedEnvironmentIds: readonly string[]): ReadPlan {
  const { scope, ...range } = input;
  const { projectId, environmentIds, environmentsSince = Infinity } = scope;
  if (!includesEnvironments(input))
    return { ranges: [{ ...range, projectId, upTo: Math.min(range.upTo, environmentsSince) }], isMerged: false };
  const ids = [...new Set([...environmentIds, ...removedEnvironmentIds])].sort();
  const coveredProjectIds = new Set([projectId, ...ids]);
  return {
    ranges: Array.from(coveredProjectIds, (id) => ({ ...range, projectId: id, coveredProjectIds })),
    isMerged: true,
  };
}

async function findRemovedEnvironments(
  transaction: EntityManager,
  ranges: readonly HistoryRange[],
): Promise<ReadonlyMap<HistoryRange, readonly string[]>> {
  const removed = new Map<HistoryRange, readonly string[]>();
  if (ranges.length === 0) return removed;
  const rows = await transaction.query<{ ordinal: string; subject_id: string }[]>(removedEnvironmentsSql, [
    ranges.map(({ scope }) => scope.projectId),
    ranges.map(({ after }) => after),
  ]);
  for (const { ordinal, subject_id } of rows) {
    const range = ranges[Number(ordinal) - 1];
    if (range) removed.set(range, [...(removed.get(range) ?? []), subject_id]);
  }
  return removed;
}

const onlyBatch = ([batch]: readonly EventBatch[]): EventBatch => batch as EventBatch;

/**
 * Merges the batches of a project and its environments, up to the index that all of them have reached. Within a log
 * entry, events about a rollout or a failure (which have a subject ID) stay separate, and the others become one event.
 */
function mergeBatches(batches: readonly EventBatch[]): EventBatch {
  const upTo = Math.min(...batches.map((batch) => batch.upTo));
  const entries = new Map<number, WebhookEvent[]>();
  for (const event of batches.flatMap(({ events }) => events))
    if (event.index <= upTo) entries.set(event.index, [...(entries.get(event.index) ?? []), event]);
  const events = [...entries.values()].flatMap((entryEvents) => {
    const merged = mergeEvents(entryEvents.filter((event) => subjectIdOf(event) === undefined));
    return [...(merged ? [merged] : []), ...entryEvents.filter((event) => subjectIdOf(event) !== undefined)];
  });
  return { events: events.sort((a, b) => a.index - b.index), upTo };
}

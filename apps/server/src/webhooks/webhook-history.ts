import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { Deadline } from '../common/deadline';
import { History } from '../consensus/history';
import { mergeEvents } from './merge-events';
import type { EventBatch, EventRange } from './project-events';
import { readProjectEvents } from './project-events';
import type { WebhookEvent } from './webhook-message';
import { eventFor } from './webhook-message';
import type { WebhookScope } from './webhook-scope.rules';

const timeoutMs = 10_000;

/** Finds the projects with new events in a single query, because most have none. */
const projectsWithEventsSql = `
  SELECT place FROM unnest($1::text[], $2::bigint[]) WITH ORDINALITY AS wanted (project_id, after, place)
  WHERE EXISTS (SELECT FROM config_revisions r WHERE r.project_id = wanted.project_id AND r.mod_index > wanted.after)
    OR EXISTS (SELECT FROM audit_records a WHERE a.project_id = wanted.project_id AND a.index > wanted.after)
    OR EXISTS (SELECT FROM request_events e WHERE e.project_id = wanted.project_id AND e.index > wanted.after)`;

/** A purged environment has no row in the state, but its last events may still need to be delivered. */
const removedEnvironmentsSql = `
  SELECT place, subject_id FROM unnest($1::text[], $2::bigint[]) WITH ORDINALITY AS wanted (project_id, after, place)
  CROSS JOIN LATERAL (
    SELECT a.subject_id FROM audit_records a WHERE a.project_id = wanted.project_id AND a.index > wanted.after
      AND a.subject_type = 'project' AND a.subject_id <> wanted.project_id AND a.outcome = 'applied'
      AND split_part(a.command, '@', 1) IN ('project.delete', 'project.remove') OFFSET 0
  ) AS removed`;

export interface HistoryRange extends Omit<EventRange, 'projectId'> {
  readonly scope: WebhookScope;
}

/**
 * Derives events from revisions, audit records and change request history. These are stored anyway, so webhooks add no
 * cost to a write.
 */
@Injectable()
export class WebhookHistory {
  constructor(private readonly history: History) {}

  /** Reads the next batch of events for each range. */
  read(ranges: readonly HistoryRange[]): Promise<readonly EventBatch[]> {
    const newest = Math.max(...ranges.map(({ upTo }) => upTo));
    return this.history.at(newest, Deadline.after(timeoutMs), async (transaction) => {
      const removed = await findRemoved(transaction, ranges.filter(includesEnvironments));
      const plans = ranges.map((range) => planRead(range, removed.get(range) ?? []));
      const all = plans.flatMap((item) => item.ranges);
      const activeProjects = await transaction.query<{ place: string }[]>(projectsWithEventsSql, [
        all.map(({ projectId }) => projectId),
        all.map(({ after }) => after),
      ]);
      const batches = new Map<EventRange, EventBatch>();
      for (const { place } of activeProjects) {
        const range = all[Number(place) - 1];
        if (range) batches.set(range, await readProjectEvents(transaction, range));
      }
      const batchOf = (range: EventRange): EventBatch => batches.get(range) ?? { events: [], upTo: range.upTo };
      return plans.map((item) => (item.isMerged ? mergeBatches : onlyBatch)(item.ranges.map(batchOf)));
    });
  }

  /** Reads an event again in the form in which it was delivered. */
  async at(
    scope: WebhookScope,
    { index, type }: Pick<WebhookEvent, 'index'> & { readonly type: string },
  ): Promise<WebhookEvent | undefined> {
    const range = { after: index - 1, upTo: index, withUnchanged: type === 'config.changed' };
    // The webhook may have included environments at the time, even if it no longer does.
    for (const item of [scope, { ...scope, environmentsSince: 0 }]) {
      const [batch] = await this.read([{ ...range, scope: item }]);
      const delivered = eventFor(batch?.events[0], (event) => event.type === type);
      if (delivered) return delivered;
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

/** Events from before the webhook included environments are read first, for the project alone. */
const includesEnvironments = ({ scope: { environmentsSince = Infinity }, after }: HistoryRange): boolean =>
  after >= environmentsSince;

function planRead(input: HistoryRange, removed: readonly string[]): ReadPlan {
  const { scope, ...range } = input;
  const { projectId, environmentIds, environmentsSince = Infinity } = scope;
  if (!includesEnvironments(input))
    return { ranges: [{ ...range, projectId, upTo: Math.min(range.upTo, environmentsSince) }], isMerged: false };
  const ids = [...new Set([...environmentIds, ...removed])].sort();
  const visible = new Set([projectId, ...ids]);
  return { ranges: Array.from(visible, (id) => ({ ...range, projectId: id, visible })), isMerged: true };
}

async function findRemoved(
  transaction: EntityManager,
  ranges: readonly HistoryRange[],
): Promise<ReadonlyMap<HistoryRange, readonly string[]>> {
  const removed = new Map<HistoryRange, readonly string[]>();
  if (ranges.length === 0) return removed;
  const rows = await transaction.query<{ place: string; subject_id: string }[]>(removedEnvironmentsSql, [
    ranges.map(({ scope }) => scope.projectId),
    ranges.map(({ after }) => after),
  ]);
  for (const { place, subject_id } of rows) {
    const range = ranges[Number(place) - 1];
    if (range) removed.set(range, [...(removed.get(range) ?? []), subject_id]);
  }
  return removed;
}

const onlyBatch = ([batch]: readonly EventBatch[]): EventBatch => batch as EventBatch;

function mergeBatches(batches: readonly EventBatch[]): EventBatch {
  const upTo = Math.min(...batches.map((batch) => batch.upTo));
  const entries = new Map<number, WebhookEvent[]>();
  for (const event of batches.flatMap(({ events }) => events))
    if (event.index <= upTo) entries.set(event.index, [...(entries.get(event.index) ?? []), event]);
  const events = [...entries.values()].flatMap((entryEvents) => mergeEvents(entryEvents) ?? []);
  return { events: events.sort((a, b) => a.index - b.index), upTo };
}

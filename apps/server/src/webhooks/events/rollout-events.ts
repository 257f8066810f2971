import type { EntityManager } from 'typeorm';
import type { RolloutEventType } from '../../content/pending-changes/rollout.entity';
import { consumersOf } from '../../safety/rollouts/rule/consumers.rules';
import { appsOf } from '../../safety/rollouts/rule/progress.rules';
import { describeUntested, describeUntried } from '../../safety/rollouts/rule/untried.rules';
import type { EventRollout } from '../webhook-message';
import { batchSize, endOfRows, type EventBatch, type EventRange, type EventRow, toEvent } from './event-batch';

const announcedTypes = ['started', 'halted', 'finished'] as const satisfies readonly RolloutEventType[];

interface RolloutRow extends EventRow {
  readonly type: (typeof announcedTypes)[number];
  readonly rollout: EventRollout;
  /** Null unless the rollout has finished. */
  readonly apps: string | null;
  readonly require_work: boolean | null;
  readonly consumers: string | null;
}

/** One log entry can halt any number of rollouts, so the limit must not split an entry. Halts come before a start. */
export async function readRolloutEvents(transaction: EntityManager, range: EventRange): Promise<EventBatch> {
  const { projectId, after, upTo } = range;
  const rows = await transaction.sql<RolloutRow[]>`
    SELECT index, at, actor_id, type, json_build_object(
      'id', request_id, 'attempt', attempt, 'title', title, 'keys', keys::json, 'stage', stage,
      'stageCount', json_array_length(stages::json), 'isUnstaged', is_unstaged, 'reason', reason
    ) AS rollout, CASE type WHEN 'finished' THEN apps END AS apps, require_work, consumers
    FROM (
      SELECT * FROM rollout_events
      WHERE project_id = ${projectId} AND index > ${after} AND index <= ${upTo} AND type = ANY (${announcedTypes})
      ORDER BY index FETCH FIRST ${batchSize} ROWS WITH TIES
    ) AS e ORDER BY index, type <> 'halted', request_id`;
  const events = rows.map((row) => ({ ...toEvent(`rollout.${row.type}`, row, projectId), rollout: toRollout(row) }));
  return { events, upTo: endOfRows(rows, range) };
}

function toRollout({ rollout, apps: appsText, require_work: requireWork, consumers }: RolloutRow): EventRollout {
  if (appsText === null) return rollout;
  const apps = appsOf({ apps: appsText });
  const untried = describeUntried(apps, consumersOf({ consumers }));
  const untested = describeUntested(apps, { requireWork, reason: rollout.reason });
  return { ...rollout, untried, ...(untested !== null && { untested }) };
}

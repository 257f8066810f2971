import type { WebhookEvent } from '../webhook-message';
import type { EventType } from '../webhook.rules';

/** A range of log indexes in one project. */
export interface EventRange {
  readonly projectId: string;
  readonly after: number;
  readonly upTo: number;
  /**
   * Whether to include config versions that changed nothing. Earlier releases sent events for such versions, and those
   * events can be redelivered.
   */
  readonly withUnchanged?: boolean;
  /** All projects that the webhook covers. Defaults to this project only. */
  readonly coveredProjectIds?: ReadonlySet<string>;
}

export interface EventBatch {
  /** In log order. */
  readonly events: readonly WebhookEvent[];
  /** The events are complete up to this index. */
  readonly upTo: number;
}

/** The columns that every query for events returns. */
export interface EventRow {
  readonly index: string;
  readonly at: Date;
  readonly actor_id: string | null;
}

/** The row limit of each query for one batch. */
export const batchSize = 50;

/** Returns the index up to which the rows of a query are complete. */
export const endOfRows = (rows: readonly EventRow[], { upTo }: EventRange): number =>
  rows.length < batchSize ? upTo : Number(rows.at(-1)?.index);

export const toEvent = (type: EventType, row: EventRow, projectId: string): WebhookEvent => ({
  type,
  index: Number(row.index),
  at: row.at.toISOString(),
  actorId: row.actor_id,
  projectId,
});

import { Column, Entity, ForeignKey, PrimaryColumn } from 'typeorm';
import { deferredKey, safeInteger, timestamp } from '../storage/database/columns';
import { WebhookEntity } from './webhook.entity';

/** A delivery that waits for a retry, or one of a webhook's most recent successful deliveries. */
@Entity({
  name: 'webhook_deliveries',
  comment: 'Pending retries and the last successful deliveries of each webhook. Not in backups.',
})
export class WebhookDeliveryEntity {
  @PrimaryColumn({ name: 'webhook_id', type: 'text' })
  @ForeignKey(() => WebhookEntity, deferredKey('webhook_deliveries_webhook_fk', 'CASCADE'))
  readonly webhookId: string;

  @PrimaryColumn({ ...safeInteger, comment: 'Log index of the event.' })
  readonly index: number;

  /** If the log entry has rollout events, this lists all of its messages. See `deliveryTypeOf`. */
  @Column({ type: 'text', comment: 'Type of the event.' })
  readonly type: string;

  @Column({ type: 'integer', comment: 'The number of attempts so far; 0 after a user requests a redelivery.' })
  readonly attempts: number;

  @Column({ ...timestamp, name: 'last_attempt_at', nullable: true })
  readonly lastAttemptAt: string | null;

  @Column({
    name: 'last_result',
    type: 'text',
    nullable: true,
    comment: 'The response status, or why there was no response. Never the response body.',
  })
  readonly lastResult: string | null;

  @Column({ ...timestamp, name: 'next_attempt_at', nullable: true, comment: 'Null after a successful delivery.' })
  readonly nextAttemptAt: string | null;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;

  @Column({
    name: 'last_duration_ms',
    type: 'integer',
    nullable: true,
    comment: 'How long the last attempt took to get a response or to fail.',
  })
  readonly lastDurationMs?: number;
}

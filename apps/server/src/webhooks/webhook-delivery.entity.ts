import { Column, Entity, ForeignKey, PrimaryColumn } from 'typeorm';
import { safeInteger, timestamp } from '../database/columns';
import { WebhookEntity } from './webhook.entity';

/** A delivery that waits for a retry, or one of a webhook's most recent successful deliveries. */
@Entity({
  name: 'webhook_deliveries',
  comment: 'Of each webhook what waits for another attempt, and the last that got through. Never part of a backup.',
})
export class WebhookDeliveryEntity {
  @PrimaryColumn({ name: 'webhook_id', type: 'text' })
  @ForeignKey(() => WebhookEntity, {
    name: 'webhook_deliveries_webhook_fk',
    onDelete: 'CASCADE',
    deferrable: 'INITIALLY DEFERRED',
  })
  readonly webhookId: string;

  @PrimaryColumn({ ...safeInteger, comment: 'Log index of the event.' })
  readonly index: number;

  @Column({ type: 'text', comment: 'Type of the event.' })
  readonly type: string;

  @Column({ type: 'integer', comment: 'Made so far; 0 for what a user has asked for since.' })
  readonly attempts: number;

  @Column({ ...timestamp, name: 'last_attempt_at', nullable: true })
  readonly lastAttemptAt: string | null;

  @Column({
    name: 'last_result',
    type: 'text',
    nullable: true,
    comment: 'Status of the answer, or why there was none. Never what the receiver wrote.',
  })
  readonly lastResult: string | null;

  @Column({ ...timestamp, name: 'next_attempt_at', nullable: true, comment: 'Null for what got through.' })
  readonly nextAttemptAt: string | null;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;

  @Column({
    name: 'last_duration_ms',
    type: 'integer',
    nullable: true,
    comment: 'How long the last attempt took until the answer, or until it was given up.',
  })
  readonly lastDurationMs?: number;
}

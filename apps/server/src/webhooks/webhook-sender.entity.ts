import { Column, Entity, ForeignKey, PrimaryColumn } from 'typeorm';
import { safeInteger, timestamp } from '../database/columns';
import { WebhookEntity } from './webhook.entity';

/** A webhook's signing secrets and delivery progress. Backups omit this row, so a restored webhook sends nothing. */
@Entity({
  name: 'webhook_senders',
  comment:
    'What this cluster needs to send a webhook. Never part of a backup: a restored webhook has none and is silent.',
})
export class WebhookSenderEntity {
  @PrimaryColumn({ name: 'webhook_id', type: 'text' })
  @ForeignKey(() => WebhookEntity, {
    name: 'webhook_senders_webhook_fk',
    onDelete: 'CASCADE',
    deferrable: 'INITIALLY DEFERRED',
  })
  readonly webhookId: string;

  @Column({ type: 'text', comment: 'Key of the signatures.' })
  readonly secret: string;

  @Column({
    name: 'previous_secret',
    type: 'text',
    nullable: true,
    comment: 'The replaced key, which signs as well for a while.',
  })
  readonly previousSecret: string | null;

  @Column({ ...timestamp, name: 'previous_secret_until', nullable: true })
  readonly previousSecretUntil: string | null;

  @Column({ ...safeInteger, comment: 'Log index up to which every event was sent, or waits in webhook_deliveries.' })
  readonly position: number;

  @Column({
    ...timestamp,
    name: 'failing_since',
    nullable: true,
    comment: 'The first failure since something got through.',
  })
  readonly failingSince: string | null;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;

  @Column({
    ...timestamp,
    name: 'paused_until',
    nullable: true,
    comment: 'The receiver wants to be left alone until then. Holds until the webhook is changed.',
  })
  readonly pausedUntil?: string | null;
}

import { Column, Entity, ForeignKey, PrimaryColumn } from 'typeorm';
import { deferredKey, safeInteger, timestamp } from '../storage/database/columns';
import { WebhookEntity } from './webhook.entity';

/** A webhook's signing secrets and delivery progress. Backups omit this row, so a restored webhook sends nothing. */
@Entity({
  name: 'webhook_senders',
  comment: 'Signing keys and delivery state of webhooks. Not in backups, so restored webhooks send nothing.',
})
export class WebhookSenderEntity {
  @PrimaryColumn({ name: 'webhook_id', type: 'text' })
  @ForeignKey(() => WebhookEntity, deferredKey('webhook_senders_webhook_fk', 'CASCADE'))
  readonly webhookId: string;

  @Column({ type: 'text', comment: 'The signing key.' })
  readonly secret: string;

  @Column({
    name: 'previous_secret',
    type: 'text',
    nullable: true,
    comment: 'The previous signing key, which also signs during its grace period.',
  })
  readonly previousSecret: string | null;

  @Column({ ...timestamp, name: 'previous_secret_until', nullable: true })
  readonly previousSecretUntil: string | null;

  @Column({ ...safeInteger, comment: 'Log index up to which every event was sent or queued in webhook_deliveries.' })
  readonly position: number;

  @Column({
    ...timestamp,
    name: 'failing_since',
    nullable: true,
    comment: 'The time of the first failure since the last successful delivery.',
  })
  readonly failingSince: string | null;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;

  @Column({
    ...timestamp,
    name: 'paused_until',
    nullable: true,
    comment: 'End of the pause that the receiver requested. Editing the webhook ends it early.',
  })
  readonly pausedUntil?: string | null;
}

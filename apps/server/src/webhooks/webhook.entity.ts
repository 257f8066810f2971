import { Column, Entity, ForeignKey, Index, PrimaryColumn } from 'typeorm';
import { deferredKey, safeInteger } from '../storage/database/columns';
import { StampedEntity } from '../storage/database/stamped.entity';
import { ProjectEntity } from '../access/projects/project.entity';

/** `paused`: disabled by a user. `gone`: the receiver returned 410. `failing`: no delivery succeeded for days. */
export type DisabledReason = 'paused' | 'gone' | 'failing';

/** `slack` sends a human-readable message that Slack, Mattermost and Rocket.Chat accept, `teams` an Adaptive Card. */
export const webhookFormats = ['standard', 'slack', 'teams'] as const;
export type WebhookFormat = (typeof webhookFormats)[number];

@Entity({ name: 'webhooks', comment: 'URLs that are notified of events in a project.' })
@Index('webhooks_by_project', ['projectId'])
export class WebhookEntity extends StampedEntity {
  @PrimaryColumn({ type: 'text' })
  readonly id: string;

  @Column({ name: 'project_id', type: 'text' })
  @ForeignKey(() => ProjectEntity, deferredKey('webhooks_project_fk', 'CASCADE'))
  readonly projectId: string;

  @Column({ type: 'text' })
  readonly url: string;

  @Column({ type: 'text', nullable: true })
  readonly description: string | null;

  @Column({ type: 'text', comment: 'Comma-separated event types.' })
  readonly events: string;

  @Column({
    name: 'disabled_reason',
    type: 'text',
    nullable: true,
    comment: 'paused, gone or failing; null while it is enabled.',
  })
  readonly disabledReason: DisabledReason | null;

  /** Null means the Standard Webhooks format. */
  @Column({ type: 'text', nullable: true, comment: 'slack, teams, or null for the Standard Webhooks format.' })
  readonly format?: 'slack' | 'teams' | null;

  /** The log index after which the webhook also receives the events of the project's environments. Null if it does not. */
  @Column({
    ...safeInteger,
    name: 'environments_since',
    nullable: true,
    comment: 'Log index after which events of environments are sent too; null if they are not.',
  })
  readonly environmentsSince?: number | null;
}

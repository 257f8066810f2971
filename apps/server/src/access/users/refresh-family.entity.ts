import { Column, Entity, ForeignKey, Index, PrimaryColumn } from 'typeorm';
import { deferredKey, safeInteger, timestamp } from '../../storage/database/columns';
import { UserEntity } from './user.entity';

export const sessionKinds = ['browser', 'sso', 'cli', 'api'] as const;

export type SessionKind = (typeof sessionKinds)[number];

/** A session. Its refresh tokens form a family: each token replaces the previous one, and only the newest is valid. */
@Entity({
  name: 'refresh_families',
  comment: 'Sessions. Each has a chain of refresh tokens, of which only the newest is valid.',
})
@Index('refresh_families_by_user', ['userId'])
export class RefreshFamilyEntity {
  @PrimaryColumn({ type: 'text' })
  readonly id: string;

  @Column({ name: 'user_id', type: 'text' })
  @ForeignKey(() => UserEntity, deferredKey('refresh_families_user_fk', 'CASCADE'))
  readonly userId: string;

  @Column({ name: 'token_hash', type: 'text', comment: 'SHA-256 of the newest refresh token, hex.' })
  readonly tokenHash: string;

  @Column({
    ...timestamp,
    name: 'expires_at',
    comment: 'When the session expires. A command purges the row afterwards.',
  })
  readonly expiresAt: string;

  @Column({ ...timestamp, name: 'created_at' })
  readonly createdAt: string;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;

  @Column({ type: 'text', nullable: true, comment: 'browser, sso, cli or api.' })
  readonly kind?: SessionKind;

  @Column({ type: 'text', nullable: true, comment: 'As reported by the client.' })
  readonly machine?: string;
}

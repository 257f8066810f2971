import { Column, Entity, ForeignKey, Index, PrimaryColumn } from 'typeorm';
import { safeInteger, timestamp } from '../database/columns';
import { UserEntity } from '../users/user.entity';

/** A user's short-lived approval for the CLI to start a session. */
@Entity({
  name: 'login_grants',
  comment: 'Logins that somebody has allowed a program on their machine to begin, for a few minutes.',
})
@Index('login_grants_by_user', ['userId'])
export class LoginGrantEntity {
  @PrimaryColumn({ type: 'text', comment: 'What the program has shown: a part of the hash of its secret.' })
  readonly code: string;

  @Column({ name: 'user_id', type: 'text' })
  @ForeignKey(() => UserEntity, { name: 'login_grants_user_fk', onDelete: 'CASCADE', deferrable: 'INITIALLY DEFERRED' })
  readonly userId: string;

  @Column({
    name: 'answer_hash',
    type: 'text',
    nullable: true,
    comment: 'SHA-256 of what the browser brings back, hex.',
  })
  readonly answerHash: string | null;

  @Column({ ...timestamp, name: 'expires_at' })
  readonly expiresAt: string;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}

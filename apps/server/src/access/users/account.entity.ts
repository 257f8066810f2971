import { Column, Entity, ForeignKey, Index, PrimaryColumn } from 'typeorm';
import { deferredKey, safeInteger, timestamp } from '../../storage/database/columns';
import { UserEntity } from './user.entity';

/**
 * Why an account's groups cannot be read: the identity provider sent a link instead of a long list, left them out of a
 * refresh, or failed to respond.
 */
export type GroupsProblem = 'too-many' | 'not-sent' | 'unavailable';

/** Links an account at the SSO identity provider to a user. */
@Entity({ name: 'accounts', comment: 'SSO accounts, and the user that each one signs in as.' })
@Index('accounts_by_user', ['userId'])
export class AccountEntity {
  @PrimaryColumn({ type: 'text' })
  readonly issuer: string;

  @PrimaryColumn({
    type: 'text',
    collation: 'C',
    comment: 'The sub claim of the identity provider, not the email address.',
  })
  readonly subject: string;

  @Column({ name: 'user_id', type: 'text' })
  @ForeignKey(() => UserEntity, deferredKey('accounts_user_fk', 'CASCADE'))
  readonly userId: string;

  @Column({ ...timestamp, name: 'created_at' })
  readonly createdAt: string;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;

  @Column({ type: 'text', nullable: true, comment: 'The display name from the identity provider.' })
  readonly name?: string;

  @Column({ name: 'groups_problem', type: 'text', nullable: true, comment: 'Why its groups cannot be read.' })
  readonly groupsProblem?: GroupsProblem;
}

import { Column, Entity, PrimaryColumn, Unique } from 'typeorm';
import { timestamp } from '../../storage/database/columns';
import { StampedEntity } from '../../storage/database/stamped.entity';

@Entity({ name: 'users', comment: 'People who use the admin API.' })
@Unique('users_email_unique', ['email'], { deferrable: 'INITIALLY DEFERRED' })
export class UserEntity extends StampedEntity {
  @PrimaryColumn({ type: 'text' })
  readonly id: string;

  @Column({ type: 'text', comment: 'Lower case.' })
  readonly email: string;

  @Column({ type: 'text', nullable: true })
  readonly name: string | null;

  @Column({
    name: 'password_hash',
    type: 'text',
    comment:
      'bcrypt over base64(SHA-256(password)); with a pepper, its name, a colon and bcrypt over base64(HMAC-SHA-256).',
  })
  readonly passwordHash: string;

  @Column({ name: 'is_admin', type: 'boolean', comment: 'System administrator: may do everything.' })
  readonly isAdmin: boolean;

  /** When the user was last restored after a deletion. */
  @Column({
    ...timestamp,
    name: 'returned_at',
    nullable: true,
    comment: 'When the user was restored after a deletion. If set, access tokens expire with their session.',
  })
  readonly returnedAt?: string | null;

  @Column({
    ...timestamp,
    name: 'suspended_at',
    nullable: true,
    comment: 'Set while the identity provider does not confirm the user.',
  })
  readonly suspendedAt?: string;
}

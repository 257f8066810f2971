import { Column, Entity, ForeignKey, Index, PrimaryColumn } from 'typeorm';
import type { TokenScope } from '../../common/caller';
import { deferredKey, safeInteger, timestamp } from '../../storage/database/columns';
import { ProjectEntity } from '../projects/project.entity';
import type { RoleName } from '../roles/role.entity';
import { UserEntity } from '../users/user.entity';

@Entity({ name: 'tokens', comment: 'API tokens, with which automation acts as a user.' })
@Index('tokens_by_user', ['userId'])
@Index('tokens_by_project', ['projectId'])
export class TokenEntity {
  @PrimaryColumn({ type: 'text' })
  readonly id: string;

  @Column({ name: 'user_id', type: 'text' })
  @ForeignKey(() => UserEntity, deferredKey('tokens_user_fk', 'CASCADE'))
  readonly userId: string;

  @Column({ type: 'text' })
  readonly name: string;

  @Column({ type: 'text', comment: 'SHA-256 of the token, hex.' })
  readonly hash: string;

  @Column({
    name: 'project_id',
    type: 'text',
    nullable: true,
    comment: 'Limits the token to this project and its environments; null for no limit.',
  })
  @ForeignKey(() => ProjectEntity, deferredKey('tokens_project_fk', 'CASCADE'))
  readonly projectId: string | null;

  @Column({ type: 'text', nullable: true, comment: 'The highest role that the token grants; null for no limit.' })
  readonly role: RoleName | null;

  @Column({ type: 'text', nullable: true, comment: 'backup or manage for a token of that kind; otherwise null.' })
  readonly scope?: TokenScope;

  @Column({ ...timestamp, name: 'expires_at' })
  readonly expiresAt: string;

  @Column({ name: 'last_used_on', type: 'text', nullable: true, comment: 'A day in UTC, such as 2026-01-31.' })
  readonly lastUsedOn: string | null;

  @Column({ ...timestamp, name: 'created_at' })
  readonly createdAt: string;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}

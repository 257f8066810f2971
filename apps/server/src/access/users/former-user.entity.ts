import { Column, Entity, PrimaryColumn } from 'typeorm';
import { safeInteger } from '../../storage/database/columns';

@Entity({ name: 'former_users', comment: 'The email addresses of purged users, which name them in history.' })
export class FormerUserEntity {
  @PrimaryColumn({ type: 'text' })
  readonly id: string;

  @Column({ type: 'text' })
  readonly email: string;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}

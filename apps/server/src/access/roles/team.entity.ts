import { Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from 'typeorm';
import { deferredKey, safeInteger } from '../../storage/database/columns';
import { StampedEntity } from '../../storage/database/stamped.entity';
import { UserEntity } from '../users/user.entity';
import type { RoleName } from './role.entity';

@Entity({ name: 'teams', comment: 'Named sets of users, which can have roles and be approvers.' })
@Unique('teams_name_unique', ['name'], { deferrable: 'INITIALLY DEFERRED' })
export class TeamEntity extends StampedEntity {
  @PrimaryColumn({ type: 'text' })
  readonly id: string;

  @Column({ type: 'text' })
  readonly name: string;
}

@Entity({ name: 'team_members', comment: 'The members of teams.' })
@Index('team_members_by_user', ['userId'])
export class TeamMemberEntity {
  @PrimaryColumn({ name: 'team_id', type: 'text' })
  @ForeignKey(() => TeamEntity, deferredKey('team_members_team_fk', 'CASCADE'))
  readonly teamId: string;

  @PrimaryColumn({ name: 'user_id', type: 'text' })
  @ForeignKey(() => UserEntity, deferredKey('team_members_user_fk', 'CASCADE'))
  readonly userId: string;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}

@Entity({ name: 'team_roles', comment: 'The project roles of teams.' })
@Index('team_roles_by_team', ['teamId'])
@ForeignKey('projects', ['projectId'], ['id'], deferredKey('team_roles_project_fk', 'CASCADE'))
export class TeamRoleEntity extends StampedEntity {
  @PrimaryColumn({ name: 'project_id', type: 'text' })
  readonly projectId: string;

  @PrimaryColumn({ name: 'team_id', type: 'text' })
  @ForeignKey(() => TeamEntity, deferredKey('team_roles_team_fk', 'CASCADE'))
  readonly teamId: string;

  @Column({ type: 'text', comment: 'admin, editor or viewer.' })
  readonly role: RoleName;
}

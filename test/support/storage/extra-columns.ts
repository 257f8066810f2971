import { Column } from 'typeorm';
import { ConfigEntity } from '../../../apps/server/src/content/configs/tables/config.entity';
import { ProjectEntity } from '../../../apps/server/src/access/projects/project.entity';
import { UserEntity } from '../../../apps/server/src/access/users/user.entity';

/** The entities to which `addExtraColumns` adds the column `team`, as a future release might. */
export const extendedEntities = [ConfigEntity, ProjectEntity, UserEntity] as const;

/**
 * Call this before anything reads the entities. It affects only one test file, because each has its own module
 * registry.
 */
export function addExtraColumns(): void {
  for (const { prototype } of extendedEntities) Column({ type: 'text', nullable: true })(prototype, 'team');
}

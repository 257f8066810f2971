import { Entity, Index, PrimaryColumn } from 'typeorm';
import { safeInteger } from '../../../storage/database/columns';

/** Links the audit record of a rejected changeset to each of its projects. */
@Entity({
  name: 'refused_changesets',
  comment: 'The projects of each changeset that the state machine rejected; append-only.',
})
@Index('refused_changesets_by_project', ['projectId', 'index'])
export class RejectedChangesetEntity {
  @PrimaryColumn({ ...safeInteger, comment: 'Log index of the audit record.' })
  readonly index: number;

  @PrimaryColumn({ name: 'project_id', type: 'text' })
  readonly projectId: string;
}

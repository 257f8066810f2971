import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import { safeInteger, timestamp } from '../../../storage/database/columns';

@Entity({ name: 'changesets', comment: 'Changes to several configs that were applied atomically; append-only.' })
@Index('changesets_by_id', ['id'])
@Index('changesets_by_reverted', ['reverts'])
@Index('changesets_by_undone_index', ['undoesIndex'], { where: 'undoes_index IS NOT NULL' })
export class ChangesetEntity {
  @PrimaryColumn({ ...safeInteger, comment: 'Log index at which the changeset was applied.' })
  readonly index: number;

  @Column({ type: 'text' })
  readonly id: string;

  @Column({ type: 'text' })
  readonly title: string;

  @Column({ type: 'text', nullable: true })
  readonly note: string | null;

  @Column({ type: 'text', nullable: true, comment: 'Id of the changeset that this one undoes.' })
  readonly reverts: string | null;

  @Column({ ...timestamp, name: 'created_at' })
  readonly createdAt: string;

  @Column({ name: 'created_by', type: 'text', nullable: true })
  readonly createdBy: string | null;

  @Column({
    ...safeInteger,
    name: 'undoes_index',
    nullable: true,
    comment: 'Log index of the change that this one undoes, fully or partly.',
  })
  readonly undoesIndex?: number | null;

  @Column({
    name: 'completes_undo',
    type: 'boolean',
    nullable: true,
    comment: 'Whether nothing of that change remains.',
  })
  readonly completesUndo?: boolean | null;
}

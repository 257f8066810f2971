import { Column, Entity, PrimaryColumn } from 'typeorm';
import { safeInteger, timestamp } from '../../database/columns';

@Entity({
  name: 'deletions',
  comment: 'Soft deletions that can still be restored. The deleted rows stay in their tables, hidden.',
})
export class DeletionEntity {
  @PrimaryColumn({ type: 'text', comment: 'ID of the deleted row.' })
  readonly id: string;

  @Column({ type: 'text', comment: 'The table of the deleted row, such as projects.' })
  readonly kind: string;

  @Column({ type: 'text', comment: 'The name before the deletion. It is free for reuse until the row is restored.' })
  readonly name: string;

  @Column({
    name: 'with_id',
    type: 'text',
    nullable: true,
    comment: 'The deletion that cascaded to this row; null if the row was deleted directly.',
  })
  readonly withId: string | null;

  @Column({ ...timestamp, name: 'deleted_at' })
  readonly deletedAt: string;

  @Column({
    name: 'deleted_by',
    type: 'text',
    nullable: true,
    comment: 'User id. No foreign key: the user may be gone.',
  })
  readonly deletedBy: string | null;

  @Column({ ...timestamp, name: 'restorable_until' })
  readonly restorableUntil: string;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}

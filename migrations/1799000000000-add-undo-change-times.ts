import type { MigrationInterface, QueryRunner } from 'typeorm';

export class AddUndoChangeTimes1799000000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      ALTER TABLE undoable_changes ADD COLUMN changed_at timestamp(3) with time zone;
      COMMENT ON COLUMN undoable_changes.changed_at IS 'When the change was made; null until a secret rotation updates the config.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query('ALTER TABLE undoable_changes DROP COLUMN changed_at');
  }
}

import type { MigrationInterface, QueryRunner } from 'typeorm';

export class AddSecretUndoHours1799550000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      ALTER TABLE kept_secrets ADD COLUMN undo_hours integer;
      COMMENT ON COLUMN kept_secrets.undo_hours IS 'The undo window at the time of the rotation.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query('ALTER TABLE kept_secrets DROP COLUMN undo_hours');
  }
}

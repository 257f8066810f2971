import type { MigrationInterface, QueryRunner } from 'typeorm';

const tables = ['change_requests', 'closed_requests', 'rollouts', 'rollout_events', 'safeguards'];

export class AddRequiredWork1799810000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    for (const table of tables)
      await queryRunner.query(`
        ALTER TABLE ${table} ADD COLUMN require_work boolean;
        COMMENT ON COLUMN ${table}.require_work IS 'Whether each stage needs measured work.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    for (const table of tables) await queryRunner.query(`ALTER TABLE ${table} DROP COLUMN require_work`);
  }
}

import type { MigrationInterface, QueryRunner } from 'typeorm';

const tables = ['change_requests', 'closed_requests', 'rollouts', 'rollout_events'];

export class AddIgnoredSignals1799300000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    for (const table of tables)
      await queryRunner.query(`
        ALTER TABLE ${table} ADD COLUMN "ignore" text;
        COMMENT ON COLUMN ${table}."ignore" IS 'JSON list of the signals that the rollout ignores.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    for (const table of tables) await queryRunner.query(`ALTER TABLE ${table} DROP COLUMN "ignore"`);
  }
}

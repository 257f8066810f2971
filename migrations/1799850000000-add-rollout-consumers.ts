import type { MigrationInterface, QueryRunner } from 'typeorm';

const tables = ['rollouts', 'rollout_events'];

export class AddRolloutConsumers1799850000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    for (const table of tables)
      await queryRunner.query(`
        ALTER TABLE ${table} ADD COLUMN consumers text;
        COMMENT ON COLUMN ${table}.consumers IS 'JSON list of the projects that link its configs.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    for (const table of tables) await queryRunner.query(`ALTER TABLE ${table} DROP COLUMN consumers`);
  }
}

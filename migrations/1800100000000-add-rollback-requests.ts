import type { MigrationInterface, QueryRunner } from 'typeorm';

const tables = ['change_requests', 'closed_requests'];

export class AddRollbackRequests1800100000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    for (const table of tables)
      await queryRunner.query(`
        ALTER TABLE ${table} ADD COLUMN is_rollback boolean;
        COMMENT ON COLUMN ${table}.is_rollback IS 'Whether its items restore an earlier state.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    for (const table of tables) await queryRunner.query(`ALTER TABLE ${table} DROP COLUMN is_rollback`);
  }
}

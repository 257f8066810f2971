import type { MigrationInterface, QueryRunner } from 'typeorm';

export class AddGroupsProblem1800120000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      ALTER TABLE accounts ADD COLUMN groups_problem text;
      COMMENT ON COLUMN accounts.groups_problem IS 'Why its groups cannot be read.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query('ALTER TABLE accounts DROP COLUMN groups_problem');
  }
}

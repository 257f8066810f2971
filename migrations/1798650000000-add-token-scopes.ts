import type { MigrationInterface, QueryRunner } from 'typeorm';

export class AddTokenScopes1798650000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      ALTER TABLE tokens ADD COLUMN scope text;
      COMMENT ON COLUMN tokens.scope IS 'backup if the token can only take backups; otherwise null.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query('ALTER TABLE tokens DROP COLUMN scope');
  }
}

import type { MigrationInterface, QueryRunner } from 'typeorm';

export class AddSessionClients1800147000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      ALTER TABLE refresh_families ADD COLUMN kind text, ADD COLUMN machine text;
      COMMENT ON COLUMN refresh_families.kind IS 'browser, sso, cli or api.';
      COMMENT ON COLUMN refresh_families.machine IS 'As reported by the client.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query('ALTER TABLE refresh_families DROP COLUMN kind, DROP COLUMN machine');
  }
}

import type { MigrationInterface, QueryRunner } from 'typeorm';

export class AddApiKeyUses1800140000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      CREATE TABLE api_key_uses (
        hash text NOT NULL PRIMARY KEY,
        project_id text NOT NULL
          CONSTRAINT api_key_uses_project_fk REFERENCES projects ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED,
        last_used_on text NOT NULL,
        mod_index bigint NOT NULL
      );
      CREATE INDEX api_key_uses_by_project ON api_key_uses (project_id);
      COMMENT ON TABLE api_key_uses IS 'The day on which each API key was last used.';
      COMMENT ON COLUMN api_key_uses.last_used_on IS 'A day in UTC.';
      CREATE TABLE api_key_tracking (
        started_on text NOT NULL PRIMARY KEY,
        mod_index bigint NOT NULL
      );
      COMMENT ON TABLE api_key_tracking IS 'One row: since when the uses of API keys are stored.';
      COMMENT ON COLUMN api_key_tracking.started_on IS 'A day in UTC.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query('DROP TABLE api_key_tracking, api_key_uses');
  }
}

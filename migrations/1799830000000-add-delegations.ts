import type { MigrationInterface, QueryRunner } from 'typeorm';

export class AddDelegations1799830000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      CREATE TABLE delegations (
        project_id text NOT NULL PRIMARY KEY
          CONSTRAINT delegations_project_fk REFERENCES projects ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED,
        admins_copy_project boolean NOT NULL,
        editors_create_configs boolean NOT NULL,
        mod_index bigint NOT NULL
      );
      COMMENT ON TABLE delegations IS 'Projects whose members have more rights than their roles give by default.';
      COMMENT ON COLUMN tokens.scope IS 'backup or manage for a token of that kind; otherwise null.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      DROP TABLE delegations;
      COMMENT ON COLUMN tokens.scope IS 'backup if the token can only take backups; otherwise null.'`);
  }
}

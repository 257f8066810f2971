import type { MigrationInterface, QueryRunner } from 'typeorm';

const tablesWithSource = ['configs', 'config_revisions'];

export class AddSharedConfigs1799840000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    for (const table of tablesWithSource)
      await queryRunner.query(`
        ALTER TABLE ${table} ADD COLUMN source_project_id text, ADD COLUMN source_version integer;
        COMMENT ON COLUMN ${table}.source_project_id IS 'For a copy of a shared config, the project that owns it.';
        COMMENT ON COLUMN ${table}.source_version IS 'For a copy, the version of the shared config.'`);
    await queryRunner.query(`
      CREATE INDEX config_revisions_copies ON config_revisions (project_id, mod_index)
        WHERE source_project_id IS NOT NULL;
      CREATE INDEX config_revisions_by_source ON config_revisions (source_project_id, key, source_version)
        WHERE source_project_id IS NOT NULL;

      CREATE TABLE config_shares (
        project_id text NOT NULL,
        key text COLLATE "C" NOT NULL,
        consumer_id text NOT NULL,
        created_at timestamptz(3) NOT NULL,
        created_by text,
        mod_index bigint NOT NULL,
        PRIMARY KEY (project_id, key, consumer_id),
        CONSTRAINT config_shares_project_fk FOREIGN KEY (project_id) REFERENCES projects (id)
          ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED,
        CONSTRAINT config_shares_consumer_fk FOREIGN KEY (consumer_id) REFERENCES projects (id)
          ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED
      );
      CREATE INDEX config_shares_by_consumer ON config_shares (consumer_id);
      COMMENT ON TABLE config_shares IS 'The projects that may link each shared config.';

      CREATE TABLE share_records (
        project_id text NOT NULL,
        index bigint NOT NULL,
        PRIMARY KEY (project_id, index)
      );
      COMMENT ON TABLE share_records IS 'The second project of each audit record of a share or link; append-only.';

      CREATE TABLE secret_sources (
        project_id text NOT NULL,
        source_project_id text NOT NULL,
        mod_index bigint NOT NULL,
        PRIMARY KEY (project_id, source_project_id),
        CONSTRAINT secret_sources_project_fk FOREIGN KEY (project_id) REFERENCES projects (id)
          ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED
      );
      COMMENT ON TABLE secret_sources IS 'The projects from which each project has ever linked a config.';

      CREATE TABLE copy_erasures (
        index bigint NOT NULL,
        project_id text NOT NULL,
        first_version integer NOT NULL,
        last_version integer NOT NULL,
        key text COLLATE "C" NOT NULL,
        PRIMARY KEY (index, project_id, first_version)
      );
      COMMENT ON TABLE copy_erasures IS 'The versions of copies that were erased with their source; append-only.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query('DROP TABLE copy_erasures, secret_sources, share_records, config_shares');
    for (const table of tablesWithSource)
      await queryRunner.query(`ALTER TABLE ${table} DROP COLUMN source_project_id, DROP COLUMN source_version`);
  }
}

import type { MigrationInterface, QueryRunner } from 'typeorm';

const redactedTables = ['config_revisions', 'request_items', 'takeovers'];

const projectKey = (table: string): string =>
  `CONSTRAINT ${table}_project_fk FOREIGN KEY (project_id) REFERENCES projects (id) ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED`;

export class AddRetention1798700000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    for (const table of redactedTables)
      await queryRunner.query(`
        ALTER TABLE ${table} ADD COLUMN content_removed text;
        COMMENT ON COLUMN ${table}.content_removed IS 'pruned or erased, if the values in this row were removed.'`);
    // Indexing prefixes sets no limit on the length of what older builds write.
    await queryRunner.query(`
      CREATE INDEX request_items_unpruned ON request_items (left(project_id, 100), left(key, 200), expected_version)
        WHERE content_removed IS NULL`);
    await queryRunner.query(`
      CREATE TABLE retention_policies (
        project_id text NOT NULL PRIMARY KEY,
        versions integer NOT NULL,
        days integer NOT NULL,
        mod_index bigint NOT NULL,
        ${projectKey('retention_policies')}
      );
      COMMENT ON TABLE retention_policies IS 'How many versions and days of content a project keeps. Without a row, it keeps all.';

      CREATE TABLE removed_versions (
        project_id text NOT NULL,
        key text COLLATE "C" NOT NULL,
        ranges text NOT NULL,
        mod_index bigint NOT NULL,
        PRIMARY KEY (project_id, key),
        ${projectKey('removed_versions')}
      );
      COMMENT ON TABLE removed_versions IS 'The versions of each config whose content was pruned or erased.';
      COMMENT ON COLUMN removed_versions.ranges IS 'JSON list of [first, last] versions, sorted and merged.';

      CREATE TABLE content_removals (
        index bigint NOT NULL,
        first_version integer NOT NULL,
        last_version integer NOT NULL,
        project_id text NOT NULL,
        key text COLLATE "C" NOT NULL,
        reason text NOT NULL,
        item_indexes text NOT NULL,
        environment_ids text NOT NULL,
        PRIMARY KEY (index, first_version)
      );
      CREATE INDEX content_removals_erased ON content_removals (project_id, key, index) WHERE reason = 'erased';
      COMMENT ON TABLE content_removals IS 'Each pruning or erasure of a range of versions; append-only.';
      COMMENT ON COLUMN content_removals.reason IS 'pruned or erased.';
      COMMENT ON COLUMN content_removals.item_indexes IS 'JSON list of the log indexes of the request_items that lose their values too.';
      COMMENT ON COLUMN content_removals.environment_ids IS 'JSON list of the environments whose request_items at these indexes lose their values as well.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query('DROP TABLE content_removals, removed_versions, retention_policies');
    await queryRunner.query('DROP INDEX request_items_unpruned');
    for (const table of redactedTables) await queryRunner.query(`ALTER TABLE ${table} DROP COLUMN content_removed`);
  }
}

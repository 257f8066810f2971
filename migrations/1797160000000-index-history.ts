import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Both indexes cover few revisions, so most changes do not write to them. */
const indexes: Readonly<Record<string, string>> = {
  // Finds configs that reuse the key of an earlier config.
  config_revisions_deleted: "operation = 'delete'",
  // Finds one user's changes to a config with a long history.
  config_revisions_later: 'version > 1000',
};

export class IndexHistory1797160000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    for (const [name, condition] of Object.entries(indexes))
      await queryRunner.query(
        `CREATE INDEX ${name} ON config_revisions (project_id, key, mod_index) WHERE ${condition}`,
      );
    // Index-only scans need vacuumed pages, and by default autovacuum waits until the table has grown by a fifth.
    await queryRunner.query('ALTER TABLE audit_records SET (autovacuum_vacuum_insert_scale_factor = 0.01)');
    await queryRunner.query('ALTER TABLE config_revisions SET (autovacuum_vacuum_insert_scale_factor = 0.01)');
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query('ALTER TABLE config_revisions RESET (autovacuum_vacuum_insert_scale_factor)');
    await queryRunner.query('ALTER TABLE audit_records RESET (autovacuum_vacuum_insert_scale_factor)');
    for (const name of Object.keys(indexes)) await queryRunner.query(`DROP INDEX ${name}`);
  }
}

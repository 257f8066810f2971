import type { MigrationInterface, QueryRunner } from 'typeorm';

export class IndexSharedRecords1800145000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      CREATE INDEX share_records_by_index ON share_records (index);
      CREATE INDEX config_revisions_copies_by_index ON config_revisions (mod_index)
        WHERE source_project_id IS NOT NULL`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query('DROP INDEX share_records_by_index, config_revisions_copies_by_index');
  }
}

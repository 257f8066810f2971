import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Finds one config's rejected commands among millions of changes. Rejections are rare, so the index is cheap. */
export class IndexRefusals1796500000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(
      "CREATE INDEX audit_records_refused ON audit_records (project_id, index) WHERE outcome = 'rejected'",
    );
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query('DROP INDEX audit_records_refused');
  }
}

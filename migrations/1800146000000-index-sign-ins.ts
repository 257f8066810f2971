import type { MigrationInterface, QueryRunner } from 'typeorm';

export class IndexSignIns1800146000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      CREATE INDEX audit_records_sign_ins ON audit_records (right(subject_id, 36), index)
        WHERE actor_id IS NULL AND subject_type = 'user';
      CREATE INDEX audit_records_sign_outs ON audit_records (right(summary, 36), index)
        WHERE command = 'session.end@1'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query('DROP INDEX audit_records_sign_ins, audit_records_sign_outs');
  }
}

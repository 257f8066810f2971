import type { MigrationInterface, QueryRunner } from 'typeorm';

export class AddEmergencyWrites1798510000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      CREATE TABLE emergency_writes (
        project_id text NOT NULL,
        key text COLLATE "C" NOT NULL,
        index bigint NOT NULL,
        paths text NOT NULL,
        PRIMARY KEY (project_id, key, index)
      );
      COMMENT ON TABLE emergency_writes IS 'Writes with an emergency reason while the project had a scheduled change; append-only.';
      COMMENT ON COLUMN emergency_writes.paths IS 'JSON list of the paths that a patch named, even if their values stayed the same.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query('DROP TABLE emergency_writes');
  }
}

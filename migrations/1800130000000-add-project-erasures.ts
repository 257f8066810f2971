import type { MigrationInterface, QueryRunner } from 'typeorm';

export class AddProjectErasures1800130000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      CREATE TABLE project_erasures (
        index bigint NOT NULL PRIMARY KEY,
        project_id text NOT NULL,
        first_index bigint NOT NULL,
        last_index bigint NOT NULL
      );
      CREATE INDEX project_erasures_by_project ON project_erasures (project_id, last_index);
      COMMENT ON TABLE project_erasures IS 'Each erased part of the history of a deleted project; append-only.';
      COMMENT ON COLUMN project_erasures.first_index IS 'The first log index of the part.';
      COMMENT ON COLUMN project_erasures.last_index IS 'The last log index of the part.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query('DROP TABLE project_erasures');
  }
}

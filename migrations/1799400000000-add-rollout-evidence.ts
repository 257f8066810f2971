import type { MigrationInterface, QueryRunner } from 'typeorm';

export class AddRolloutEvidence1799400000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      CREATE TABLE rollout_evidence (
        index bigint PRIMARY KEY,
        request_id text NOT NULL,
        attempt bigint NOT NULL,
        summary text
      );
      CREATE INDEX rollout_evidence_by_request ON rollout_evidence (request_id, attempt);
      COMMENT ON TABLE rollout_evidence IS 'The counts and the recovery of each ended rollout; append-only.';
      COMMENT ON COLUMN rollout_evidence.summary IS 'JSON; null once the change request is pruned or erased.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query('DROP TABLE rollout_evidence');
  }
}

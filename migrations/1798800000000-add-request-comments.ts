import type { MigrationInterface, QueryRunner } from 'typeorm';

export class AddRequestComments1798800000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      CREATE TABLE request_comments (
        index bigint NOT NULL PRIMARY KEY,
        request_id text NOT NULL,
        project_ids text NOT NULL,
        text text,
        at timestamptz(3) NOT NULL,
        actor_id text NOT NULL
      );
      CREATE INDEX request_comments_by_request ON request_comments (request_id, index);
      COMMENT ON TABLE request_comments IS 'The comments on change requests; append-only.';
      COMMENT ON COLUMN request_comments.project_ids IS 'Comma-separated IDs of the projects whose members can read it.';
      COMMENT ON COLUMN request_comments.text IS 'Null if the comment was deleted.';

      CREATE TABLE comment_removals (
        index bigint NOT NULL PRIMARY KEY,
        comment_index bigint NOT NULL,
        reason text NOT NULL
      );
      COMMENT ON TABLE comment_removals IS 'Each deletion or erasure of a comment; append-only.';
      COMMENT ON COLUMN comment_removals.reason IS 'deleted or erased.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query('DROP TABLE comment_removals, request_comments');
  }
}

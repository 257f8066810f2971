import type { MigrationInterface, QueryRunner } from 'typeorm';

export class AddChangeHealth1799700000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      CREATE TABLE health_windows (
        project_id text PRIMARY KEY,
        state text NOT NULL,
        summary text NOT NULL,
        mod_index bigint NOT NULL,
        CONSTRAINT health_windows_project_fk FOREIGN KEY (project_id) REFERENCES projects (id)
          ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED
      );
      COMMENT ON TABLE health_windows IS 'The latest period in which the apps of each project were watched.';

      CREATE TABLE closed_windows (
        index bigint PRIMARY KEY,
        project_id text NOT NULL,
        window_id bigint NOT NULL,
        summary text
      );
      CREATE INDEX closed_windows_by_project ON closed_windows (project_id, index) WHERE summary IS NOT NULL;
      COMMENT ON TABLE closed_windows IS 'The verdicts of each health window that has closed; append-only.';
      COMMENT ON COLUMN closed_windows.summary IS 'JSON; null once all its changes are pruned or erased.';

      CREATE TABLE health_events (
        index bigint NOT NULL,
        position integer NOT NULL,
        project_id text NOT NULL,
        type text NOT NULL,
        at timestamptz(3) NOT NULL,
        summary text NOT NULL,
        PRIMARY KEY (index, position)
      );
      CREATE INDEX health_events_by_project ON health_events (project_id, index);
      COMMENT ON TABLE health_events IS 'Each time that an app got worse after a change, or recovered; append-only.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query('DROP TABLE health_events, closed_windows, health_windows');
  }
}

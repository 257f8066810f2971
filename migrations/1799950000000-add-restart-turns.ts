import type { MigrationInterface, QueryRunner } from 'typeorm';

export class AddRestartTurns1799950000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      CREATE TABLE restart_rounds (
        project_id text NOT NULL,
        app text NOT NULL,
        summary text NOT NULL,
        mod_index bigint NOT NULL,
        PRIMARY KEY (project_id, app),
        CONSTRAINT restart_rounds_project_fk FOREIGN KEY (project_id) REFERENCES projects (id)
          ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED
      );
      COMMENT ON TABLE restart_rounds IS 'The progress of the latest restarts of each app that takes turns.';

      CREATE TABLE restart_turns (
        project_id text NOT NULL,
        app text NOT NULL,
        holder text NOT NULL,
        summary text NOT NULL,
        mod_index bigint NOT NULL,
        PRIMARY KEY (project_id, app, holder),
        CONSTRAINT restart_turns_project_fk FOREIGN KEY (project_id) REFERENCES projects (id)
          ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED
      );
      COMMENT ON TABLE restart_turns IS 'The instances that may be down for a restart, or have not come back.';
      COMMENT ON COLUMN restart_turns.holder IS 'JSON list of the instance and its client.';

      CREATE TABLE restart_stops (
        index bigint PRIMARY KEY,
        project_id text NOT NULL,
        at timestamptz(3) NOT NULL,
        summary text NOT NULL
      );
      CREATE INDEX restart_stops_by_project ON restart_stops (project_id, index);
      COMMENT ON TABLE restart_stops IS 'Each time that the restarts of an app stopped; append-only.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query('DROP TABLE restart_stops, restart_turns, restart_rounds');
  }
}

import type { MigrationInterface, QueryRunner } from 'typeorm';

const projectKey = (table: string): string => `CONSTRAINT ${table}_project_fk FOREIGN KEY (project_id)
  REFERENCES projects (id) ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED`;

const rolloutColumns = `request_id text NOT NULL, project_id text NOT NULL, attempt bigint NOT NULL, title text NOT NULL,
  state text NOT NULL, keys text NOT NULL, stages text NOT NULL, checks text, stage integer NOT NULL, apps text NOT NULL,
  reason text, is_unstaged boolean NOT NULL, started_at timestamptz(3) NOT NULL, started_by text,
  stage_started_at timestamptz(3) NOT NULL, state_changed_at timestamptz(3) NOT NULL, mod_index bigint NOT NULL`;

const commentRolloutColumns = (table: string): string => `
  COMMENT ON COLUMN ${table}.attempt IS 'Log index of the start. A halted change request can be started again.';
  COMMENT ON COLUMN ${table}.state IS 'running, paused, finishing, finished or halted.';
  COMMENT ON COLUMN ${table}.keys IS 'JSON list of the config keys.';
  COMMENT ON COLUMN ${table}.stages IS 'JSON list of the stages.';
  COMMENT ON COLUMN ${table}.checks IS 'JSON list of the checks, including those of the safeguards.';
  COMMENT ON COLUMN ${table}.stage IS 'The current stage, starting at 1.';
  COMMENT ON COLUMN ${table}.apps IS 'JSON list of the apps, with their cuts, picked instances and losses.';
  COMMENT ON COLUMN ${table}.reason IS 'Why the rollout was halted or finished early.';
  COMMENT ON COLUMN ${table}.is_unstaged IS 'Published at once, because no instance could take part.'`;

const addStages = (table: string): string => `
  ALTER TABLE ${table} ADD stages text, ADD checks text;
  COMMENT ON COLUMN ${table}.stages IS 'JSON list of the stages, if the change request is rolled out.';
  COMMENT ON COLUMN ${table}.checks IS 'JSON list of the checks of its rollout.'`;

export class AddRollouts1798500000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      CREATE TABLE rollouts (${rolloutColumns}, changeset text NOT NULL, PRIMARY KEY (request_id), ${projectKey('rollouts')});
      CREATE INDEX rollouts_by_project ON rollouts (project_id);
      COMMENT ON TABLE rollouts IS 'The latest rollout of each change request that is still open.';
      COMMENT ON COLUMN rollouts.changeset IS 'JSON object with the fields of the changeset that finishing publishes.';
      ${commentRolloutColumns('rollouts')};

      CREATE TABLE rollout_events (
        ${rolloutColumns}, index bigint NOT NULL, type text NOT NULL, at timestamptz(3) NOT NULL, actor_id text,
        PRIMARY KEY (request_id, index, type)
      );
      CREATE INDEX rollout_events_by_project ON rollout_events (project_id, index);
      COMMENT ON TABLE rollout_events IS 'A copy of a rollout after each of its steps; append-only.';
      COMMENT ON COLUMN rollout_events.actor_id IS 'User id; null for the node itself.';
      ${commentRolloutColumns('rollout_events')};

      CREATE TABLE rollout_candidates (
        project_id text NOT NULL, key text COLLATE "C" NOT NULL, request_id text NOT NULL, schema_id text NOT NULL,
        content text NOT NULL, secrets text, item text NOT NULL, mod_index bigint NOT NULL,
        PRIMARY KEY (project_id, key), ${projectKey('rollout_candidates')}
      );
      COMMENT ON TABLE rollout_candidates IS 'The contents that running rollouts try on some instances.';
      COMMENT ON COLUMN rollout_candidates.content IS 'Canonical JSON text.';
      COMMENT ON COLUMN rollout_candidates.secrets IS 'The secrets that the content refers to, with their versions; JSON.';
      COMMENT ON COLUMN rollout_candidates.item IS 'JSON object with the other fields of the changeset item.';

      CREATE TABLE safeguards (
        project_id text NOT NULL, stages text, checks text, size_guard boolean NOT NULL, mod_index bigint NOT NULL,
        PRIMARY KEY (project_id), ${projectKey('safeguards')}
      );
      COMMENT ON TABLE safeguards IS 'Required stages, checks and the size guard of a project.';
      COMMENT ON COLUMN safeguards.stages IS 'JSON list of the stages that updates require.';
      COMMENT ON COLUMN safeguards.checks IS 'JSON list of the checks that every rollout runs.';

      ${addStages('change_requests')};
      ${addStages('closed_requests')}`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      ALTER TABLE closed_requests DROP stages, DROP checks;
      ALTER TABLE change_requests DROP stages, DROP checks;
      DROP TABLE safeguards, rollout_candidates, rollout_events, rollouts`);
  }
}

import type { MigrationInterface, QueryRunner } from 'typeorm';

const stampColumns = `
  mod_index bigint NOT NULL,
  created_at timestamp(3) with time zone NOT NULL,
  created_by text,
  updated_at timestamp(3) with time zone NOT NULL,
  updated_by text`;

const cascade = 'ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED';

export class AddTeams1799820000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      CREATE TABLE teams (
        ${stampColumns},
        id text NOT NULL PRIMARY KEY,
        name text NOT NULL,
        CONSTRAINT teams_name_unique UNIQUE (name) DEFERRABLE INITIALLY DEFERRED
      );
      COMMENT ON TABLE teams IS 'Named sets of users, which can have roles and be approvers.';

      CREATE TABLE team_members (
        team_id text NOT NULL CONSTRAINT team_members_team_fk REFERENCES teams ${cascade},
        user_id text NOT NULL CONSTRAINT team_members_user_fk REFERENCES users ${cascade},
        mod_index bigint NOT NULL,
        PRIMARY KEY (team_id, user_id)
      );
      CREATE INDEX team_members_by_user ON team_members (user_id);
      COMMENT ON TABLE team_members IS 'The members of teams.';

      CREATE TABLE team_roles (
        ${stampColumns},
        project_id text NOT NULL CONSTRAINT team_roles_project_fk REFERENCES projects ${cascade},
        team_id text NOT NULL CONSTRAINT team_roles_team_fk REFERENCES teams ${cascade},
        role text NOT NULL,
        PRIMARY KEY (project_id, team_id)
      );
      CREATE INDEX team_roles_by_team ON team_roles (team_id);
      COMMENT ON TABLE team_roles IS 'The project roles of teams.';
      COMMENT ON COLUMN team_roles.role IS 'admin, editor or viewer.'`);
    for (const table of ['teams', 'team_roles'])
      await queryRunner.query(`
        COMMENT ON COLUMN ${table}.mod_index IS 'Log index of the last change.';
        COMMENT ON COLUMN ${table}.created_by IS 'User id; null for the node itself. No foreign key: the user may be gone.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query('DROP TABLE team_roles, team_members, teams');
  }
}

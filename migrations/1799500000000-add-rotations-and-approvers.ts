import type { MigrationInterface, QueryRunner } from 'typeorm';

const requestTables = ['change_requests', 'closed_requests'];

export class AddRotationsAndApprovers1799500000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      ALTER TABLE protections ADD COLUMN secrets boolean, ADD COLUMN approvers text;
      COMMENT ON COLUMN protections.secrets IS 'True if rotating a secret also requires approval.';
      COMMENT ON COLUMN protections.approvers IS 'JSON list of the only users and groups that may approve.';
      COMMENT ON COLUMN webhooks.format IS 'slack, teams, or null for the Standard Webhooks format.';

      CREATE TABLE pending_secrets (
        request_id text NOT NULL,
        project_id text NOT NULL,
        name text NOT NULL,
        sealed text NOT NULL,
        mod_index bigint NOT NULL,
        PRIMARY KEY (request_id),
        CONSTRAINT pending_secrets_request_fk FOREIGN KEY (request_id) REFERENCES change_requests (id)
          ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED
      );
      COMMENT ON TABLE pending_secrets IS 'The encrypted values that change requests propose for secrets.'`);
    for (const table of requestTables)
      await queryRunner.query(`
        ALTER TABLE ${table} ADD COLUMN rotation text;
        COMMENT ON COLUMN ${table}.rotation IS 'JSON object that names the secret, if the change request rotates one.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    for (const table of requestTables) await queryRunner.query(`ALTER TABLE ${table} DROP COLUMN rotation`);
    await queryRunner.query(`
      DROP TABLE pending_secrets;
      COMMENT ON COLUMN webhooks.format IS 'slack, or null for the Standard Webhooks format.';
      ALTER TABLE protections DROP COLUMN secrets, DROP COLUMN approvers`);
  }
}

import type { MigrationInterface, QueryRunner } from 'typeorm';

export class AddUserSuspension1798000000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      ALTER TABLE users ADD suspended_at timestamptz(3);
      COMMENT ON COLUMN users.suspended_at IS 'Set while the identity provider does not confirm the user.';
      COMMENT ON COLUMN provider_sessions.token IS 'The encrypted refresh token; empty if there is none.';
      COMMENT ON COLUMN provider_sessions.refused_at IS 'The first failed check since the last confirmation.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      COMMENT ON COLUMN provider_sessions.refused_at IS 'Since when the provider knows the user no more.';
      COMMENT ON COLUMN provider_sessions.token IS 'The provider''s refresh token, encrypted; empty after a refusal.';
      ALTER TABLE users DROP suspended_at`);
  }
}

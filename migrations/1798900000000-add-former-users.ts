import type { MigrationInterface, QueryRunner } from 'typeorm';

export class AddFormerUsers1798900000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      CREATE TABLE former_users (
        id text NOT NULL,
        email text NOT NULL,
        mod_index bigint NOT NULL,
        PRIMARY KEY (id)
      );
      COMMENT ON TABLE former_users IS 'The email addresses of purged users, which name them in history.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query('DROP TABLE former_users');
  }
}

import type { MigrationInterface, QueryRunner } from 'typeorm';

export class AddApprovalScopes1798300000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      ALTER TABLE change_requests ADD approval_scopes text;
      COMMENT ON COLUMN change_requests.approval_scopes IS 'JSON object with the IDs of the projects that each user approved.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query('ALTER TABLE change_requests DROP approval_scopes');
  }
}

import type { MigrationInterface, QueryRunner } from 'typeorm';

export class AddTemplateFlags1798600000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      ALTER TABLE config_revisions ADD COLUMN has_templates boolean;
      COMMENT ON COLUMN config_revisions.has_templates IS 'True if each $template in the content is a template; null if it is plain data.';
      ALTER TABLE request_items ADD COLUMN has_templates boolean;
      COMMENT ON COLUMN request_items.has_templates IS 'True if each $template in the content is a template; null if it is plain data.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      ALTER TABLE request_items DROP COLUMN has_templates;
      ALTER TABLE config_revisions DROP COLUMN has_templates`);
  }
}

import type { MigrationInterface, QueryRunner } from 'typeorm';

const ownedValues = `project_id text NOT NULL, key text COLLATE "C" NOT NULL, request_id text NOT NULL,
  inverse text, schema_id text, base_version integer, promoted_version integer`;
const commentOwnedValues = (table: string): string => `
  COMMENT ON COLUMN ${table}.inverse IS 'JSON tree of the original values; null if only the schema changed.';
  COMMENT ON COLUMN ${table}.schema_id IS 'The original schema, if the change replaced it or deleted the config.';
  COMMENT ON COLUMN ${table}.base_version IS 'In an environment, the base version of the original values.';
  COMMENT ON COLUMN ${table}.promoted_version IS 'The base version that the temporary change set, if it changed it.'`;
const addRequestOptions = (table: string): string => `
  ALTER TABLE ${table} ADD reverts bigint, ADD publish_on_approval boolean, ADD confirm boolean;
  COMMENT ON COLUMN ${table}.reverts IS 'Log index of the change that the change request undoes.'`;

export class AddTemporaryValues1798200000000 implements MigrationInterface {
  async up(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      CREATE TABLE temporary_values (
        ${ownedValues}, version integer NOT NULL, mod_index bigint NOT NULL,
        PRIMARY KEY (project_id, key, request_id),
        CONSTRAINT temporary_values_project_fk FOREIGN KEY (project_id) REFERENCES projects (id)
          ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED,
        CONSTRAINT temporary_values_request_fk FOREIGN KEY (request_id) REFERENCES change_requests (id)
          ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED
      );
      CREATE INDEX temporary_values_by_request ON temporary_values (request_id);
      COMMENT ON TABLE temporary_values IS 'The values of a config that a temporary change owns and will restore.';
      COMMENT ON COLUMN temporary_values.version IS 'The config version that the change created.';
      ${commentOwnedValues('temporary_values')};

      CREATE TABLE takeovers (${ownedValues}, index bigint NOT NULL, PRIMARY KEY (project_id, key, request_id, index));
      CREATE INDEX takeovers_by_index ON takeovers (index);
      CREATE INDEX takeovers_by_request ON takeovers (request_id);
      COMMENT ON TABLE takeovers IS 'The values that a write took over from a temporary change; append-only.';
      ${commentOwnedValues('takeovers')};

      ALTER TABLE request_items ADD patch text, ADD guards text;
      COMMENT ON COLUMN request_items.patch IS 'JSON Patch, if the item edits values. content is then only a preview.';
      COMMENT ON COLUMN request_items.guards IS 'JSON list of what each operation of the patch expects to find.';
      ${addRequestOptions('change_requests')};
      ${addRequestOptions('closed_requests')};

      ALTER TABLE changesets ADD undoes_index bigint, ADD completes_undo boolean;
      CREATE INDEX changesets_by_undone_index ON changesets (undoes_index) WHERE undoes_index IS NOT NULL;
      COMMENT ON COLUMN changesets.undoes_index IS 'Log index of the change that this one undoes, fully or partly.';
      COMMENT ON COLUMN changesets.completes_undo IS 'Whether nothing of that change remains.'`);
  }

  async down(queryRunner: QueryRunner): Promise<void> {
    await queryRunner.query(`
      ALTER TABLE changesets DROP undoes_index, DROP completes_undo;
      ALTER TABLE closed_requests DROP reverts, DROP publish_on_approval, DROP confirm;
      ALTER TABLE change_requests DROP reverts, DROP publish_on_approval, DROP confirm;
      ALTER TABLE request_items DROP patch, DROP guards;
      DROP TABLE takeovers, temporary_values`);
  }
}

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type JsonValue, isJsonObject, jsonText } from '@config-guardian/values';
import { yamlFile } from '../../../files/yaml-file';
import { schemaNameOf } from '../../shared/stored-config';
import type { Comparison } from '../comparison/compare-directory';
import { proposedSchemaName } from '../plan/proposed-schemas';
import type { SchemasFile } from '../directory/schemas-file';
import { type Finding, createRisk } from '../../shared/risky-changes';

/** Finds renamed configs to which --infer-schema would give a schema that checks only types, in place of their own. */
export function findLostSchemas({ directory, plan }: Comparison, schemas: SchemasFile): readonly Finding[] {
  const deletions = plan.steps.filter((step) => step.kind === 'delete');
  const removedByShape = new Map(deletions.map(({ remote }) => [shapeOf(remote.content), remote]));
  const removedByContent = new Map(deletions.map(({ remote }) => [jsonText(remote.content), remote]));
  const risks: Finding[] = [];
  for (const { local } of plan.steps.filter((step) => step.kind === 'create')) {
    const { key, value } = local;
    const hasSchema = schemas.get(key) !== undefined || existsSync(join(directory, proposedSchemaName(key)));
    const removed = removedByContent.get(jsonText(value)) ?? removedByShape.get(shapeOf(value));
    if (hasSchema || !removed) continue;
    risks.push(
      createRisk(
        'schema-lost',
        `${removed.key} seems to be renamed to ${key}, which would get an inferred schema.`,
        `To keep the schema of ${removed.key}, add this line to ${schemas.path}:`,
        yamlFile.write({ [key]: schemaNameOf(removed) }).trimEnd(),
      ),
    );
  }
  return risks;
}

/** Objects are alike if they have the same field names. Texts and other values must be equal. */
const shapeOf = (content: JsonValue): string =>
  jsonText(isJsonObject(content) ? { fields: Object.keys(content).sort() } : content);

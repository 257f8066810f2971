// Finds edits that `cg apply` skips, although the user probably expects it to apply them.
import { type MaybeJson, valueAt } from '@config-guardian/values';
import { quoteForShell } from '../../../terminal/shell-quoting';
import { schemaNameOf } from '../../shared/stored-config';
import type { Comparison } from '../comparison/compare-directory';
import { formatSetCommand } from '../directory/local-configs';
import { readCommittedNames } from '../comparison/merge-schema-names';
import { type Step, deletedKeys } from '../plan/plan';
import type { SchemasFile } from '../directory/schemas-file';
import { type Finding, createRisk } from '../../shared/risky-changes';

/** Finds keys from the command line that have no file, unless `steps` delete their configs. */
export function findSkippedKeys(
  { directory, files, serverConfigs, linkedFiles }: Comparison,
  keys: readonly string[],
  steps: readonly Step[],
): readonly Finding[] {
  const deleted = new Set(deletedKeys(steps));
  const isAbsentCopy = (key: string): boolean => linkedFiles.some((file) => file.key === key && !file.local);
  return keys
    .filter((key) => isAbsentCopy(key) || (serverConfigs.has(key) && !files.has(key) && !deleted.has(key)))
    .map((key) =>
      createRisk('file-skipped', `${key} is not applied, because no file in ${directory} is read as that config.`),
    );
}

/**
 * `.schemas.yaml` maps config keys to the names or IDs of their schemas, but `cg apply` uses it only to create configs.
 * This finds entries of existing configs that the user has edited, and that now differ from the schema on the server.
 */
export async function findSchemaEdits(
  { files, serverConfigs, commitRange, pulledVersions, targetFlags }: Comparison,
  schemas: SchemasFile,
): Promise<readonly Finding[]> {
  // An entry counts as edited if it has changed since the --base commit or, without one, since the last `cg pull`.
  const committedNames = commitRange && (await readCommittedNames(commitRange.git, commitRange.base));
  const uneditedNameOf = (key: string): MaybeJson =>
    committedNames ? valueAt(committedNames, [key]) : pulledVersions?.schemaNames.get(key);
  return [...serverConfigs.values()].flatMap((config) => {
    const file = files.get(config.key);
    const name = schemas.get(config.key);
    if (!file || name === undefined) return [];
    const isEdited = name !== uneditedNameOf(config.key);
    const isCurrentSchema = name === config.schemaId || name === config.schemaName;
    if (!isEdited || isCurrentSchema) return [];
    return createRisk(
      'schema-edit-ignored',
      `${file.key} keeps the schema ${schemaNameOf(config)}, although ${schemas.path} names ${name}.`,
      `Correct that entry, or run: ${formatSetCommand(file)} --schema ${quoteForShell(name)}${targetFlags}`,
    );
  });
}

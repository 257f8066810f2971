import { type JsonValue, valueAt } from '@config-guardian/values';
import type { Context } from '../../shared/command';
import { quoteForShell } from '../../../terminal/shell-quoting';
import { schemaNameOf } from '../../shared/stored-config';
import { FormatError } from '../../../files/file-format';
import { decodeFile } from '../../../files/file-text';
import { yamlFile } from '../../../files/yaml-file';
import type { Comparison } from './compare-directory';
import type { GitFolder } from '../git/git-folder';
import { formatSetCommand } from '../directory/local-configs';
import { type SchemasFile, schemasFileName } from '../directory/schemas-file';

/**
 * Updates `.schemas.yaml` to the server's schema names, and returns those names. An entry that was edited since the last
 * pull is kept. If no pull is recorded, as in a new clone, edits are detected against the last commit.
 */
export async function mergeSchemaNames(
  { out, targetFlags }: Context,
  { serverConfigs, pulledVersions, git, files }: Comparison,
  schemas: SchemasFile,
): Promise<ReadonlyMap<string, string>> {
  const serverNames = new Map(Array.from(serverConfigs, ([key, config]) => [key, schemaNameOf(config)]));
  let committedNames: JsonValue | undefined;
  for (const [key, serverName] of serverNames) {
    const localName = schemas.get(key) ?? serverName;
    let baseName: JsonValue | undefined = pulledVersions?.schemaNames.get(key);
    if (localName !== serverName && baseName === undefined) {
      committedNames ??= git ? await readCommittedNames(git, git.head) : {};
      baseName = valueAt(committedNames, [key]);
    }
    const isEditedLocally = localName !== serverName && localName !== baseName;
    if (!isEditedLocally) {
      schemas.set(key, serverName);
      continue;
    }
    const file = files.get(key);
    const setCommand = file ? formatSetCommand(file) : `cg set ${key} -f FILE`;
    out.message(
      `Kept the schema ${localName} for ${key} in ${schemas.path}, but the server uses ${serverName}. cg apply does not ` +
        `change schemas. To change it, run: ${setCommand} --schema ${quoteForShell(localName)}${targetFlags}`,
    );
  }
  return serverNames;
}

export async function readCommittedNames(git: GitFolder, commit: string): Promise<JsonValue> {
  const bytes = await git.readAt(commit, schemasFileName);
  try {
    return bytes ? yamlFile.read(decodeFile(bytes).text) : {};
  } catch (error) {
    if (error instanceof FormatError) return {};
    throw error;
  }
}

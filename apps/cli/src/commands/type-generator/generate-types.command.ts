import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Command } from 'commander';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Api } from '../../api/api';
import { defineCommand, withContext } from '../shared/command';
import { abortCommand } from '../../terminal/command-error';
import type { ConfigItem } from '../shared/stored-config';
import { makeFolder } from '../../files/make-folder';
import { replaceFile } from '../../files/replace-file';
import { isGenerated, type StoredSchema, writeTypes } from './write-types';

interface Options {
  readonly out: string;
  readonly check?: true;
}

export const typesCommand = (): Command =>
  defineCommand('types', "Generate TypeScript types for a project's configs from their schemas", [
    'cg types --out src/configs.ts',
    '# In CI: fail if the file is out of date',
    'cg types --out src/configs.ts --check',
  ])
    .option('--out <file>', 'Output file. An existing one must be from cg types', 'configs.ts')
    .option('--check', 'Do not write the file; exit with 1 if it is out of date')
    .action(
      withContext(async ({ api, out, currentProject }, { out: file, check }: Options) => {
        const { id, name } = await currentProject();
        const configs = await api.list<ConfigItem>(`/v1/projects/${id}/configs`);
        const schemas = await fetchSchemas(api, new Set(configs.map(({ schemaId }) => schemaId)));
        const text = await writeTypes(configs, schemas);
        if (existsSync(file) && !statSync(file).isFile())
          abortCommand('failed', `${file} is not a regular file. Name a file with --out, such as src/configs.ts.`);
        const currentText = existsSync(file) ? readFileSync(file, 'utf8') : '';
        if (currentText.replaceAll('\r\n', '\n') === text) return out.message(`${file} is up to date with ${name}.`);
        if (check)
          abortCommand('differs', `${file} is out of date with ${name}. To regenerate it, run: cg types --out ${file}`);
        if (currentText.trim() !== '' && !isGenerated(currentText))
          abortCommand('failed', `cg types did not write ${file}, so it is kept. Delete it, or use another --out.`);
        makeFolder(dirname(file), { inheritsOwner: true });
        replaceFile(file, text);
        out.message(`Wrote the types for ${name} to ${file}.`);
      }),
    );

/** Fetches the given schemas and all schemas that they reference. */
async function fetchSchemas(api: Api, ids: Set<string>): Promise<readonly StoredSchema[]> {
  const schemas: StoredSchema[] = [];
  // The loop also visits the IDs that it adds.
  for (const id of ids) {
    const schema = await api.get<ApiSchemas['SchemaDto']>(`/v1/schemas/${id}`);
    for (const { schemaId } of schema.references) ids.add(schemaId);
    schemas.push(schema);
  }
  return schemas;
}

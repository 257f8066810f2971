import type { Command } from 'commander';
import type { JsonValue } from '@config-guardian/values';
import { defineCommand, withContext } from '../command-line/command';

export const exportCommand = (): Command =>
  defineCommand('export', "Print a project's configs and schemas as one JSON or YAML document", [
    'cg export -p shop > shop.json',
    'cg export --prefix web. -o yaml',
  ])
    .option('--prefix <prefix>', 'Export only the keys that start with this')
    .addHelpText(
      'after',
      '\nTo load the file into a project, send it to POST /v1/projects/{projectId}/import. For files to edit, use cg pull.',
    )
    .action(
      withContext(async ({ api, out, currentProject }, { prefix }: { readonly prefix?: string }) => {
        out.value(await api.get<JsonValue>(`/v1/projects/${(await currentProject()).id}/export`, { prefix }));
      }),
    );

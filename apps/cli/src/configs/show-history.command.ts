import type { Change } from '@config-guardian/values';
import type { Command } from 'commander';
import type { Context } from '../command-line/command';
import { aCommand, running, wholeNumber } from '../command-line/command';
import { stop } from '../command-line/stopped';
import { requireKey } from './config-place';
import { describeChanges, describeSchemas } from './describe-changes';
import type { SchemaChange } from './describe-changes';
import type { Revision } from './revisions';
import { revisionsOf } from './revisions';
import { pathOf, requireConfig } from './stored-config';

interface Options {
  readonly limit: number;
}

interface Compared extends SchemaChange {
  readonly changes: readonly Change[];
}

export const historyCommand = (): Command =>
  aCommand('history', 'List the versions of a config, or compare two of them', [
    'cg history checkout',
    '# Compare versions 3 and 5',
    'cg history checkout 3 5',
  ])
    .argument('<key>', 'Config key')
    .argument('[from]', 'Version to compare from', wholeNumber)
    .argument('[to]', 'Version to compare to; defaults to the current one', wholeNumber)
    .option('-n, --limit <n>', 'Maximum number of versions to list', wholeNumber, 20)
    .action(
      running(async (context, key: string, from: number | undefined, to: number | undefined, { limit }: Options) => {
        if (from !== undefined) return compareVersions(context, requireKey(key), from, to);
        const { api, out, chosenProject } = context;
        const project = await chosenProject();
        const items: Revision[] = [];
        for await (const revision of revisionsOf(api, project, requireKey(key), {
          page: Math.min(200, limit),
          content: false,
        })) {
          items.push(revision);
          if (items.length === limit) break;
        }
        if (items.length === 0)
          stop('failed', `${project.name} has never had a config "${key}". Run \`cg list\` to see its configs.`);
        out.list(items, {
          VERSION: ({ version }) => version,
          OPERATION: ({ operation }) => operation,
          AT: ({ createdAt }) => createdAt,
          BY: ({ createdByName = null }) => createdByName,
          SCHEMA: ({ schemaName, schemaVersion }) => (schemaName ? `${schemaName} ${schemaVersion}` : null),
          NOTE: ({ note }) => note,
        });
      }),
    );

async function compareVersions(
  { api, out, chosenProject }: Context,
  key: string,
  from: number,
  given: number | undefined,
): Promise<void> {
  const project = await chosenProject();
  const to = given ?? (await requireConfig(api, project, key)).version;
  const compared = await api.get<Compared>(`${pathOf(project, key)}/diff`, { from, to });
  const lines = [...describeSchemas(compared), ...describeChanges(compared.changes)];
  out.object(compared, lines);
  if (lines.length === 0) out.tell(`Versions ${from} and ${to} of ${key} are identical.`);
}

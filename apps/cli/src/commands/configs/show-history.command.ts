import type { Command } from 'commander';
import type { ApiSchemas } from '../../api/api-schemas';
import { type Context, defineCommand, parsePositiveInteger, withContext } from '../shared/command';
import { abortCommand } from '../../terminal/command-error';
import { loadUserNames } from '../shared/user-names';
import { requireKey } from '../../api/config-path';
import { describeChanges, describeSchemas } from '../shared/describe-changes';
import { ownerOf } from '../shared/linked-configs';
import { listRevisions, type Revision } from '../shared/revisions';
import { configUrlPath, requireConfig } from '../shared/stored-config';

interface Options {
  readonly limit: number;
}

export const historyCommand = (): Command =>
  defineCommand('history', 'List the versions of a config, or compare two of them', [
    'cg history checkout',
    '# Compare versions 3 and 5',
    'cg history checkout 3 5',
  ])
    .argument('<key>', 'Config key')
    .argument('[from]', 'Version to compare from', parsePositiveInteger)
    .argument('[to]', 'Version to compare to; defaults to the current one', parsePositiveInteger)
    .option('-n, --limit <n>', 'Maximum number of versions to list', parsePositiveInteger, 20)
    .action(
      withContext(
        async (context, key: string, from: number | undefined, to: number | undefined, { limit }: Options) => {
          if (from !== undefined) return compareVersions(context, requireKey(key), from, to);
          const { api, out, currentProject } = context;
          const project = await currentProject();
          const items: Revision[] = [];
          for await (const revision of listRevisions(api, project, requireKey(key), {
            pageSize: Math.min(200, limit),
            content: false,
          })) {
            items.push(revision);
            if (items.length === limit) break;
          }
          if (items.length === 0)
            abortCommand(
              'failed',
              `${project.name} has never had a config "${key}". Run \`cg list\` to see its configs.`,
            );
          const hasRemoved = items.some(({ contentRemoved }) => contentRemoved);
          out.list(items, {
            VERSION: ({ version }) => version,
            OPERATION: ({ operation }) => operation,
            AT: ({ createdAt }) => createdAt,
            BY: await loadUserNames(api, items, (item) => [item.createdBy, item.createdByName]),
            SCHEMA: ({ schemaName, schemaVersion }) => (schemaName ? `${schemaName} ${schemaVersion}` : null),
            NOTE: ({ note }) => note,
            ...(hasRemoved && { CONTENT: ({ contentRemoved }: Revision) => contentRemoved ?? null }),
            ...(items.some(({ source }) => source) && { SOURCE: describeSource }),
          });
          if (hasRemoved)
            out.message('Pruned and erased versions cannot be read, compared or restored. Use one of the others.');
        },
      ),
    );

const describeSource = ({ source }: Revision): string | null =>
  source ? `${ownerOf(source)} ${source.version}` : null;

async function compareVersions(
  { api, out, currentProject }: Context,
  key: string,
  from: number,
  requestedTo: number | undefined,
): Promise<void> {
  const project = await currentProject();
  const to = requestedTo ?? (await requireConfig(api, project, key)).version;
  const diff = await api.get<ApiSchemas['DiffDto']>(`${configUrlPath(project, key)}/diff`, { from, to });
  const lines = [...describeSchemas(diff), ...describeChanges(diff.changes, { key, isPlainData: diff.isPlainData })];
  out.object(diff, lines);
  if (lines.length === 0) out.message(`Versions ${from} and ${to} of ${key} are identical.`);
}

import { type Command, Option } from 'commander';
import { asOfOption, type Context, defineCommand, withContext } from '../shared/command';
import type { Project } from '../../api/find-project';
import { ownerOf } from '../shared/linked-configs';
import { loadUserNames } from '../shared/user-names';
import type { ConfigItem } from '../shared/stored-config';

interface Options {
  readonly search?: string;
  readonly asOf?: string;
  readonly deleted?: true;
}

export const listCommand = (): Command =>
  defineCommand('list', 'List the configs in a project', [
    'cg list -p shop/production',
    '# Find the configs that mention a host',
    'cg list --search db.internal',
    'cg list --deleted',
  ])
    .argument('[prefix]', 'Only keys that start with this prefix')
    .option('-s, --search <text>', 'Only configs whose key or content contains this text')
    .addOption(asOfOption().conflicts('search'))
    .addOption(new Option('--deleted', 'List deleted configs that can be restored').conflicts(['search', 'asOf']))
    .action(
      withContext(async (context, prefix: string | undefined, options: Options) => {
        const { api, out, currentProject } = context;
        const { search: q, asOf: at, deleted } = options;
        const { id, name } = await currentProject();
        if (deleted) return listDeleted(context, { id, name }, prefix);
        const items = await api.list<ConfigItem>(`/v1/projects/${id}/configs`, { prefix, q, at });
        if (items.length === 0)
          out.message(
            `${name} ${at ? 'had' : 'has'} no ${prefix || q ? 'matching ' : ''}configs${at ? ' at that time' : ''}.`,
          );
        out.list(items, {
          KEY: ({ key }) => key,
          VERSION: ({ version }) => version,
          CHANGED: ({ updatedAt }) => updatedAt,
          BY: await loadUserNames(api, items, (item) => [item.updatedBy, item.updatedByName]),
          ...(items.some(({ source }) => source) && {
            OWNER: ({ source }: ConfigItem) => (source ? ownerOf(source) : null),
          }),
        });
      }),
    );

async function listDeleted(
  { api, out, targetFlags }: Pick<Context, 'api' | 'out' | 'targetFlags'>,
  { id, name }: Pick<Project, 'id' | 'name'>,
  prefix: string | undefined,
): Promise<void> {
  const items = await api.list<ConfigItem>(`/v1/projects/${id}/configs`, { prefix, deleted: true });
  if (items.length === 0) out.message(`${name} has no ${prefix ? 'matching ' : ''}deleted configs.`);
  out.list(items, {
    KEY: ({ key }) => key,
    VERSION: ({ version }) => version,
    DELETED: ({ deletedAt = null }) => deletedAt,
    BY: await loadUserNames(api, items, (item) => [item.deletedBy, item.deletedByName]),
  });
  if (items.length > 0) out.message(`To restore a config, run: cg restore KEY${targetFlags}`);
}

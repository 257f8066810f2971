import type { Command } from 'commander';
import type { Context } from '../command-line/command';
import { aCommand, aGroup, running } from '../command-line/command';
import { shellWord } from '../command-line/shell-word';
import type { Project } from '../projects/find-project';
import type { WithKey } from '../projects/show-key';
import { showKey } from '../projects/show-key';

interface Environment extends Project {
  readonly apiKeyHint: string;
  readonly myRole: string | null;
}

export const environmentsCommand = (): Command =>
  aGroup('env', "Manage a project's environments, such as staging", [listCommand(), createCommand()]);

const listCommand = (): Command =>
  aCommand('list', 'List the environments of a project', ['cg env list -p shop']).action(
    running(async (context) => {
      const { id, name } = await parentOf(context);
      const items = await context.api.list<Environment>(`/v1/projects/${id}/environments`);
      if (items.length === 0) context.out.tell(`${name} has no environments.`);
      context.out.list(items, {
        NAME: (environment) => environment.name,
        'MY ROLE': ({ myRole }) => myRole,
        'API KEY': ({ apiKeyHint }) => `…${apiKeyHint}`,
      });
    }),
  );

const createCommand = (): Command =>
  aCommand('create', 'Create an environment and print its API key, which is shown only once', [
    'cg env create staging -p shop',
  ])
    .argument('<name>', 'Environment name')
    .action(
      running(async (context, given: string) => {
        const { id, name } = await parentOf(context);
        const path = `/v1/projects/${id}/environments`;
        const created = await context.api.change<Project & WithKey>('POST', path, { name: given });
        await showKey(context.out, created, { id: created.id, place: `${name}/${given}` });
        context.out.tell(
          `Created ${name}/${given}. It is empty. To copy the configs of ${name} into it, run: cg promote ${shellWord(given)}`,
        );
      }),
    );

/** Resolves the base project, even if the current project is one of its environments. */
export async function parentOf({ api, chosenProject }: Context): Promise<Project> {
  const found = await chosenProject();
  return found.parentId === null ? found : api.get<Project>(`/v1/projects/${found.parentId}`);
}

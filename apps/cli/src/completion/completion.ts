import tab from '@bomb.sh/tab/commander';
import type { Command } from 'commander';
import type { Context } from '../command-line/command';
import { contextOf } from '../command-line/command';
import { withExamples } from '../command-line/examples';
import { escapeControls } from '../command-line/terminal-text';
import { listWaiting } from '../requests/find-request';
import { shortId } from '../requests/request';

interface Named {
  /** Absent for secrets, which only have a name. */
  readonly id?: string;
  readonly name?: string;
  readonly key?: string;
  readonly url?: string;
}

type List = (context: Context) => Promise<readonly Named[]>;

const listAt = async ({ api }: Context, path: string): Promise<readonly Named[]> =>
  (await api.get<{ items: readonly Named[] }>(path, { limit: 200 })).items;

const ofProject =
  (kind: 'configs' | 'secrets' | 'webhooks'): List =>
  async (context) =>
    listAt(context, `/v1/projects/${(await context.chosenProject()).id}/${kind}`);

/** Shells insert the short ID and show the title as its description. */
const requests: List = async ({ api }) =>
  (await listWaiting(api)).map((request) => ({ id: shortId(request), url: `${request.title} (${request.state})` }));

/** The source of completions for each command's first argument. */
const named: readonly (readonly [List, readonly string[]])[] = [
  [ofProject('configs'), ['get', 'set', 'edit', 'history', 'rollback', 'delete', 'watch', 'wait', 'run']],
  [(context) => listAt(context, '/v1/projects'), ['project rename', 'project new-key', 'project delete', 'protect']],
  [requests, ['approve', 'reject', 'publish', 'withdraw', 'requests show', 'requests update']],
  [(context) => listAt(context, '/v1/schemas'), ['schema get', 'schema change', 'schema delete']],
  [ofProject('secrets'), ['secret set', 'secret delete']],
  [ofProject('webhooks'), ['webhook new-secret', 'webhook delete']],
];

const examples = [
  '# Enable completion in the current bash session',
  'source <(cg completion bash)',
  'cg completion fish > ~/.config/fish/completions/cg.fish',
];

/**
 * Adds `cg completion SHELL`, which prints a script that calls `cg complete -- ...` to get suggestions. Names are
 * fetched from the server.
 */
export async function addCompletion(program: Command, given: readonly string[]): Promise<void> {
  const completed = tab(program, { completionCommandName: 'completion' });
  const scriptCommand = program.commands.find((command) => command.name() === 'completion');
  if (scriptCommand) withExamples(scriptCommand, examples);
  const [asked, , first = '', second = ''] = given;
  if (asked !== 'complete') return;
  for (const command of [first, `${first} ${second}`]) {
    const [list] = named.find(([, commands]) => commands.includes(command)) ?? [];
    if (!list) continue;
    const found = await itemsOf(list);
    const suggest = (complete: (value: string, description: string) => void): void => {
      for (const { name = '', id = name, key = name, url = key } of found)
        // Complete other names by ID, because shells would split them at a space or colon.
        if (/^[\w./@+-]+$/.test(url)) complete(url, '');
        else complete(escapeControls(id), escapeControls(url.replace(/\s+/g, ' ')));
    };
    const [argument = 'name'] = completed.commands.get(command)?.arguments.keys() ?? [];
    completed.commands.get(command)?.argument(argument, suggest, true);
  }
}

/** Returns no suggestions on any error, because tab completion must not print messages. */
async function itemsOf(list: List): Promise<readonly Named[]> {
  try {
    return await list(contextOf({}));
  } catch {
    return [];
  }
}

import tab from '@bomb.sh/tab/commander';
import type { Command } from 'commander';
import type { Context } from '../command-line/command';
import { contextOf } from '../command-line/command';
import { escapeControls } from '../command-line/terminal-text';
import { listWaiting } from '../requests/find-request';
import { shortId } from '../requests/request';

interface Named {
  /** Secrets have a name alone. */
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

/** Shells insert the beginning of the id, and show the rest beside it. */
const requests: List = async ({ api }) =>
  (await listWaiting(api)).map((request) => ({ id: shortId(request), url: `${request.title} (${request.state})` }));

/** What the first argument of a command names. */
const named: readonly (readonly [List, readonly string[]])[] = [
  [ofProject('configs'), ['get', 'set', 'edit', 'history', 'rollback', 'delete', 'watch', 'wait', 'run']],
  [(context) => listAt(context, '/v1/projects'), ['project rename', 'project new-key', 'project delete', 'protect']],
  [requests, ['approve', 'reject', 'publish', 'withdraw', 'requests show', 'requests update']],
  [(context) => listAt(context, '/v1/schemas'), ['schema get', 'schema change', 'schema delete']],
  [ofProject('secrets'), ['secret set', 'secret delete']],
  [ofProject('webhooks'), ['webhook new-secret', 'webhook delete']],
];

/**
 * `cg completion bash` prints a script, which calls `cg complete -- ...` for the possible next words. Names come from the
 * server.
 */
export async function addCompletion(program: Command, given: readonly string[]): Promise<void> {
  const completed = tab(program, { completionCommandName: 'completion' });
  const [asked, , first = '', second = ''] = given;
  if (asked !== 'complete') return;
  for (const command of [first, `${first} ${second}`]) {
    const [list] = named.find(([, commands]) => commands.includes(command)) ?? [];
    if (!list) continue;
    const found = await itemsOf(list);
    const suggest = (complete: (value: string, description: string) => void): void => {
      for (const { name = '', id = name, key = name, url = key } of found)
        // Shells would take other names apart, at a space or a colon.
        if (/^[\w./@+-]+$/.test(url)) complete(url, '');
        else complete(escapeControls(id), escapeControls(url.replace(/\s+/g, ' ')));
    };
    const [argument = 'name'] = completed.commands.get(command)?.arguments.keys() ?? [];
    completed.commands.get(command)?.argument(argument, suggest, true);
  }
}

/** None while the server cannot be asked: whoever presses Tab wants no message. */
async function itemsOf(list: List): Promise<readonly Named[]> {
  try {
    return await list(contextOf({}));
  } catch {
    return [];
  }
}

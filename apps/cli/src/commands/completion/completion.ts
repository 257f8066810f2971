import tab from '@bomb.sh/tab/commander';
import type { Command } from 'commander';
import type { Page } from '../../api/api-schemas';
import { type Context, createContext } from '../shared/command';
import { withExamples } from '../../terminal/examples';
import { escapeControls } from '../../terminal/terminal-text';
import { listPending } from '../change-requests/find-request';
import { shortId } from '../change-requests/change-request';
import { rolloutId, type RolloutSummary } from '../rollouts/rollout';

/** The fields of any listed resource that can be offered as a completion. */
interface Candidate {
  /** Absent for secrets, which only have a name. */
  readonly id?: string;
  readonly name?: string;
  readonly key?: string;
  readonly url?: string;
}

type CandidateSource = (context: Context) => Promise<readonly Candidate[]>;

const fetchFirstPage = async ({ api }: Context, path: string): Promise<readonly Candidate[]> =>
  (await api.get<Page<Candidate>>(path, { limit: 200 })).items;

const projectResources =
  (kind: 'configs' | 'secrets' | 'webhooks'): CandidateSource =>
  async (context) =>
    fetchFirstPage(context, `/v1/projects/${(await context.currentProject()).id}/${kind}`);

/**
 * Completes change requests. The title goes in `url`, so that shells insert the short ID and show the title as its
 * description.
 */
const requests: CandidateSource = async ({ api }) =>
  (await listPending(api)).map((request) => ({ id: shortId(request), url: `${request.title} (${request.state})` }));

const startableRequests: CandidateSource = async ({ api }) =>
  (await listPending(api))
    .filter(({ actions }) => actions.includes('start'))
    .map((request) => ({ id: shortId(request), url: `${request.title} (${request.state})` }));

const rollouts =
  (only?: 'active'): CandidateSource =>
  async ({ api }) =>
    (await api.get<Page<RolloutSummary>>('/v1/rollouts', { only, limit: 50 })).items.map((rollout) => ({
      id: rolloutId(rollout),
      url: `${rollout.title} (${rollout.state})`,
    }));

/** The source of completions for each command's first argument. */
const sources: readonly (readonly [CandidateSource, readonly string[]])[] = [
  [
    projectResources('configs'),
    ['get', 'set', 'unset', 'edit', 'history', 'rollback', 'delete', 'watch', 'wait', 'run'],
  ],
  [
    ({ api }) => api.list<Candidate>('/v1/projects'),
    ['project rename', 'project delegate', 'project new-key', 'project delete', 'protect', 'safeguards'],
  ],
  [requests, ['approve', 'reject', 'publish', 'withdraw', 'requests show', 'requests update', 'requests expire']],
  [startableRequests, ['rollout start']],
  [rollouts(), ['rollout status']],
  [rollouts('active'), ['rollout pause', 'rollout resume', 'rollout halt', 'rollout finish']],
  [(context) => fetchFirstPage(context, '/v1/schemas'), ['schema get', 'schema change', 'schema delete']],
  [projectResources('secrets'), ['secret set', 'secret undo', 'secret delete']],
  [projectResources('webhooks'), ['webhook new-secret', 'webhook delete']],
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
export async function addCompletion(program: Command, args: readonly string[]): Promise<void> {
  const completion = tab(program, { completionCommandName: 'completion' });
  const scriptCommand = program.commands.find((command) => command.name() === 'completion');
  if (scriptCommand) withExamples(scriptCommand, examples);
  const [subcommand, , first = '', second = ''] = args;
  if (subcommand !== 'complete') return;
  for (const command of [first, `${first} ${second}`]) {
    const [source] = sources.find(([, commands]) => commands.includes(command)) ?? [];
    if (!source) continue;
    const candidates = await fetchCandidates(source);
    const suggest = (complete: (value: string, description: string) => void): void => {
      for (const { name = '', id = name, key = name, url = key } of candidates)
        // A name with special characters is completed by its ID, because shells would split the name at a space or
        // colon.
        if (/^[\w./@+-]+$/.test(url)) complete(url, '');
        else complete(escapeControls(id), escapeControls(url.replace(/\s+/g, ' ')));
    };
    const [argument = 'name'] = completion.commands.get(command)?.arguments.keys() ?? [];
    completion.commands.get(command)?.argument(argument, suggest, true);
  }
}

/** Returns no suggestions on any error, because tab completion must not print messages. */
async function fetchCandidates(source: CandidateSource): Promise<readonly Candidate[]> {
  try {
    return await source(createContext({}));
  } catch {
    return [];
  }
}

import { webhookLabel } from '@config-guardian/values';
import type { Command } from 'commander';
import { Option } from 'commander';
import type { Api } from '../api/api';
import { aCommand, aGroup, running } from '../command-line/command';
import { showOnce } from '../command-line/new-secret';
import type { Output } from '../command-line/output';
import { stop } from '../command-line/stopped';
import type { Deleted, DeletedKind } from '../deletions/deleted-things';
import { describeReturn, findDeleted, listDeleted } from '../deletions/deleted-things';
import { requireYes } from '../deletions/deletion-preview';
import type { Project } from '../projects/find-project';

interface Webhook {
  readonly id: string;
  readonly url: string;
  readonly format?: string;
  readonly events: readonly string[];
  readonly enabled: boolean;
  readonly failingSince: string | null;
}

export const webhookCommand = (): Command =>
  aGroup('webhook', 'list, create and delete the webhooks of a project, bring them back, and replace their secrets', [
    listCommand(),
    createCommand(),
    secretCommand(),
    deleteCommand(),
    restoreCommand(),
  ]);

const listCommand = (): Command =>
  aCommand('list', 'list the webhooks of a project')
    .option('--deleted', 'those that you can bring back')
    .action(
      running(async ({ api, out, chosenProject }, { deleted }: { readonly deleted?: true }) => {
        const project = await chosenProject();
        if (deleted)
          return listDeleted<Webhook & Deleted>(api, out, { ...deletedWebhooks(project), nameOf: webhookLabel });
        const items = await api.list<Webhook>(pathOf(project));
        if (items.length === 0) out.tell(`${project.name} has no webhooks.`);
        out.list(items, {
          URL: webhookLabel,
          EVENTS: ({ events }) => events.join(' '),
          STATE: ({ enabled, failingSince }) =>
            enabled ? (failingSince ? `fails since ${failingSince}` : 'on') : 'off',
          ID: ({ id }) => id,
        });
      }),
    );

interface NewWebhook {
  readonly events?: readonly string[];
  readonly format?: 'standard' | 'slack';
  readonly environments?: true;
  readonly description?: string;
}

const createCommand = (): Command =>
  aCommand('create', 'have changes sent to an address; prints the secret that signs them, which is shown only now')
    .argument('<url>')
    .option('--events <names...>', 'only these events')
    .addOption(new Option('--format <format>', 'slack: texts for people, for a chat').choices(['standard', 'slack']))
    .option('--environments', 'also what happens in the environments of the project')
    .option('--description <text>', 'what it is for')
    .action(
      running(
        async (
          { api, out, chosenProject, target },
          url: string,
          { events, format, environments: includeEnvironments, description }: NewWebhook,
        ) => {
          const project = await chosenProject();
          const body = { url, events, format, includeEnvironments, description };
          const created = await api.change<WithSecret>('POST', pathOf(project), body);
          await showSecret(out, created, target);
          out.tell(`${webhookLabel(created)} will be notified of changes in ${project.name}.`);
        },
      ),
    );

const secretCommand = (): Command =>
  aCommand('new-secret', 'replace the secret that signs the calls; prints the new one')
    .argument('<webhook>', 'its address or id')
    .addHelpText('after', '\nFor 24 hours the calls are signed with both.')
    .action(
      running(async ({ api, out, chosenProject, target }, given: string) => {
        const project = await chosenProject();
        const { id } = await findWebhook(api, project, given);
        const path = `${pathOf(project)}/${id}/rotate-secret`;
        const made = await api.change<WithSecret & { readonly previousSecretUntil: string | null }>('POST', path);
        await showSecret(out, made, target);
        const until = made.previousSecretUntil;
        out.tell(
          `Calls to ${webhookLabel(made)} are signed with it${until === null ? '' : `, and until ${until} with the old one too`}.`,
        );
      }),
    );

const deleteCommand = (): Command =>
  aCommand('delete', 'delete a webhook')
    .argument('<webhook>', 'its address or id')
    .option('--yes', 'do it')
    .action(
      running(async ({ api, out, chosenProject, target }, given: string, { yes }: { readonly yes?: true }) => {
        const project = await chosenProject();
        const webhook = await findWebhook(api, project, given);
        const [id, url] = [webhook.id, webhookLabel(webhook)];
        const path = `${pathOf(project)}/${id}`;
        const preview = await requireYes(api, {
          path,
          what: `the webhook ${url} of ${project.name}`,
          kind: 'other',
          yes,
        });
        await api.change('DELETE', path);
        out.tell(
          `Deleted the webhook ${url} of ${project.name}.${describeReturn(preview, `webhook restore ${id}${target}`)}`,
        );
      }),
    );

const restoreCommand = (): Command =>
  aCommand('restore', 'bring a deleted webhook back with its secret, within 24 hours')
    .argument('<webhook>', 'its address or id; cg webhook list --deleted shows them')
    .addHelpText('after', '\nIt is told of what happens from then on, not of what happened before.')
    .action(
      running(async ({ api, out, chosenProject }, given: string) => {
        const project = await chosenProject();
        const { id } = await findDeleted(api, given, deletedWebhooks(project));
        const restored = await api.change<Webhook>('POST', `${pathOf(project)}/${id}/restore`);
        out.object(restored, '');
        out.tell(`${webhookLabel(restored)} will be notified of changes in ${project.name} again.`);
      }),
    );

const pathOf = ({ id }: Project): string => `/v1/projects/${id}/webhooks`;

const deletedWebhooks = (project: Project): DeletedKind<Webhook & Deleted> => ({
  noun: 'webhook',
  path: pathOf(project),
  nameOf: ({ url }) => url,
});

async function findWebhook(api: Api, project: Project, given: string): Promise<Webhook> {
  const [only, other] = (await api.list<Webhook>(pathOf(project))).filter(
    ({ id, url }) => id === given || url === given,
  );
  if (!only) return stop('failed', `${project.name} has no webhook ${given}. cg webhook list shows them.`);
  if (other) stop('failed', `Several have the address ${given}. Name one by its id: cg webhook list`);
  return only;
}

interface WithSecret extends Webhook {
  /** Missing in the answer to a repeated request. */
  readonly secret?: string;
}

const showSecret = (out: Output, made: WithSecret, target: string): Promise<void> =>
  showOnce(out, made, {
    secret: made.secret,
    name: `the secret of the webhook ${webhookLabel(made)}`,
    otherwise: `This makes another one: cg webhook new-secret ${made.id}${target}`,
  });

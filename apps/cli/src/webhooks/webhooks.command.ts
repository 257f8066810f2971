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
  aGroup('webhook', "Manage a project's webhooks", [
    listCommand(),
    createCommand(),
    secretCommand(),
    deleteCommand(),
    restoreCommand(),
  ]);

const listCommand = (): Command =>
  aCommand('list', "List a project's webhooks", ['cg webhook list -p shop'])
    .option('--deleted', 'List deleted webhooks that can be restored')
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
            enabled ? (failingSince ? `failing since ${failingSince}` : 'on') : 'off',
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
  aCommand('create', 'Create a webhook and print its signing secret, which is shown only once', [
    'cg webhook create https://ci.example.com/hooks/configs',
    '# Post changes in all environments to a chat channel',
    'cg webhook create "$SLACK_WEBHOOK_URL" --format slack --environments',
  ])
    .argument('<url>', 'URL of the receiver')
    .option('--events <names...>', 'Send only these events')
    .addOption(
      new Option('--format <format>', 'Payload format. Use slack for chat messages').choices(['standard', 'slack']),
    )
    .option('--environments', "Also send events from the project's environments")
    .option('--description <text>', 'Description of the webhook')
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
  aCommand('new-secret', "Rotate a webhook's signing secret and print the new one", [
    'cg webhook new-secret https://ci.example.com/hooks/configs',
  ])
    .argument('<webhook>', 'Webhook URL or ID')
    .addHelpText('after', '\nFor the next 24 hours, deliveries are signed with both secrets.')
    .action(
      running(async ({ api, out, chosenProject, target }, given: string) => {
        const project = await chosenProject();
        const { id } = await findWebhook(api, project, given);
        const path = `${pathOf(project)}/${id}/rotate-secret`;
        const made = await api.change<WithSecret & { readonly previousSecretUntil: string | null }>('POST', path);
        await showSecret(out, made, target);
        const until = made.previousSecretUntil;
        out.tell(
          `Deliveries to ${webhookLabel(made)} are now signed with the new secret${until === null ? '' : `, and also with the old one until ${until}`}.`,
        );
      }),
    );

const deleteCommand = (): Command =>
  aCommand('delete', 'Delete a webhook', ['cg webhook delete https://ci.example.com/hooks/configs --yes'])
    .argument('<webhook>', 'Webhook URL or ID')
    .option('--yes', 'Confirm the deletion')
    .action(
      running(async ({ api, out, chosenProject, target }, given: string, { yes }: { readonly yes?: true }) => {
        const project = await chosenProject();
        const webhook = await findWebhook(api, project, given);
        const [id, url] = [webhook.id, webhookLabel(webhook)];
        const path = `${pathOf(project)}/${id}`;
        const preview = await requireYes(api, {
          path,
          what: `webhook ${url} from ${project.name}`,
          kind: 'other',
          yes,
        });
        await api.change('DELETE', path);
        out.tell(
          `Deleted webhook ${url} from ${project.name}.${describeReturn(preview, `webhook restore ${id}${target}`)}`,
        );
      }),
    );

const restoreCommand = (): Command =>
  aCommand('restore', 'Restore a webhook that was deleted in the last 24 hours, with its signing secret', [
    'cg webhook restore https://ci.example.com/hooks/configs',
  ])
    .argument('<webhook>', 'URL or ID, as shown by cg webhook list --deleted')
    .addHelpText('after', '\nEvents that occurred while the webhook was deleted are not delivered.')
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
  if (!only)
    return stop('failed', `${project.name} has no webhook ${given}. Run \`cg webhook list\` to see its webhooks.`);
  if (other) stop('failed', `Several webhooks have the URL ${given}. Specify one by ID: cg webhook list`);
  return only;
}

interface WithSecret extends Webhook {
  /** Absent in the response to a retried request. */
  readonly secret?: string;
}

const showSecret = (out: Output, made: WithSecret, target: string): Promise<void> =>
  showOnce(out, made, {
    secret: made.secret,
    name: `the signing secret of webhook ${webhookLabel(made)}`,
    otherwise: `To generate another one, run: cg webhook new-secret ${made.id}${target}`,
  });

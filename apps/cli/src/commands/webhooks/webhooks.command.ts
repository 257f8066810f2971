import { chatEventTypes, webhookLabel } from '@config-guardian/values';
import { type Command, Option } from 'commander';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Api } from '../../api/api';
import { defineCommand, defineGroup, withContext } from '../shared/command';
import { showOnce } from '../shared/new-secret';
import type { Output } from '../shared/output';
import { abortCommand } from '../../terminal/command-error';
import {
  type DeletedResource,
  type DeletedResourceType,
  describeRestore,
  findDeleted,
  listDeleted,
} from '../deletions/deleted-resources';
import { confirmDeletion } from '../deletions/deletion-preview';
import { allEnvironmentsOption, environmentsBelow } from '../shared/sibling-environments';
import type { Project } from '../../api/find-project';

type Webhook = ApiSchemas['WebhookDto'];

export const webhookCommand = (): Command =>
  defineGroup('webhook', "Manage a project's webhooks", [
    listCommand(),
    createCommand(),
    newSecretCommand(),
    deleteCommand(),
    restoreCommand(),
  ]);

const listCommand = (): Command =>
  defineCommand('list', "List a project's webhooks", ['cg webhook list -p shop'])
    .option('--deleted', 'List deleted webhooks that can be restored')
    .action(
      withContext(async ({ api, out, currentProject, targetFlags }, { deleted }: { readonly deleted?: true }) => {
        const project = await currentProject();
        if (deleted)
          return listDeleted<Webhook & DeletedResource>(api, out, {
            ...deletedWebhooks(project),
            nameOf: webhookLabel,
          });
        const items = await api.list<Webhook>(webhooksPath(project));
        if (items.length === 0) out.message(`${project.name} has no webhooks.`);
        out.list(items, {
          URL: webhookLabel,
          EVENTS: ({ events }) => events.join(' '),
          STATE: describeState,
          ID: ({ id }) => id,
        });
        for (const webhook of items.filter(({ disabledReason }) => disabledReason === 'restored'))
          out.message(describeDisabled(webhook, targetFlags));
        for (const webhook of items.filter(({ previousSecretUntil }) => previousSecretUntil))
          out.message(
            `Deliveries to ${webhookLabel(webhook)} are also signed with the old secret until ${webhook.previousSecretUntil}.`,
          );
      }),
    );

function describeState({ enabled, retryAfter, failingSince }: Webhook): string {
  if (!enabled) return 'off';
  if (retryAfter) return `on hold until ${retryAfter}`;
  return failingSince ? `failing since ${failingSince}` : 'on';
}

const describeDisabled = (webhook: Webhook, targetFlags: string): string =>
  webhook.disabledReason === 'restored'
    ? `${webhookLabel(webhook)} is off because it came from a backup. To resume it, run: cg webhook new-secret ${webhook.id}${targetFlags}`
    : `${webhookLabel(webhook)} is off, and is not notified until you enable it in the console.`;

interface CreateOptions {
  readonly chat?: true;
  readonly events?: readonly string[];
  readonly format?: ApiSchemas['WebhookFormat'];
  readonly environments?: true;
  readonly allEnvironments?: true;
  readonly description?: string;
}

const createCommand = (): Command =>
  defineCommand('create', 'Create a webhook and print its signing secret, which is shown only once', [
    'cg webhook create https://ci.example.com/hooks/configs',
    '# Post changes, change requests and rollouts of all environments to a chat channel',
    'cg webhook create "$SLACK_WEBHOOK_URL" --chat',
    'cg webhook create "$TEAMS_WORKFLOW_URL" --chat --format teams',
    '# Get notified when a rollout is halted',
    'cg webhook create https://oncall.example.com/hooks --events rollout.halted',
  ])
    .argument('<url>', 'URL of the receiver')
    .addOption(
      new Option(
        '--chat',
        'Send chat messages about changes, change requests, emergencies, rotations, rollouts and health, in all environments',
      ).implies({ format: 'slack', events: chatEventTypes }),
    )
    .option(
      '--events <names...>',
      'Send only these events, separated by commas or spaces',
      (text: string, earlier: readonly string[] = []) => [
        ...earlier,
        ...text.split(',').flatMap((name) => name.trim() || []),
      ],
    )
    .addOption(
      new Option('--format <format>', 'Payload format. Use slack or teams for chat messages').choices([
        'standard',
        'slack',
        'teams',
      ]),
    )
    .addOption(allEnvironmentsOption("Also send events from the project's environments"))
    .option('--environments', 'Same as --all-environments')
    .option('--description <text>', 'Description of the webhook')
    .action(
      withContext(
        async (
          { api, out, currentProject, targetFlags },
          url: string,
          { chat, events, format, environments, allEnvironments, description }: CreateOptions,
        ) => {
          const project = await currentProject();
          const includeEnvironments = allEnvironments ?? environments ?? (project.parentId === null ? chat : undefined);
          const names = (await environmentsBelow({ api }, project, { allEnvironments }))
            .map(({ name }) => name)
            .join(', ');
          const body = { url, events, format, includeEnvironments, description };
          const created = await api.change<ApiSchemas['CreatedWebhookDto']>('POST', webhooksPath(project), body);
          await showSecret(out, created, targetFlags);
          out.message(
            `${webhookLabel(created)} will be notified of changes in ${project.name}${includeEnvironments ? ' and its environments' : ''}.`,
          );
          if (!includeEnvironments && names !== '')
            out.message(
              `It will NOT be notified of changes in ${names}. To include them, create it with --all-environments.`,
            );
        },
      ),
    );

const newSecretCommand = (): Command =>
  defineCommand('new-secret', "Rotate a webhook's signing secret and print the new one", [
    'cg webhook new-secret https://ci.example.com/hooks/configs',
  ])
    .argument('<webhook>', 'Webhook URL or ID')
    .addHelpText('after', '\nFor the next 24 hours, deliveries are signed with both secrets.')
    .action(
      withContext(async ({ api, out, currentProject, targetFlags }, urlOrId: string) => {
        const project = await currentProject();
        const { id } = await findWebhook(api, project, urlOrId);
        const path = `${webhooksPath(project)}/${id}/rotate-secret`;
        const webhook = await api.change<ApiSchemas['RotatedWebhookSecretDto']>('POST', path);
        await showSecret(out, webhook, targetFlags);
        const until = webhook.previousSecretUntil;
        out.message(
          `Deliveries to ${webhookLabel(webhook)} are now signed with the new secret${until === null ? '' : `, and also with the old one until ${until}`}.`,
        );
      }),
    );

const deleteCommand = (): Command =>
  defineCommand('delete', 'Delete a webhook', ['cg webhook delete https://ci.example.com/hooks/configs --yes'])
    .argument('<webhook>', 'Webhook URL or ID')
    .option('--yes', 'Confirm the deletion')
    .action(
      withContext(
        async ({ api, out, currentProject, targetFlags }, urlOrId: string, { yes }: { readonly yes?: true }) => {
          const project = await currentProject();
          const webhook = await findWebhook(api, project, urlOrId);
          const [id, url] = [webhook.id, webhookLabel(webhook)];
          const path = `${webhooksPath(project)}/${id}`;
          const preview = await confirmDeletion(api, {
            path,
            description: `webhook ${url} from ${project.name}`,
            kind: 'other',
            yes,
          });
          await api.change('DELETE', path);
          out.message(
            `Deleted webhook ${url} from ${project.name}.${describeRestore(preview, `webhook restore ${id}${targetFlags}`)}`,
          );
        },
      ),
    );

const restoreCommand = (): Command =>
  defineCommand('restore', 'Restore a webhook that was deleted in the last 24 hours, with its signing secret', [
    'cg webhook restore https://ci.example.com/hooks/configs',
  ])
    .argument('<webhook>', 'URL or ID, as shown by cg webhook list --deleted')
    .addHelpText('after', '\nEvents that occurred while the webhook was deleted are not delivered.')
    .action(
      withContext(async ({ api, out, currentProject, targetFlags }, urlOrId: string) => {
        const project = await currentProject();
        const { id } = await findDeleted(api, urlOrId, deletedWebhooks(project));
        const restored = await api.change<Webhook>('POST', `${webhooksPath(project)}/${id}/restore`);
        out.object(restored, '');
        out.message(
          restored.enabled
            ? `${webhookLabel(restored)} will be notified of changes in ${project.name} again.`
            : describeDisabled(restored, targetFlags),
        );
      }),
    );

const webhooksPath = ({ id }: Project): string => `/v1/projects/${id}/webhooks`;

const deletedWebhooks = (project: Project): DeletedResourceType<Webhook & DeletedResource> => ({
  noun: 'webhook',
  path: webhooksPath(project),
  nameOf: ({ url }) => url,
});

async function findWebhook(api: Api, project: Project, urlOrId: string): Promise<Webhook> {
  const [match, secondMatch] = (await api.list<Webhook>(webhooksPath(project))).filter(
    ({ id, url }) => id === urlOrId || url === urlOrId,
  );
  if (!match)
    return abortCommand(
      'failed',
      `${project.name} has no webhook ${urlOrId}. Run \`cg webhook list\` to see its webhooks.`,
    );
  if (secondMatch)
    abortCommand('failed', `Several webhooks have the URL ${urlOrId}. Specify one by ID: cg webhook list`);
  return match;
}

const showSecret = (
  out: Output,
  webhook: ApiSchemas['CreatedWebhookDto' | 'RotatedWebhookSecretDto'],
  targetFlags: string,
): Promise<void> =>
  showOnce(out, webhook, {
    secret: webhook.secret,
    name: `the signing secret of webhook ${webhookLabel(webhook)}`,
    recoveryHint: `To generate another one, run: cg webhook new-secret ${webhook.id}${targetFlags}`,
  });

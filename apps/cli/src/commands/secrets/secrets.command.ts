import { type Command, Option } from 'commander';
import type { Api } from '../../api/api';
import { ApiError } from '../../api/api-error';
import { opensChangeRequest } from '../change-requests/change-options';
import { warnAboutBlockedRequests } from '../change-requests/remaining-requests';
import { previewLastGood } from '../configs/last-good-advice';
import { type Context, defineCommand, defineGroup, parsePositiveInteger, withContext } from '../shared/command';
import { quoteForShell } from '../../terminal/shell-quoting';
import { abortCommand } from '../../terminal/command-error';
import { hangingIndent } from '../../terminal/terminal-text';
import type { Project } from '../../api/find-project';
import { loadUserNames } from '../shared/user-names';
import {
  describePendingRotations,
  describePendingUses,
  warnAboutUnresolvedReferences,
  reportSecretUsage,
  suggestStaging,
  warnAboutPendingRotations,
} from './describe-secret';
import { readSecret } from './read-secret';
import { listSecrets, type Secret, secretsPath } from '../shared/secrets';
import {
  emergencyOption,
  isMissingApproval,
  requestRotation,
  type RotationOptions,
  withRotationOptions,
} from './request-rotation';

export const secretCommand = (): Command =>
  defineGroup('secret', 'Manage secrets, whose values only services can read', [
    listCommand(),
    setCommand(),
    undoCommand(),
    deleteCommand(),
  ]);

const listCommand = (): Command =>
  defineCommand('list', "List a project's secrets and the configs that reference them. Values are never shown", [
    'cg secret list -p shop/production',
  ]).action(
    withContext(async (context) => {
      const { api, out } = context;
      const project = await context.currentProject();
      const items = await api.list<Secret>(secretsPath(project));
      if (items.length === 0)
        out.message(`${project.name} has no secrets. To create one, run: cg secret set NAME${context.targetFlags}`);
      out.list(items, {
        NAME: ({ name }) => name,
        VERSION: ({ version }) => version,
        CHANGED: ({ updatedAt }) => updatedAt,
        BY: await loadUserNames(api, items, (item) => [item.updatedBy, item.updatedByName]),
        'USED BY': ({ usedBy }) => usedBy.join(' '),
      });
      for (const line of items.flatMap(describePendingRotations)) out.message(line);
      for (const secret of items) await warnAboutUnresolvedReferences(context, project, secret);
      await reportMissingSecrets(context, project, items);
    }),
  );

/** Reports the base project's secrets that this environment lacks, because promoted configs may reference them. */
async function reportMissingSecrets(
  { api, out, targetFlags }: Context,
  project: Project,
  items: readonly Secret[],
): Promise<void> {
  if (project.parentId === null) return;
  const missingNames = (await listBaseSecrets(api, project.parentId))
    .map(({ name }) => name)
    .filter((name) => items.every((secret) => secret.name !== name));
  if (missingNames.length > 0)
    out.message(
      `${project.name} is missing these secrets of its base project: ${missingNames.join(', ')}. To create one, run: ` +
        `cg secret set NAME${targetFlags}`,
    );
}

/** Returns an empty list if the user only has a role in the environment. */
const listBaseSecrets = (api: Api, id: string): Promise<readonly Secret[]> =>
  listSecrets(api, { id }).catch((error: unknown) => {
    if (error instanceof ApiError && error.status === 403) return [];
    throw error;
  });

interface SetOptions extends RotationOptions {
  readonly file?: string;
  readonly create?: true;

  readonly expectedVersion?: number;
}

const expectedVersionOption = (): Option =>
  new Option('--expected-version <n>', 'Fail unless the secret is at this version').argParser(parsePositiveInteger);

const valueAsArgumentError =
  'Do not pass the value as an argument: it would be saved in your shell history and be visible to other users ' +
  'of this machine. Enter it at the prompt, or use standard input or --file.';

const setHelp = `
Without --request or --stages, configs that reference the secret get a new version immediately.
Repeating the current value changes nothing.
During a rollout, both the previous and the new value must work.
A wrong password halts a rollout only if the service reconnects with it, as after a restart.
A piped single line loses its final line break; a multi-line value is stored unchanged.`;

const requestOptionNames = ['request', 'publishOnApproval', 'stages'];

function setCommand(): Command {
  const command = defineCommand(
    'set',
    'Create or rotate a secret, reading its value from a prompt, standard input or a file',
    [
      '# Enter the value at a hidden prompt',
      'cg secret set db-password',
      'openssl rand -hex 32 | cg secret set session-key',
      'cg secret set deploy-key --file id_ed25519',
      '# Replace a leaked value, so that no undo can restore it',
      'cg secret set db-password --no-keep',
      '# Try the new value on a few instances first, after any required approval',
      'cg secret set db-password --stages',
    ],
  )
    .argument('<name>', 'Secret name')
    .option('-f, --file <file>', 'Read the value verbatim from a file')
    .addOption(new Option('--create', 'Fail if the secret already exists').conflicts(requestOptionNames))
    .option('--keep', 'Keep the previous value for seven days, for cg secret undo. This is the default')
    .option('--no-keep', 'Discard the previous value, as after a leak')
    .addOption(expectedVersionOption().conflicts(['create', ...requestOptionNames]))
    .addHelpText('after', setHelp)
    // Reject extra arguments here, because commander's error would echo the secret.
    .allowExcessArguments()
    .hook('preAction', (_, { args }) => void (args.length > 1 && abortCommand('failed', valueAsArgumentError)))
    .action(withContext(setSecret));
  return withRotationOptions(command);
}

async function setSecret(context: Context, name: string, options: SetOptions): Promise<void> {
  const { api, out, targetFlags } = context;
  const { file, create, keep, expectedVersion, emergency } = options;
  const isRequest = opensChangeRequest(options);
  if (options.note !== undefined && !isRequest) abortCommand('failed', '--note needs --request or --stages.');
  const project = await context.currentProject();
  if (!create && !isRequest) await suggestStaging(context, project, name);
  if (!create) await warnAboutPendingRotations(context, project, name);
  const value = await readSecret(name, file, out);
  if (isRequest) return requestRotation(context, project, { name, value }, options);
  const path = `${secretsPath(project)}/${encodeURIComponent(name)}`;
  const body = { value, keepPrevious: keep, expectedVersion: create ? 0 : expectedVersion, emergency };
  const secret = await context.risks
    .send((query) => api.change<Secret>('PUT', path, body, query))
    .catch((error: unknown) => {
      if (isMissingApproval(error, options))
        abortCommand(
          'failed',
          `Nothing was changed: a new value for ${name} requires approval. Use --request or --stages to open a change ` +
            'request, or --emergency "REASON" to bypass approval.',
        );
      if (!create || !(error instanceof ApiError) || error.code !== 'version-conflict') throw error;
      return abortCommand('differs', `Secret ${name} already exists in ${project.name}. To rotate it, omit --create.`);
    });
  const result = secret.isUnchanged
    ? `Secret ${name} in ${project.name} already has this value (version ${secret.version}). Nothing was changed.`
    : `Set secret ${name} in ${project.name} (version ${secret.version}).`;
  out.object(secret, result);
  if (secret.isUnchanged) return;
  if (secret.undoableUntil) out.message(await adviseOnUndo(context, project, name));
  await reportSecretUsage(context, project, secret);
  await warnAboutUnresolvedReferences({ api, out, targetFlags }, project, secret);
}

/** A rotation may be the fix of a wrong one, whose value an undo would restore. */
async function isPreviousValueUntested(context: Context, project: Project, name: string): Promise<boolean> {
  const { secretDetails = [] } = await previewLastGood(context, project);
  return secretDetails.some((secret) => secret.name === name && secret.lastGoodValue === 'older');
}

const adviseOnUndo = async (context: Context, project: Project, name: string): Promise<string> =>
  (await isPreviousValueUntested(context, project, name))
    ? 'The previous value is not known to be good, so do not undo this rotation.'
    : `To undo it within seven days, run: cg secret undo ${name}${context.targetFlags}`;

const undoCommand = (): Command =>
  defineCommand('undo', 'Restore the value that the last rotation kept, and discard the current one', [
    'cg secret undo db-password',
  ])
    .argument('<name>', 'Secret name')
    .addOption(expectedVersionOption())
    .addOption(emergencyOption())
    .action(
      withContext(async (context, name: string, { expectedVersion, emergency }: SetOptions) => {
        const { api, out } = context;
        const project = await context.currentProject();
        const path = `${secretsPath(project)}/${encodeURIComponent(name)}/undo`;
        const isUntested = await isPreviousValueUntested(context, project, name);
        const secret = await api
          .change<Secret>('POST', path, { expectedVersion, emergency })
          .catch((error: unknown) => {
            if (!isMissingApproval(error, { emergency })) throw error;
            return abortCommand(
              'failed',
              `Nothing was changed: the undo window for ${name} has closed. Request the previous value with ` +
                'cg secret set --request, or add --emergency "REASON" if the project allows it.',
            );
          });
        out.object(secret, `Restored the previous value of ${name} in ${project.name} (version ${secret.version}).`);
        if (isUntested)
          out.message(
            `Warning: That value is not known to be good. If the app still fails, run: cg secret set ${name}${context.targetFlags}`,
          );
        await reportSecretUsage(context, project, secret);
      }),
    );

const deleteCommand = (): Command =>
  defineCommand('delete', 'Delete a secret that no config references', ['cg secret delete old-password --yes'])
    .argument('<name>', 'Secret name')
    .option('--yes', 'Confirm the deletion')
    .action(
      withContext(async (context, name: string, { yes }: { readonly yes?: true }) => {
        const { api, out } = context;
        const project = await context.currentProject();
        const existingSecret = (await api.list<Secret>(secretsPath(project))).find((secret) => secret.name === name);
        if (!existingSecret)
          return abortCommand(
            'failed',
            `${project.name} has no secret ${name}. Run \`cg secret list\` to see its secrets.`,
          );
        const { usedBy, version: expectedVersion } = existingSecret;
        if (usedBy.length > 0)
          abortCommand(
            'failed',
            `${name} is referenced by ${usedBy.join(', ')}. Remove the references in ${project.name} first.`,
          );
        if (!yes)
          abortCommand(
            'failed',
            hangingIndent([
              `This would delete secret ${quoteForShell(name)} from ${project.name}.`,
              ...(await describePendingUses(context, project, name)),
              'No published config references it. Its value cannot be restored.',
              'Add --yes to confirm.',
            ]),
          );
        await warnAboutBlockedRequests({ api, out }, project.id, () =>
          api.change('DELETE', `${secretsPath(project)}/${encodeURIComponent(name)}`, undefined, {
            expectedVersion,
          }),
        );
        out.message(`Deleted secret ${name} from ${project.name}.`);
      }),
    );

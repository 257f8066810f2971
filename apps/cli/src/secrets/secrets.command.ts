import type { Command } from 'commander';
import { Option } from 'commander';
import type { Api } from '../api/api';
import { Refusal } from '../api/refusal';
import type { Context } from '../command-line/command';
import { aCommand, aGroup, running, wholeNumber } from '../command-line/command';
import { shellWord } from '../command-line/shell-word';
import { stop } from '../command-line/stopped';
import { hangingIndent } from '../command-line/terminal-text';
import type { Project } from '../projects/find-project';
import { tellNamed, tellWhoGetsIt } from './describe-secret';
import { readSecret } from './given-secret';
import type { Secret } from './secrets';
import { pathOfSecrets, secretsOf } from './secrets';

export const secretCommand = (): Command =>
  aGroup('secret', 'list, set and delete secrets, whose values only services get', [
    listCommand(),
    setCommand(),
    deleteCommand(),
  ]);

const listCommand = (): Command =>
  aCommand('list', 'list the secrets of a project, and which configs refer to them; never a value').action(
    running(async (context) => {
      const { api, out } = context;
      const project = await context.chosenProject();
      const items = await api.list<Secret>(pathOfSecrets(project));
      if (items.length === 0)
        out.tell(`${project.name} has no secrets. To make one: cg secret set NAME${context.target}`);
      out.list(items, {
        NAME: ({ name }) => name,
        VERSION: ({ version }) => version,
        CHANGED: ({ updatedAt }) => updatedAt,
        BY: ({ updatedByName }) => updatedByName,
        'USED BY': ({ usedBy }) => usedBy.join(' '),
      });
      for (const secret of items) await tellNamed(context, project, secret);
      await tellLacking(context, project, items);
    }),
  );

/** Configs that a promotion brings may refer to them. */
async function tellLacking({ api, out, target }: Context, project: Project, items: readonly Secret[]): Promise<void> {
  if (project.parentId === null) return;
  const lacking = (await ofParent(api, project.parentId))
    .map(({ name }) => name)
    .filter((name) => items.every((own) => own.name !== name));
  if (lacking.length > 0)
    out.tell(
      `${project.name} lacks what its project has: ${lacking.join(', ')}. To put one: cg secret set NAME${target}`,
    );
}

/** None for somebody who has a role in the environment alone. */
const ofParent = (api: Api, id: string): Promise<readonly Secret[]> =>
  secretsOf(api, { id }).catch((error: unknown) => {
    if (error instanceof Refusal && error.status === 403) return [];
    throw error;
  });

interface SetOptions {
  readonly file?: string;
  readonly create?: true;
  readonly expectedVersion?: number;
}

const noArgument =
  'The value is no argument: shells keep what is typed, and others on this machine see with what programs are started. ' +
  'Leave it out, and type it when you are asked; or give it with a pipe or --file.';

const setHelp = `
Configs that refer to the secret get a new version immediately, without approval.
A piped single line loses its final line break; a multi-line value is kept as it is.

Examples:
  cg secret set db-password
  openssl rand -hex 32 | cg secret set session-key
  cg secret set deploy-key --file id_ed25519`;

const setCommand = (): Command =>
  aCommand('set', 'give a secret its value: you are asked for it, or it comes from a pipe or a file')
    .argument('<name>')
    .option('-f, --file <file>', 'read the value from a file, as it is')
    .option('--create', 'only if there is no secret of this name')
    .addOption(
      new Option('--expected-version <n>', 'only if this is its version still')
        .argParser(wholeNumber)
        .conflicts('create'),
    )
    .addHelpText('after', setHelp)
    // Refused with a reason, and without repeating the value as commander would.
    .allowExcessArguments()
    .hook('preAction', (_, { args }) => void (args.length > 1 && stop('failed', noArgument)))
    .action(
      running(async (context, name: string, { file, create, expectedVersion }: SetOptions) => {
        const { api, out, target } = context;
        const project = await context.chosenProject();
        const value = await readSecret(name, file, out);
        const path = `${pathOfSecrets(project)}/${encodeURIComponent(name)}`;
        const body = { value, expectedVersion: create ? 0 : expectedVersion };
        const secret = await api.change<Secret>('PUT', path, body).catch((error: unknown) => {
          if (!create || !(error instanceof Refusal) || error.code !== 'version-conflict') throw error;
          return stop(
            'differs',
            `${project.name} has a secret ${name} already. To replace its value, leave out --create.`,
          );
        });
        out.object(secret, `${name} is at version ${secret.version} in ${project.name}.`);
        await tellWhoGetsIt(context, project, secret);
        await tellNamed({ api, out, target }, project, secret);
      }),
    );

const deleteCommand = (): Command =>
  aCommand('delete', 'delete a secret that no config refers to')
    .argument('<name>')
    .option('--yes', 'do it')
    .action(
      running(async ({ api, out, chosenProject }, name: string, { yes }: { readonly yes?: true }) => {
        const project = await chosenProject();
        const found = (await api.list<Secret>(pathOfSecrets(project))).find((each) => each.name === name);
        if (!found) return stop('failed', `${project.name} has no secret ${name}. cg secret list shows them.`);
        const { usedBy, version: expectedVersion } = found;
        if (usedBy.length > 0)
          stop('failed', `${name} is in use: ${usedBy.join(', ')}. Change these configs of ${project.name} first.`);
        if (!yes)
          stop(
            'failed',
            hangingIndent([
              `This would delete the secret ${shellWord(name)} of ${project.name}.`,
              'No config refers to it. Its value cannot come back.',
              'To do it, add --yes.',
            ]),
          );
        await api.change('DELETE', `${pathOfSecrets(project)}/${encodeURIComponent(name)}`, undefined, {
          expectedVersion,
        });
        out.tell(`Deleted the secret ${name} of ${project.name}.`);
      }),
    );

import type { Command } from 'commander';
import { isSameJsonValue, valueAt } from '@config-guardian/values';
import { aCommand, running } from '../command-line/command';
import { stop } from '../command-line/stopped';
import type { Agreement } from '../requests/agreement-options';
import { takesAgreement } from '../requests/agreement-options';
import { changeOneOrRequest } from '../requests/leave-request';
import { requireSecret } from '../secrets/missing-secrets';
import { isOnlyNaming, requireKeptSecrets, tellReplacedTexts } from '../secrets/replaced-texts';
import type { ConfigPlace } from './config-place';
import { placeFrom, withValue } from './config-place';
import { tellUnpromoted } from '../environments/sibling-environments';
import { findSchema, listSchemas } from './find-schema';
import { readValue } from './given-value';
import type { StoredConfig } from './stored-config';
import { describeDeletion, findConfig, pathOf } from './stored-config';
import { changesBetween, describeChanges } from './describe-changes';
import type { Target } from './convert-texts';
import { convertTexts, wholeContent } from './convert-texts';

interface Options extends Agreement {
  readonly file?: string;
  readonly schema?: string;
  readonly secret?: string;
  readonly plain?: true;
}

export const setCommand = (): Command =>
  takesAgreement(
    aCommand('set', 'Create or update a config, or set one of its values', [
      '# Change one value',
      "cg set 'checkout#/port' 9090",
      '# Create a config from a file',
      'cg set checkout -f checkout.yaml --schema service',
      '# Reference a secret',
      "cg set 'checkout#/password' --secret db-password",
      '# Turn on a feature flag for two hours',
      "cg set 'flags#/newCart' true --until +2h",
    ]),
  )
    .argument('<key>', "Config key, such as checkout, or a path inside it, such as 'checkout#/port'")
    .argument('[value]', 'JSON value. Anything that does not look like JSON is stored as a string')
    .option('-f, --file <file>', 'Read the value from a JSON, YAML or .env file, or - for standard input')
    .option('--secret <name>', 'Set the value to a reference to this secret, which is only resolved for services')
    .option('--plain', 'Allow replacing a secret reference with plain text that all project members can read')
    .option('--schema <name>', 'Schema of a new config, or a different schema for an existing one')
    .action(
      running(async (context, target: string, text: string | undefined, options: Options) => {
        const { api, out, chosenProject } = context;
        const place = placeFrom(target);
        const { key } = place;
        const given = await readGiven(text, options);
        const project = await chosenProject();
        if (options.secret !== undefined) await requireSecret(context, project, options.secret);
        const held = await findConfig(api, project, key);
        const schemaId = options.schema === undefined ? undefined : await findSchema(api, options.schema);
        const checkedBy = schemaId ?? held?.schemaId;
        const into = held ? placeOf(held, place) : wholeContent(undefined);
        const value = given.isText && checkedBy ? await convertTexts(api, checkedBy, given.value, into) : given.value;
        const { note, emergency } = options;
        if (!held) {
          const isNew = place.tokens.length === 0;
          const deletion = isNew && schemaId ? undefined : await describeDeletion(api, project, key);
          if (deletion !== undefined) stop('failed', `${project.name} has no config "${key}". ${deletion}`);
          if (!isNew) stop('failed', `Cannot set a path because ${project.name} has no config "${key}".`);
          if (!schemaId)
            stop(
              'failed',
              `${project.name} has no config "${key}". To create it, specify its schema with --schema NAME. ` +
                `${await listSchemas(api)}`,
            );
          const path = `/v1/projects/${project.id}/configs`;
          const item = () => ({ projectId: project.id, key, operation: 'create', schemaId, content: value }) as const;
          const created = await changeOneOrRequest(context, options, { title: `Create ${key}`, note, item }, () =>
            api.change<StoredConfig>('POST', path, { key, schemaId, content: value, note, emergency }),
          );
          if (!created) return;
          out.object(created, `Created ${key} at version ${created.version}.`);
          return tellUnpromoted({ api, out }, project, [key]);
        }
        const content = withValue(held.content, place, value);
        if (!options.plain) await requireKeptSecrets(context, project, held, content);
        const changesSchema = schemaId !== undefined && schemaId !== held.schemaId;
        const isThere =
          !changesSchema && isSameJsonValue(held.content, content) && !(await isOnlyNaming(context, project, held));
        if (isThere) {
          out.tell(`${key} already has this value (version ${held.version}).`);
          return out.object(held, '');
        }
        const changes = { content, expectedVersion: held.version, ...(changesSchema && { schemaId }) };
        const item = () => ({ projectId: project.id, key, operation: 'update', ...changes }) as const;
        const changed = await changeOneOrRequest(context, options, { title: `Change ${target}`, note, item }, () =>
          api.change<StoredConfig>('PUT', pathOf(project, key), { ...changes, note, emergency }),
        );
        if (!changed) return;
        const made = changesBetween(held.content, content);
        const lines = describeChanges(made).map((line) => `  ${line}`);
        out.object(changed, [`Updated ${key} to version ${changed.version}.`, ...lines]);
        tellReplacedTexts(context, key, made);
        await tellUnpromoted({ api, out }, project, [key]);
      }),
    );

function readGiven(text: string | undefined, { file, secret }: Options): ReturnType<typeof readValue> {
  if (secret === undefined) return readValue(text, file);
  if (text !== undefined || file !== undefined) stop('failed', 'Specify either a value or --secret, not both.');
  return Promise.resolve({ value: { $secret: secret }, isText: false });
}

const placeOf = ({ content }: StoredConfig, place: ConfigPlace): Target => ({
  tokens: place.tokens,
  held: valueAt(content, place.tokens),
  contentWith: (value) => withValue(content, place, value),
});

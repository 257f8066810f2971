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
  takesAgreement(aCommand('set', 'change a config or a value in it, or create a config'))
    .argument('<key>', "a config, such as checkout, or a value in it: 'checkout#/port'")
    .argument('[value]', 'JSON; what does not look like JSON is a text')
    .option('-f, --file <file>', 'read the value from a file: JSON, YAML or .env; - is a pipe')
    .option('--secret <name>', 'in place of a value: the name of a secret, which only services get')
    .option('--plain', 'put a text in the place of a secret, for everybody to read')
    .option('--schema <name>', 'the schema that checks the config: to create one, or to give it another')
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
          if (!isNew) stop('failed', `${project.name} has no config "${key}", so nothing can be changed in it.`);
          if (!schemaId)
            stop(
              'failed',
              `${project.name} has no config "${key}". To create it, say which schema checks it: --schema NAME. ${await listSchemas(api)}`,
            );
          const path = `/v1/projects/${project.id}/configs`;
          const item = () => ({ projectId: project.id, key, operation: 'create', schemaId, content: value }) as const;
          const created = await changeOneOrRequest(context, options, { title: `Create ${key}`, note, item }, () =>
            api.change<StoredConfig>('POST', path, { key, schemaId, content: value, note, emergency }),
          );
          if (!created) return;
          out.object(created, `Created ${key} in version ${created.version}.`);
          return tellUnpromoted({ api, out }, project, [key]);
        }
        const content = withValue(held.content, place, value);
        if (!options.plain) await requireKeptSecrets(context, project, held, content);
        const changesSchema = schemaId !== undefined && schemaId !== held.schemaId;
        const isThere =
          !changesSchema && isSameJsonValue(held.content, content) && !(await isOnlyNaming(context, project, held));
        if (isThere) {
          out.tell(`${key} has this value already, in version ${held.version}.`);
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
        out.object(changed, [`${key} is at version ${changed.version}.`, ...lines]);
        tellReplacedTexts(context, key, made);
        await tellUnpromoted({ api, out }, project, [key]);
      }),
    );

function readGiven(text: string | undefined, { file, secret }: Options): ReturnType<typeof readValue> {
  if (secret === undefined) return readValue(text, file);
  if (text !== undefined || file !== undefined) stop('failed', 'There is a value and --secret: give one of them.');
  return Promise.resolve({ value: { $secret: secret }, isText: false });
}

const placeOf = ({ content }: StoredConfig, place: ConfigPlace): Target => ({
  tokens: place.tokens,
  held: valueAt(content, place.tokens),
  contentWith: (value) => withValue(content, place, value),
});

import type { Command } from 'commander';
import { isSameJsonValue, valueAt } from '@config-guardian/values';
import { defineCommand, withContext } from '../command-line/command';
import { abortCommand } from '../command-line/command-error';
import type { ChangeOptions } from '../change-requests/change-options';
import { withChangeOptions } from '../change-requests/change-options';
import { applyOneOrOpenRequest } from '../change-requests/open-request';
import { requireSecret } from '../secrets/missing-secrets';
import { hasUnresolvedReferences, requireReferencesKept, warnAboutExposedValues } from '../secrets/reference-changes';
import type { ConfigPath } from './config-path';
import { parseConfigPath, withValue } from './config-path';
import { remindToPromote } from '../environments/sibling-environments';
import { findSchema, describeAvailableSchemas } from './find-schema';
import { readValue } from './read-value';
import type { StoredConfig } from './stored-config';
import { describeDeletion, findConfig, configUrlPath } from './stored-config';
import { changesBetween, describeChanges } from './describe-changes';
import type { ValueDestination } from './infer-types';
import { inferTypes, wholeContent } from './infer-types';

interface Options extends ChangeOptions {
  readonly file?: string;
  readonly schema?: string;
  readonly secret?: string;
  readonly plain?: true;
}

export const setCommand = (): Command =>
  withChangeOptions(
    defineCommand('set', 'Create or update a config, or set one of its values', [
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
      withContext(async (context, target: string, text: string | undefined, options: Options) => {
        const { api, out, currentProject } = context;
        const configPath = parseConfigPath(target);
        const { key } = configPath;
        const input = await readInput(text, options);
        const project = await currentProject();
        if (options.secret !== undefined) await requireSecret(context, project, options.secret);
        const current = await findConfig(api, project, key);
        const schemaId = options.schema === undefined ? undefined : await findSchema(api, options.schema);
        const effectiveSchemaId = schemaId ?? current?.schemaId;
        const destination = current ? toDestination(current, configPath) : wholeContent(undefined);
        const value =
          input.isUntyped && effectiveSchemaId
            ? await inferTypes(api, effectiveSchemaId, input.value, destination)
            : input.value;
        const { note, emergency } = options;
        if (!current) {
          const isWholeConfig = configPath.tokens.length === 0;
          const deletionHint = isWholeConfig && schemaId ? undefined : await describeDeletion(api, project, key);
          if (deletionHint !== undefined)
            abortCommand('failed', `${project.name} has no config "${key}". ${deletionHint}`);
          if (!isWholeConfig)
            abortCommand('failed', `Cannot set a path because ${project.name} has no config "${key}".`);
          if (!schemaId)
            abortCommand(
              'failed',
              `${project.name} has no config "${key}". To create it, specify its schema with --schema NAME. ` +
                `${await describeAvailableSchemas(api)}`,
            );
          const path = `/v1/projects/${project.id}/configs`;
          const item = () => ({ projectId: project.id, key, operation: 'create', schemaId, content: value }) as const;
          const created = await applyOneOrOpenRequest(context, options, { title: `Create ${key}`, note, item }, () =>
            api.change<StoredConfig>('POST', path, { key, schemaId, content: value, note, emergency }),
          );
          if (!created) return;
          out.object(created, `Created ${key} at version ${created.version}.`);
          return remindToPromote({ api, out }, project, [key]);
        }
        const content = withValue(current.content, configPath, value);
        if (!options.plain) await requireReferencesKept(context, project, current, content);
        const changesSchema = schemaId !== undefined && schemaId !== current.schemaId;
        const isUnchanged =
          !changesSchema &&
          isSameJsonValue(current.content, content) &&
          !(await hasUnresolvedReferences(context, project, current));
        if (isUnchanged) {
          out.message(`${key} already has this value (version ${current.version}).`);
          return out.object(current, '');
        }
        const changes = { content, expectedVersion: current.version, ...(changesSchema && { schemaId }) };
        const item = () => ({ projectId: project.id, key, operation: 'update', ...changes }) as const;
        const updatedConfig = await applyOneOrOpenRequest(
          context,
          options,
          { title: `Change ${target}`, note, item },
          () => api.change<StoredConfig>('PUT', configUrlPath(project, key), { ...changes, note, emergency }),
        );
        if (!updatedConfig) return;
        const appliedChanges = changesBetween(current.content, content);
        const lines = describeChanges(appliedChanges).map((line) => `  ${line}`);
        out.object(updatedConfig, [`Updated ${key} to version ${updatedConfig.version}.`, ...lines]);
        warnAboutExposedValues(context, key, appliedChanges);
        await remindToPromote({ api, out }, project, [key]);
      }),
    );

function readInput(text: string | undefined, { file, secret }: Options): ReturnType<typeof readValue> {
  if (secret === undefined) return readValue(text, file);
  if (text !== undefined || file !== undefined) abortCommand('failed', 'Specify either a value or --secret, not both.');
  return Promise.resolve({ value: { $secret: secret }, isUntyped: false });
}

const toDestination = ({ content }: StoredConfig, configPath: ConfigPath): ValueDestination => ({
  tokens: configPath.tokens,
  current: valueAt(content, configPath.tokens),
  contentWith: (value) => withValue(content, configPath, value),
});

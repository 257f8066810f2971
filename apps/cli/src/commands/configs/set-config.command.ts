import { type Command, Option } from 'commander';
import {
  fieldNameOf,
  findLostContent,
  type FormatName,
  formatNames,
  hasTemplateConstructs,
  isJsonArray,
  isSameJsonValue,
  jsonText,
  type JsonValue,
  placeholderNames,
  pointerOf,
  shorten,
  textOf,
  tokensOf,
  valueAt,
} from '@config-guardian/values';
import { guessTypes, withKeptReferences } from '@config-guardian/values/formats';
import { type Context, defineCommand, withContext } from '../shared/command';
import { abortCommand } from '../../terminal/command-error';
import { type ChangeOptions, hasTime, withChangeOptions } from '../change-requests/change-options';
import { findSchedules } from '../change-requests/affected-requests';
import type { ChangeRequestDetails } from '../change-requests/change-request';
import { formatTime } from '../../terminal/time-arguments';
import type { Query } from '../../api/api';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Project } from '../../api/find-project';
import { patchForSet } from './config-patch';
import { type ConfigChange, applyOneOrOpenRequest, type ChangesetItem } from '../change-requests/open-request';
import { createCandidateRisk, listActiveRollouts, requireNoneActive } from '../rollouts/active-rollouts';
import { requireSecret } from '../shared/missing-secrets';
import { type Advice, withAdvice, yesOption } from '../shared/risky-changes';
import { hasUnresolvedReferences, warnAboutExposedValues } from '../secrets/reference-changes';
import { type ExpandOptions, expandOption, noExpandOption } from '../shared/expand-options';
import {
  type SecretField,
  findPasswordFields,
  findSecretFields,
  requireSecretsNotExpanded,
} from '../secrets/secret-fields';
import { describeKeptReferences, keepSecretsAdvice } from '../secrets/kept-references';
import { withSecretFields } from '../secrets/store-secret-fields';
import { findInferredSchema, inferredSchemaOf, withInferredSchema } from './inferred-schema';
import { offerAnyJsonSchema } from './any-json-schema';
import { toStoredValue } from './value-to-store';
import { type ConfigPath, parseConfigPath, withValue } from '../../api/config-path';
import { remindToPromote } from '../shared/sibling-environments';
import { findSchema, describeAvailableSchemas } from './find-schema';
import { type InputValue, readValue } from './read-value';
import {
  configUrlPath,
  describeDeletion,
  findBaseConfig,
  findConfig,
  isShownAsPlainData,
  requireConfig,
  type StoredConfig,
} from '../shared/stored-config';
import { changesBetween, describeChanges } from '../shared/describe-changes';
import { describeUnquotedJson } from './consul-warnings';
import { type ValueDestination, wholeContent } from './infer-types';
import { previewNewConfigs } from '../change-requests/write-preview';
import { findNewPasswords, offerSecrets } from '../secrets/offer-secrets';

interface Options extends ChangeOptions, ExpandOptions {
  readonly file?: string;
  readonly format?: FormatName;
  readonly template?: true | undefined;
  readonly schema?: string;
  readonly inferSchema?: true;
  readonly secret?: string;
  readonly secrets?: string | true;
  readonly plain?: true;
  readonly parents?: true;
}

export const setCommand = (): Command =>
  withChangeOptions(
    defineCommand('set', 'Create or update a config, or set one of its values', [
      '# Change one value',
      "cg set 'checkout#/port' 9090",
      '# Create a config from a file',
      'cg set checkout -f checkout.yaml --schema service',
      '# Create a config and a schema for it',
      'cg set billing -f application.properties --infer-schema',
      '# Store the passwords of a .env file as secrets',
      'cg set shop -f .env --infer-schema --secrets',
      '# Store any file byte for byte',
      'cg set nginx.conf -f sites-enabled/default --format text',
      '# Put a secret inside a string',
      "cg set 'checkout#/db' 'postgres://shop:{{secret db-password | url}}@db/shop' --template",
      '# Reference a secret',
      "cg set 'checkout#/password' --secret db-password",
      '# Turn on a feature flag for two hours',
      "cg set 'flags#/newCart' true --until +2h",
      '# Keep it on permanently',
      "cg set 'flags#/newCart' true",
      '# Try a value on a tenth of the instances first',
      "cg set 'checkout#/poolSize' 50 --stages 10%/10m,100%/10m",
    ]),
  )
    .argument('<key>', "Config key, such as checkout, or a path inside it, such as 'checkout#/port'")
    .argument('[value]', 'JSON value. Anything that does not look like JSON is stored as a string')
    .option('-f, --file <file>', 'Read the value from a file, or - for standard input. Its name decides the format')
    .addOption(
      new Option('--format <format>', 'Format of the file or value. text is stored byte for byte').choices(formatNames),
    )
    .addOption(expandOption())
    .addOption(noExpandOption())
    .option('--template', 'Store the text as a template, in which services get the value of each {{secret NAME}}')
    .addOption(
      new Option(
        '--secret <name>',
        'Set the value to a reference to this secret, which is only resolved for services',
      ).conflicts(['format', 'template']),
    )
    .addOption(
      new Option(
        '--secrets [patterns]',
        'Store the passwords as secrets, or else the fields with these comma-separated names. * matches any text',
      ).conflicts(['secret', 'template']),
    )
    .addOption(
      new Option(
        '--plain',
        'Accept secret-replaced: plain text, which all project members can read, in place of a secret',
      ).conflicts('template'),
    )
    .option('--parents', 'Create the missing objects on the way to the path')
    .addOption(yesOption())
    .option('--schema <name>', 'Schema of a new config, or a different schema for an existing one')
    .addOption(
      new Option(
        '--infer-schema',
        'For a new config, create the schema PROJECT.KEY from the types of its values',
      ).conflicts('schema'),
    )
    .action(withContext(setValue));

async function setValue(context: Context, target: string, text: string | undefined, flags: Options): Promise<void> {
  const { api, out, currentProject } = context;
  const configPath = { ...parseConfigPath(target), createsParents: flags.parents };
  const requested = await readInput(text, flags, () => holdsMultilineString(context, configPath));
  out.message(requested.describeLostSyntax?.() ?? []);
  const project = await currentProject();
  const templateSource = flags.template && textOf(requested.value);
  const secret = flags.secret ?? placeholderNames(templateSource ?? '')[0];
  if (secret !== undefined) await requireSecret(context, project, secret);
  const current = await findConfig(api, project, configPath.key);
  // The server would store a new template without placeholders as an object.
  const isOnlyText = templateSource !== undefined && !hasTemplateConstructs(templateSource) && !current?.hasTemplates;
  if (isOnlyText) out.message('The text has no {{secret NAME}}, so it is stored as plain text.');
  const input = isOnlyText
    ? { ...requested, value: templateSource }
    : keepReferences(context, requested, configPath, current);
  const options = isOnlyText ? { ...flags, template: undefined } : flags;
  const schemaId = options.schema === undefined ? undefined : await findSchema(api, options.schema);
  const baseConfig = current ? undefined : await findBaseConfig(api, project, configPath.key);
  const creation = { project, configPath, input, schemaId, baseConfig };
  if (!current) await requireCreatable(context, creation, options);
  const write = async (written: InputValue): Promise<void> => {
    if (!current) return createConfig(context, { ...creation, input: written }, options);
    if (options.inferSchema) out.message(`${current.key} already exists, so it keeps its schema.`);
    const value = await toStoredValue(api, schemaId ?? current.schemaId, written, toDestination(current, configPath));
    const assignment = {
      project,
      current,
      target,
      configPath,
      value,
      schemaId,
      locate: locatorOf(written, configPath),
      advice: adviceFor(options, written),
    };
    await updateConfig(context, await withTemporaryEntry(context, assignment, options), options);
  };
  const fields = await chooseSecretFields(context, { configPath, value: input.value, current }, options);
  if (fields.length === 0) return write(input);
  requireSecretsNotExpanded(fields, input.expanded ?? []);
  const advice = adviceFor(options, input);
  await withSecretFields(context, { project, configPath, value: input.value, fields, advice }, (value) =>
    write({ ...input, value }),
  );
}

/** A .env or .properties file cannot express secret references, so those of the current content are carried over. */
function keepReferences(
  { out, targetFlags }: Context,
  input: InputValue,
  configPath: ConfigPath,
  current: StoredConfig | undefined,
): InputValue {
  if (!input.isUntyped) return input;
  const value = withKeptReferences(input.value, valueAt(current?.content, configPath.tokens));
  out.message(describeKeptReferences(configPath, value, targetFlags));
  return { ...input, value };
}

async function chooseSecretFields(
  context: Context,
  { configPath, value, current }: Pick<Assignment, 'configPath' | 'value'> & { readonly current?: StoredConfig },
  { secrets }: Options,
): Promise<readonly SecretField[]> {
  const { key, tokens } = configPath;
  const replaced = valueAt(current?.content, tokens);
  if (typeof secrets === 'string') return findSecretFields(value, secrets, replaced);
  // As one secret, a whole file could no longer be read or reviewed.
  const isText = tokens.length === 0 && typeof value === 'string' && value.trimEnd().includes('\n');
  if (isText && secrets)
    abortCommand('failed', '--secrets needs a file with fields. In a text, write {{secret NAME}}, and add --template.');
  if (isText) return [];
  if (!secrets) {
    const after = current ? withValue(current.content, configPath, value) : value;
    if (!(await offerSecrets(context, findNewPasswords({ key, before: current?.content, after })))) return [];
  }
  return findPasswordFields(value, fieldNameOf({ key, pointer: pointerOf(tokens) }), replaced);
}

const adviceFor = ({ secrets }: Options, { isUntyped }: InputValue): Advice => ({
  ...(isUntyped && { 'secret-replaced': keepSecretsAdvice, 'secret-kept': keepSecretsAdvice }),
  'placeholder-unresolved': 'To store a whole text as a template, add --template.',
  'plain-password':
    secrets === undefined ? 'To store passwords as secrets, add --secrets.' : 'Add these fields to --secrets.',
});

interface Creation {
  readonly project: Project;
  readonly configPath: ConfigPath;
  readonly input: InputValue;
  readonly schemaId: string | undefined;
  /** In an environment, the base project's config with the same key. */
  readonly baseConfig: StoredConfig | undefined;
}

async function requireCreatable({ api }: Context, creation: Creation, options: Options): Promise<void> {
  const { project, configPath } = creation;
  const { key } = configPath;
  const isWholeConfig = configPath.tokens.length === 0;
  if (!isWholeConfig || !(creation.schemaId || options.inferSchema)) {
    const deletionHint = await describeDeletion(api, project, key);
    if (deletionHint !== undefined) abortCommand('failed', `${project.name} has no config "${key}". ${deletionHint}`);
    if (!isWholeConfig) abortCommand('failed', `Cannot set a path because ${project.name} has no config "${key}".`);
    if (creation.baseConfig) return;
    abortCommand(
      'failed',
      `${project.name} has no config "${key}". To create it, specify its schema with --schema NAME, or add ` +
        `--infer-schema to create one from the content. ${await describeAvailableSchemas(api)}` +
        (await offerAnyJsonSchema(api)),
    );
  }
}

async function createConfig(context: Context, creation: Creation, options: Options): Promise<void> {
  const { api, out } = context;
  const { project, configPath, input, baseConfig } = creation;
  const { key } = configPath;
  const { note, emergency, confirm } = options;
  const config = { projectId: project.id, key };
  const advice = adviceFor(options, input);
  const submit = (schemaId: string, content: JsonValue): Promise<StoredConfig | undefined> => {
    // Without a base version, the whole config would be one override, which no promotion changes.
    const ancestry = baseConfig && { baseVersion: baseConfig.version };
    const item = { ...config, operation: 'create', schemaId, content, ...ancestry } as const;
    const title = shorten(`Create ${key}`, 200);
    const change = { title, note, item, locate: locatorOf(input, configPath), advice };
    const intent = { note, emergency, confirm };
    const createAlone = (query: Query): Promise<StoredConfig> =>
      api.change('POST', `/v1/projects/${project.id}/configs`, { key, schemaId, content, ...intent }, query);
    // Only a changeset can set a base version.
    const createFromBase = async (query: Query): Promise<StoredConfig> => {
      await api.change('POST', '/v1/changesets', { title, items: [item], ...intent }, query);
      return requireConfig(api, project, key);
    };
    return applyOneOrOpenRequest(context, options, change, ancestry ? createFromBase : createAlone);
  };
  const submitWith = async (schemaId: string): Promise<StoredConfig | undefined> =>
    submit(schemaId, await toStoredValue(api, schemaId, input, wholeContent(baseConfig?.content)));
  const submitWithInferredSchema = async (): Promise<StoredConfig | undefined> => {
    const schema = await findInferredSchema(context, project, key);
    if (schema.existingId !== undefined) {
      out.message(`Using the existing schema ${schema.name}.`);
      return submitWith(schema.existingId);
    }
    const content = input.isUntyped ? guessTypes(input.value) : input.value;
    const warnings = await previewNewConfigs(context, project.id, [{ key, content, schemaName: schema.name }]);
    await context.risks.review(withAdvice(warnings, advice));
    return withInferredSchema(context, schema, { ...config, content }, (schemaId) => submit(schemaId, content));
  };
  if (baseConfig && !creation.schemaId)
    out.message(`Using the schema of ${key} in the base project. Values that differ from it become overrides.`);
  const schemaId = creation.schemaId ?? baseConfig?.schemaId;
  const created = await (schemaId ? submitWith(schemaId) : submitWithInferredSchema());
  if (!created) return;
  out.object(created, `Created ${key} at version ${created.version}.`);
  requireActiveTemplate(created, options);
  await remindToPromote({ api, out }, project, [key]);
}

type Locator = ((pointer: string) => string | undefined) | undefined;

/** Maps a pointer into the config's content to the file and line of that value. */
const locatorOf = ({ locate }: InputValue, { tokens }: ConfigPath): Locator =>
  locate &&
  ((pointer) => {
    const path = tokensOf(pointer) ?? [];
    // The file holds the value at `tokens`. The token `-` appends to a list, and so matches any index.
    const isInFile = tokens.every((token, depth) => token === path[depth] || token === '-');
    return isInFile && path.length > tokens.length ? locate(path.slice(tokens.length)) : undefined;
  });

interface Assignment {
  readonly project: Project;
  readonly current: StoredConfig;
  /** The config or path, as the user typed it. */
  readonly target: string;
  readonly configPath: ConfigPath;
  readonly value: JsonValue;
  readonly schemaId: string | undefined;
  readonly locate: Locator;
  readonly advice: Advice;
}

/**
 * If the value is appended to a list (`/-`) that already has it as a temporary entry, points the assignment at that
 * entry. The write then extends the entry or makes it permanent, instead of adding a copy.
 */
async function withTemporaryEntry(context: Context, assignment: Assignment, { at }: Options): Promise<Assignment> {
  const { project, current, configPath, value } = assignment;
  const listTokens = configPath.tokens.slice(0, -1);
  const list = valueAt(current.content, listTokens);
  if (at !== undefined || configPath.tokens.at(-1) !== '-' || !isJsonArray(list)) return assignment;
  const index = list.findLastIndex((entry) => isSameJsonValue(entry, value));
  if (index < 0) return assignment;
  const tokens = [...listTokens, String(index)];
  const patch = [{ op: 'replace', path: pointerOf(tokens), value }] as const;
  const item = { projectId: project.id, key: current.key, operation: 'patch', patch } as const;
  const isTemporary = await takesOverTemporaryValue(context, current, item);
  return isTemporary ? { ...assignment, configPath: { ...configPath, tokens } } : assignment;
}

async function updateConfig(context: Context, assignment: Assignment, options: Options): Promise<void> {
  const { api, out } = context;
  const { project, current, target, configPath, value, schemaId, locate, advice } = assignment;
  const { key, tokens } = configPath;
  const { note, emergency, confirm } = options;
  const content = withValue(current.content, configPath, value);
  if (options.file !== undefined && tokens.length > 0) {
    // Only cg knows that this one value comes from a file.
    const write = { projectId: project.id, key: target, before: valueAt(current.content, tokens), after: value };
    await context.risks.review(findLostContent(write));
  }
  out.message(describeUnquotedJson(current.content, configPath, value));
  const changesSchema = schemaId !== undefined && schemaId !== current.schemaId;
  const isEqual = !changesSchema && isSameJsonValue(current.content, content);
  // Republishing the same content resolves secret references that predate the project's first secret.
  const activatesReferences = isEqual && (await hasUnresolvedReferences(context, project, current));
  if (isEqual) requireActiveTemplate(current, options);
  const config = { projectId: project.id, key };
  const changes = { content, expectedVersion: current.version, ...(changesSchema && { schemaId }) };
  const update = { ...config, operation: 'update', ...changes } as const;
  const patch =
    changesSchema || activatesReferences
      ? undefined
      : patchForSet(current.content, update, { tokens, value, includesUnchanged: isEqual || hasTime(options) });
  // A placeholder is a string on purpose. Other type errors are usually mistakes in the value, not in the schema.
  const inferredSchema =
    !changesSchema && jsonText(value).includes('${') ? inferredSchemaOf(project, current) : undefined;
  const change = {
    title: `Change ${target}`,
    note,
    item: update,
    patch,
    locate,
    inferredSchema,
    advice,
  };
  const keepsValue = isEqual && !activatesReferences;
  if (keepsValue && !hasTime(options)) return keepCurrentValue(context, assignment, change, options);

  const describeOutcome = (request: ChangeRequestDetails) =>
    keepsValue ? describeEqualValue(assignment, request) : [];
  const updatedConfig = await applyOneOrOpenRequest(context, options, { ...change, describeOutcome }, (query) =>
    api.change<StoredConfig>('PUT', configUrlPath(project, key), { ...changes, note, emergency, confirm }, query),
  );
  if (!updatedConfig) return;
  const appliedChanges = changesBetween(current.content, content);
  const schemaLines = changesSchema ? [`schema changed to ${options.schema}`] : [];
  // A removed or moved field may have held one of the passwords, so --secrets shows no values.
  const changeLines =
    options.secrets === undefined
      ? describeChanges(appliedChanges, { key, isPlainData: isShownAsPlainData(updatedConfig) })
      : appliedChanges.map(({ pointer, kind }) => `${pointer} ${kind}`);
  const lines = [...schemaLines, ...changeLines].map((line) => `  ${line}`);
  out.object(updatedConfig, [`Updated ${key} to version ${updatedConfig.version}.`, ...lines]);
  requireActiveTemplate(updatedConfig, options);
  warnAboutExposedValues(context, key, appliedChanges);
  await remindToPromote({ api, out }, project, [key]);
}

/** Setting the current value needs a write only to make a temporary value permanent, or to stop a schedule. */
async function keepCurrentValue(
  context: Context,
  { project, current, target, configPath: { key } }: Assignment,
  change: ConfigChange,
  options: Options,
): Promise<void> {
  const { api, out } = context;
  const { note, emergency, confirm } = options;
  const { patch } = change;
  const makesPermanent = patch !== undefined && (await takesOverTemporaryValue(context, current, patch));
  // An emergency patch stops the schedules of its paths even if it changes nothing.
  const mayStopSchedule =
    emergency !== undefined && (await findSchedules(context, { projectId: project.id, key })).length > 0;
  if (!patch || !(makesPermanent || mayStopSchedule)) return reportUnchanged(context, project.id, current, options);

  const title = shorten(makesPermanent ? `Make ${target} permanent` : `Keep ${target}`, 200);
  const isApplied = await applyOneOrOpenRequest(context, options, { ...change, title, previewedItem: patch }, (query) =>
    api.change<object>('POST', '/v1/changesets', { title, note, emergency, confirm, items: [patch] }, query),
  );
  if (!isApplied) return;
  const permanent = await requireConfig(api, project, key);
  if (!makesPermanent) return reportUnchanged(context, project.id, permanent, options);
  out.object(permanent, `Made the temporary value of ${target} permanent (version ${permanent.version}).`);
}

/** A patch that sets the current value creates a version only if a temporary change owns that value. */
async function takesOverTemporaryValue(
  context: Context,
  current: StoredConfig,
  patch: ChangesetItem,
): Promise<boolean> {
  if (current.until === undefined) return false;
  const body = { title: 'Preview', dryRun: true, items: [patch] };
  const [preview] = (await context.api.check<ApiSchemas['ChangesetDryRunDto']>('/v1/changesets', body)).items;
  return preview !== undefined && preview.version !== null && preview.version !== preview.previousVersion;
}

/** A config that already has `$template` fields as plain data stores a new template as plain data too. */
function requireActiveTemplate({ key, hasTemplates }: StoredConfig, { template }: Options): void {
  if (template && !hasTemplates)
    abortCommand(
      'differs',
      `The server stored the template in ${key} as plain data, so services get it unresolved. Remove its other ` +
        '"$template" fields first.',
    );
}

async function reportUnchanged(
  context: Context,
  projectId: string,
  current: StoredConfig,
  options: Options,
): Promise<void> {
  const { out, targetFlags } = context;
  const { key, version, until } = current;
  out.message(`${key} already has this value (version ${version}).`);
  if (until !== undefined) out.message(`A temporary change of ${key} still expires on ${formatTime(until)}.`);
  out.object(current, '');
  const rollouts = await listActiveRollouts(context, projectId, key);
  if (options.emergency !== undefined) requireNoneActive(context, rollouts);
  await context.risks.review(rollouts.map((rollout) => createCandidateRisk(rollout, targetFlags)));
}

/** Explains the effect of a scheduled or temporary change that sets the current value. */
function describeEqualValue({ target, current }: Assignment, request: ChangeRequestDetails): readonly string[] {
  const { state, until, publishAt, isLive } = request;
  if (publishAt !== null) return [`${target} has this value now, and is set to it again at the scheduled time.`];
  if (state !== 'published' && state !== 'ended') return [];
  if (!isLive || until === null) return [`${target} already has this value, so there is nothing to expire.`];
  const verb = current.until !== undefined && until < current.until ? 'Shortened' : 'Extended';
  return [`${verb} the temporary value of ${target}. It still returns to its original value.`];
}

async function holdsMultilineString({ api, currentProject }: Context, { key, tokens }: ConfigPath): Promise<boolean> {
  const config = await findConfig(api, await currentProject(), key);
  const value = config && valueAt(config.content, tokens);
  return typeof value === 'string' && value.includes('\n');
}

function readInput(
  text: string | undefined,
  options: Options,
  replacesText: () => Promise<boolean>,
): Promise<InputValue> {
  const { file, secret } = options;
  if (secret === undefined) return readValue(text, file, { ...options, replacesText });
  if (text !== undefined || file !== undefined) abortCommand('failed', 'Specify either a value or --secret, not both.');
  return Promise.resolve({ value: { $secret: secret }, isUntyped: false });
}

const toDestination = ({ content }: StoredConfig, configPath: ConfigPath): ValueDestination => ({
  tokens: configPath.tokens,
  current: valueAt(content, configPath.tokens),
  contentWith: (value) => withValue(content, configPath, value),
});

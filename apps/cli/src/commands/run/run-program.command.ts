import { closeSync, openSync, rmSync, writeFileSync } from 'node:fs';
import {
  isJsonObject,
  jsonText,
  setOwnField,
  type JsonValue,
  tokensOf,
  parseStored,
  valueAt,
} from '@config-guardian/values';
import type { Command } from 'commander';
import { Overrides } from '../../../../../libs/client/src/options/overrides';
import { defineCommand, withContext } from '../shared/command';
import { abortCommand } from '../../terminal/command-error';
import type { Output } from '../shared/output';
import { hangingIndent } from '../../terminal/terminal-text';
import { requireKey } from '../../api/config-path';
import { type StoredConfig, readConfigs } from '../shared/stored-config';
import {
  describeTextOutput,
  isEnvFormat,
  outputFormats,
  outputPathSyntax,
  parseOutputPath,
} from '../../files/output-formats';
import { systemErrorReason } from '../../files/system-error';
import type { Project } from '../../api/find-project';
import { type SecretReference, formatReferencePath, findActiveSecretReferences } from '../shared/secrets';
import { startProgram } from '../../processes/child-program';
import { toConfigVariables } from '../../processes/config-variables';
import { initWarning } from '../../processes/init-process';
import { exitLike, type ProgramResult, runToExit } from '../../processes/run-to-exit';
import {
  describeBlockedVariables,
  describeOmittedVariables,
  findUnsafeNames,
  withoutFields,
} from '../../processes/unsafe-variables';

/** Returns the variable that would hold the reference. A config that is itself a reference has none. */
function variableOf({ key, pointer }: SecretReference, configs: readonly StoredConfig[]): string | undefined {
  const content = configs.find((config) => config.key === key)?.content;
  const [field] = tokensOf(pointer) ?? [];
  return field === undefined || isJsonObject(content) ? field : key;
}

/**
 * Fails if the program would get an unresolved secret reference, because users cannot read secret values. A variable
 * that the user has already set replaces the field of the same name.
 */
function requireSecretValues({ configs, secrets }: ConfigsWithSecrets, { name }: Project, hasMountFile: boolean): void {
  const missing = secrets.filter(
    (secret) => hasMountFile || process.env[variableOf(secret, configs) ?? ''] === undefined,
  );
  const [first] = missing;
  if (!first) return;
  const variable = variableOf(first, configs);
  const [predicate, valuePhrase] =
    missing.length === 1 ? ['is a secret', 'its value'] : ['are secrets', 'their values'];
  abortCommand(
    'failed',
    hangingIndent([
      `${missing.map(formatReferencePath).join(', ')} ${predicate}. Only services can read ${valuePhrase}, using the API key of ${name}.`,
      `To run a program with secrets resolved, use the agent: cg agent --keys ${first.key} --once -- COMMAND`,
      ...(variable === undefined || hasMountFile
        ? ['Or use your own values with --overrides FILE, or select only configs without secrets.']
        : [`To use your own value, set the variable ${variable} before running cg run.`]),
    ]),
  );
}

interface Options {
  readonly mount?: string;
  readonly overrides?: string;
  readonly allowEnv?: readonly string[];
  readonly safeEnv?: true;
  readonly keepEnv?: true;
}

const tooManyVariablesHint = 'Select only the configs that it needs: cg run KEY -- ...';

export const runCommand = (): Command =>
  defineCommand('run', 'Run a command with configs as environment variables, and exit with its exit code', [
    'cg run checkout -- npm start',
    '# Also pass the config in a file',
    'cg run checkout --mount checkout.json -- node server.js',
  ])
    .usage('KEY... [options] -- COMMAND [ARGUMENT...]')
    .argument('[words...]', 'Config keys, then -- and the command')
    .option(
      '--allow-env <names>',
      'Let configs set these variables although they control how programs start, such as NODE_OPTIONS; repeatable',
      (text: string, previous: readonly string[] = []) => [...previous, ...text.split(',')],
    )
    .option('--safe-env', 'Omit other such variables, instead of failing')
    .option('--keep-env', 'Let environment variables that are already set win over the configs')
    .option(
      '--mount <file>',
      'Also write the configs to a file, which is removed when the command exits. Its name or FILE:FORMAT sets the format',
    )
    .option('--overrides <file>', 'JSON file with local changes to configs, for development (CG_OVERRIDES)')
    .addHelpText('after', '\nEach top-level field becomes a variable of the same name. Lists and objects are JSON.')

    .action(
      withContext(async ({ api, out, currentProject }, words: readonly string[], options: Options) => {
        const { mount } = options;
        const argv = process.argv.slice(2);
        const commandLine = argv.includes('--') ? argv.slice(argv.indexOf('--') + 1) : [];
        const [name, ...args] = commandLine;
        if (name === undefined)
          abortCommand('failed', 'Specify the command after --, for example: cg run checkout -- node server.js');
        const keys = words.slice(0, words.length - commandLine.length).map(requireKey);
        const overridesFile = options.overrides ?? process.env['CG_OVERRIDES'];
        const overrides = overridesFile ? new Overrides(overridesFile, (text) => out.message(text)) : undefined;
        const project = await currentProject();
        const stored = await readConfigs(api, project, keys);
        if (keys.length === 0) refuseUnnamedConfigs(stored);
        const published = { configs: stored, secrets: await findActiveSecretReferences(api, project, stored) };
        const { configs, secrets } = overrides ? overrideConfigs(published, overrides) : published;
        requireSecretValues({ configs, secrets }, project, mount !== undefined);
        const variables = { ...process.env, ...buildVariables(configs, secrets, out, options) };
        const mountPath = mount === undefined ? undefined : writeMount(mount, configs, options, out);
        const warning = initWarning();
        if (warning !== undefined) out.message(warning);
        let result: ProgramResult;
        try {
          result = await runToExit(startProgram(name, args, variables, tooManyVariablesHint), name, (text) =>
            out.message(text),
          );
        } finally {
          if (mountPath !== undefined) rmSync(mountPath, { force: true });
        }
        exitLike(result);
      }),
    );

/** Otherwise a config that is created for another service would reach this one, with its secrets. */
function refuseUnnamedConfigs(existing: readonly StoredConfig[]): never {
  const keys = existing.map(({ key }) => key).join(' ') || 'KEY';
  return abortCommand('failed', `Name the configs that the command needs: cg run ${keys} -- COMMAND`);
}

function buildVariables(
  configs: readonly StoredConfig[],
  secrets: readonly SecretReference[],
  out: Output,
  { mount, allowEnv, safeEnv, keepEnv }: Options,
): Readonly<Record<string, string>> {
  const hasMountFile = mount !== undefined;
  // The user has set the variables that would hold secret references.
  const replacedNames = secrets.flatMap((secret) => variableOf(secret, configs) ?? []);
  const keptVariables = keepEnv ? process.env : Object.fromEntries(replacedNames.map((name) => [name, '']));
  const { variables, invalidNames, tooLong, fieldsWithNul, unsafe, clashes } = toConfigVariables(
    configs,
    allowEnv,
    keptVariables,
  );
  if (unsafe.length > 0 && !safeEnv) abortCommand('failed', describeBlockedVariables(unsafe));
  const [clash] = clashes;
  if (clash)
    abortCommand(
      'failed',
      `${clash.firstKey} and ${clash.secondKey} define ${clash.name} with different values. Select one of them: cg run ` +
        `${clash.secondKey} -- ...`,
    );
  if (tooLong.length > 0 && !hasMountFile)
    abortCommand(
      'failed',
      `Too long for an environment variable: ${tooLong.join(', ')}. Use --mount FILE to pass them in a file.`,
    );
  if (tooLong.length > 0)
    out.message(`Written only to the file because they are too long for variables: ${tooLong.join(', ')}.`);
  if (fieldsWithNul.length > 0 && !hasMountFile)
    abortCommand(
      'failed',
      `A variable cannot contain a NUL character: ${fieldsWithNul.join(', ')}. Correct the value, or use --mount FILE.`,
    );
  if (fieldsWithNul.length > 0)
    out.message(`Written only to the file because they contain a NUL character: ${fieldsWithNul.join(', ')}.`);
  if (unsafe.length > 0) out.message(describeOmittedVariables(unsafe));
  if (invalidNames.length > 0 && !hasMountFile)
    out.message(
      `Skipped environment variables because their names are invalid: ${invalidNames.join(', ')}. Use --mount FILE to pass them in a file.`,
    );
  return variables;
}

/** Writes the configs to a file that only this user can read, and returns its path. Never replaces an existing file. */
function writeMount(
  mount: string,
  configs: readonly StoredConfig[],
  { allowEnv = [], safeEnv }: Options,
  out: Output,
): string {
  const { path: file, format } =
    parseOutputPath(mount) ?? abortCommand('failed', `--mount must be ${outputPathSyntax}, not "${mount}".`);
  const contentByKey: Record<string, JsonValue> = {};
  for (const { key, content } of configs) setOwnField(contentByKey, key, content);
  const onlyConfig = configs.length === 1 ? configs[0] : undefined;
  const value = onlyConfig ? onlyConfig.content : contentByKey;
  const unsafeNames = isEnvFormat(format) ? findUnsafeNames(value, allowEnv) : [];
  if (unsafeNames.length > 0 && !safeEnv)
    abortCommand('failed', describeBlockedVariables(unsafeNames.map((name) => `${onlyConfig?.key ?? name}#/${name}`)));
  let descriptor: number | undefined;
  try {
    const json = jsonText(withoutFields(value, unsafeNames));
    out.message(describeTextOutput(json, file, format) ?? []);
    const text = outputFormats[format](json, (warning) => out.message(`${file}: ${warning}`));
    descriptor = openSync(file, 'wx', 0o600);
    writeFileSync(descriptor, text);
    return file;
  } catch (error) {
    // A full disk may leave a partial file.
    if (descriptor !== undefined) rmSync(file);
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'EEXIST') abortCommand('failed', `${file} already exists and will not be overwritten.`);
    const reason = systemErrorReason(error as Error);
    return abortCommand('failed', code === undefined ? `${file}: ${reason}` : `Cannot write ${file}: ${reason}.`);
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

interface ConfigsWithSecrets {
  readonly configs: readonly StoredConfig[];
  readonly secrets: readonly SecretReference[];
}

const pathOf = ({ key, pointer }: SecretReference): readonly string[] => [key, ...(tokensOf(pointer) ?? [])];

/** Returns the patched configs, and the secret references that remain in them. */
function overrideConfigs({ configs, secrets }: ConfigsWithSecrets, overrides: Overrides): ConfigsWithSecrets {
  const contents = Object.fromEntries(configs.map(({ key, content }) => [key, parseStored(jsonText(content))]));
  const isOverridden = (secret: SecretReference): boolean => overrides.affects(secret.key, pathOf(secret).slice(1));
  // A reference stands for a string, so a patch must not merge with it.
  for (const path of secrets.filter(isOverridden).map(pathOf))
    setOwnField(valueAt(contents, path.slice(0, -1)) as Record<string, JsonValue>, path.at(-1) ?? '', '');
  const texts = new Map(Object.entries(contents).map(([key, content]) => [key, jsonText(content)]));
  overrides.check((key) => texts.get(key));
  for (const [key, text] of texts) contents[key] = parseStored(overrides.apply(key, text));
  return {
    configs: configs.map((config) => ({ ...config, content: contents[config.key] ?? null })),
    secrets: secrets.filter((secret) => !isOverridden(secret) && valueAt(contents, pathOf(secret)) !== undefined),
  };
}

// Plans what is missing, and describes it without any value.
import { Help } from 'commander';
import { findValueRisks, formatCount, type JsonObject } from '@config-guardian/values';
import { findUnsafeNames } from '../../processes/unsafe-variables';
import { findInferredSchema } from '../configs/inferred-schema';
import type { Context } from '../shared/command';
import { createRisk, type Finding } from '../shared/risky-changes';
import { type ExistingSchema, findCommonValues, fitToSchema, toValues, type Values } from './config-contents';
import { configKey } from './env-files';
import type { Setup, Target } from './existing-setup';
import { chooseSecretNames, hasSecretName, type SecretOptions } from './secret-variables';

const lineWidth = 100;

export interface Plan {
  readonly setup: Setup;
  readonly schema: ExistingSchema | undefined;
  /** Set if the environments need a config in their base project. */
  readonly baseContent: JsonObject | undefined;
  /** The targets whose config is missing. */
  readonly newConfigs: ReadonlyMap<Target, Values>;
  /** The contents of all files, including those whose config exists. */
  readonly contents: readonly JsonObject[];
  readonly secretNames: ReadonlySet<string>;
}

export async function planInit(context: Context, setup: Setup, options: SecretOptions): Promise<Plan> {
  const { targets, storedSecrets, awaitsApproval, hasEnvironments, baseConfig } = setup;
  const files = targets.map(({ file }) => file);
  const secretNames = chooseSecretNames(files, storedSecrets, options);
  const schema = await findExistingSchema(context, setup);
  const newConfigs = new Map<Target, Values>();
  const contents: JsonObject[] = [];
  for (const target of targets) {
    const isNew = !target.config && !awaitsApproval;
    const guessed = toValues(target.file, secretNames);
    const values = isNew && schema ? await fitToSchema(context.api, schema, target.file, guessed) : guessed;
    if (isNew) newConfigs.set(target, values);
    contents.push(values.content);
  }
  const needsBase = hasEnvironments && !baseConfig && newConfigs.size > 0;
  return {
    setup,
    schema,
    baseContent: needsBase ? findCommonValues(contents) : undefined,
    newConfigs,
    contents,
    secretNames,
  };
}

async function findExistingSchema(context: Context, { base, baseConfig }: Setup): Promise<ExistingSchema | undefined> {
  if (baseConfig) return { id: baseConfig.schemaId, name: baseConfig.schemaName ?? baseConfig.schemaId };
  if (!base) return undefined;
  const { name, existingId } = await findInferredSchema(context, base, configKey);
  return existingId === undefined ? undefined : { id: existingId, name };
}

export const isComplete = ({ setup, newConfigs }: Plan): boolean =>
  newConfigs.size === 0 && setup.targets.every(({ apiKey, writtenOptions }) => apiKey && writtenOptions);

/** The server would find the risks of the values only after the project and its secrets have been created. */
export function findPlanRisks({ setup, newConfigs }: Plan): readonly Finding[] {
  const valueRisks = [...newConfigs.values()].flatMap(({ content }) =>
    findValueRisks({ projectId: '', key: configKey, before: undefined, after: content }),
  );
  // A password stays readable only if --plain names it.
  const risks = valueRisks.filter(({ code }) => code !== 'plain-password');
  if (!setup.isUsedOtherwise) return risks;
  const message = `${setup.name} already exists and has other configs, so it may belong to another app.`;
  return [createRisk('project-in-use', message, 'For a new project, choose another name.'), ...risks];
}

export function describePlan(plan: Plan, url: string): readonly string[] {
  const { setup, baseContent, newConfigs } = plan;
  const { name, base, targets } = setup;
  const baseLines = baseContent
    ? [
        `  ${name}: config ${configKey} with the ${formatCount(Object.keys(baseContent).length, 'value')} that all share`,
      ]
    : [];
  return [
    base ? `Add to the project ${name} on ${url}:` : `Create the project ${name} on ${url}:`,
    ...baseLines,
    ...targets.flatMap((target) => describeTarget(target, newConfigs.get(target))),
    ...describeVariables(plan),
  ];
}

function describeTarget(target: Target, values: Values | undefined): readonly string[] {
  const { label, file, keyFile, agentFile } = target;
  const count = formatCount(Object.keys(file.variables).length, 'variable');
  const parts = [
    ...(values ? [`${count} from ${file.path} (${formatCount(values.secrets.size, 'secret')})`] : []),
    ...(target.apiKey ? [] : [keyFile]),
    ...(target.writtenOptions ? [] : [agentFile]),
  ];
  return parts.length === 0 ? [] : [`  ${label}: ${parts.join(', ')}`];
}

function describeVariables({ setup, newConfigs }: Plan): readonly string[] {
  const secrets = [...newConfigs.values()].flatMap((values) => [...values.secrets.keys()]);
  const plainFields = [...newConfigs.values()].flatMap(({ content }) =>
    Object.entries(content).filter(([, value]) => typeof value !== 'object'),
  );
  const isEmptySecret = (name: string, value: unknown): boolean =>
    value === '' && (hasSecretName(name) || secrets.includes(name));
  const readable = plainFields.filter(([name, value]) => !isEmptySecret(name, value)).map(([name]) => name);
  const empty = plainFields.filter(([name, value]) => isEmptySecret(name, value)).map(([name]) => name);
  const unsafe = setup.targets.flatMap(({ file, writtenOptions }) =>
    writtenOptions ? [] : findUnsafeNames(file.variables, []),
  );
  const expanded = [...newConfigs.keys()].flatMap(({ file }) => file.expanded.map(({ entry }) => entry.name));
  return [
    ...describeNames('Secrets (correct with --plain NAMES):', secrets),
    ...describeNames('Readable by all project members (correct with --secrets NAMES):', readable),
    ...describeNames('Empty in a file, and so not stored as secrets there:', empty),
    ...describeNames('Expanded once, so change them together with the variables that they refer to:', expanded),
    ...describeNames('Can load code, and the agent will let editors change them (allowEnv):', unsafe),
  ];
}

function describeNames(heading: string, names: readonly string[]): readonly string[] {
  if (names.length === 0) return [];
  const text = new Help().boxWrap([...new Set(names)].join(' '), lineWidth);
  return [heading, ...text.split('\n').map((line) => `  ${line}`)];
}

// Creates the secrets of `--secrets`. It never rotates a secret, so services see nothing until the config is
// written, and deleting the new secrets undoes a failed command completely.
import {
  findSecretReferences,
  formatConfigPath,
  formatCount,
  type JsonValue,
  pointerOf,
} from '@config-guardian/values';
import { ApiError } from '../../api/api-error';
import type { ConfigPath } from '../../api/config-path';
import type { Project } from '../../api/find-project';
import type { Context } from '../shared/command';
import { type Advice, type Finding, createRisk, withAdvice } from '../shared/risky-changes';
import { listSecrets, type Secret, secretsPath } from '../shared/secrets';
import { describePendingUses } from './describe-secret';
import { type SecretField, withReplacements } from './secret-fields';

/** Leaves room for a number in the 255 characters of a secret's name. */
const maxStemLength = 240;
const maxNameAttempts = 20;

export interface SecretFieldsWrite {
  readonly project: Project;
  readonly configPath: ConfigPath;
  readonly value: JsonValue;
  readonly fields: readonly SecretField[];
  readonly advice?: Advice;
  /** Called after a failure, unless a config or change request uses one of the new secrets. */
  readonly onReverted?: () => void;
}

/** Stores the fields as secrets, and calls `writeConfig` with a value that references them. */
export async function withSecretFields(
  context: Context,
  { project, configPath, value, fields, advice = {}, onReverted }: SecretFieldsWrite,
  writeConfig: (value: JsonValue) => Promise<void>,
): Promise<void> {
  const keptSecrets = fields.flatMap((field) => findKeptSecret(context, configPath, field));
  await context.risks.review(withAdvice(keptSecrets, advice));
  const takenNames = new Set((await listSecrets(context.api, project)).map(({ name }) => name));
  const created: Secret[] = [];
  const references = new Map<string, JsonValue>();
  try {
    for (const { path, text, currentReference } of fields) {
      if (currentReference !== undefined) {
        references.set(pointerOf(path), currentReference);
        continue;
      }
      const stem = [configPath.key, ...configPath.tokens, ...path].join('.').replace(/[^\w.-]+/g, '-');
      const secret = await createSecret(context, project, { stem: stem.slice(0, maxStemLength), text }, takenNames);
      created.push(secret);
      references.set(pointerOf(path), { $secret: secret.name });
      context.out.message(`Created secret ${secret.name}.`);
    }
    await writeConfig(withReplacements(value, references));
  } catch (error) {
    if (await deleteUnusedSecrets(context, project, created)) onReverted?.();
    throw error;
  }
}

/** Nobody can read a secret back, so it is unknown whether the file has a new value. */
export function findKeptSecret(
  { targetFlags }: Context,
  { key, tokens }: ConfigPath,
  field: SecretField,
): readonly Finding[] {
  const [site] = findSecretReferences(field.currentReference ?? null);
  if (!site) return [];
  const path = formatConfigPath(key, pointerOf([...tokens, ...field.path]));
  const advice = `To rotate it, run: cg secret set ${site.name}${targetFlags}`;
  return [createRisk('secret-kept', `${path} keeps its secret, so the value in the file is not stored.`, advice)];
}

/** Uses the first free name of `stem`, `stem-2` and so on, and adds it to `takenNames`. */
async function createSecret(
  { api }: Context,
  project: Project,
  { stem, text }: Readonly<Record<'stem' | 'text', string>>,
  takenNames: Set<string>,
): Promise<Secret> {
  for (let attempt = 1; ; attempt++) {
    let name = stem;
    for (let number = 2; takenNames.has(name); number++) name = `${stem}-${number}`;
    takenNames.add(name);
    try {
      return await api.change<Secret>('PUT', `${secretsPath(project)}/${name}`, { value: text, expectedVersion: 0 });
    } catch (error) {
      // If secrets are protected, the name of a deleted one needs approval. The list does not show such names.
      const isTaken = error instanceof ApiError && error.code === 'approval-required';
      if (!isTaken || attempt === maxNameAttempts) throw error;
    }
  }
}

/**
 * The config or its change request may exist although the command failed, for example after a halted rollout. Returns
 * false in that case.
 */
async function deleteUnusedSecrets(context: Context, project: Project, created: readonly Secret[]): Promise<boolean> {
  const { api, out, targetFlags } = context;
  let deletedCount = 0;
  let isAnyUsed = false;
  for (const [index, { name, version }] of created.entries()) {
    try {
      if ((await describePendingUses(context, project, name)).length > 0) {
        isAnyUsed = true;
        continue;
      }
      await api.change('DELETE', `${secretsPath(project)}/${name}`, undefined, { expectedVersion: version });
      deletedCount++;
    } catch (error) {
      if (error instanceof ApiError && error.code === 'secret-in-use') {
        isAnyUsed = true;
        continue;
      }
      const names = created.slice(index).map((secret) => secret.name);
      out.message(`Could not delete ${names.join(', ')}. For each, run: cg secret delete NAME${targetFlags}`);
      break;
    }
  }
  if (deletedCount > 0) out.message(`Deleted ${formatCount(deletedCount, 'new secret')} again.`);
  return !isAnyUsed;
}

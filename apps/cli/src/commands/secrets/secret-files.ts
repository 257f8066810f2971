// `--secrets` for a directory: moves the passwords of its files into secrets, and writes references in their place. The
// files must change, or the next `cg apply` would replace the secrets with plain text again.
import { statSync } from 'node:fs';
import { findPlainPasswords } from '@config-guardian/values';
import { renderConfigFile } from '../../files/file-formats';
import { replaceFile } from '../../files/replace-file';
import { type LocalConfig, formatSetCommand } from '../gitops/directory/local-configs';
import type { Context } from '../shared/command';
import type { StoredConfig } from '../shared/stored-config';
import { findPasswordFields } from './secret-fields';
import { findKeptSecret, withSecretFields } from './store-secret-fields';

/** Text, .env and .properties files hold only strings. */
export const canHoldReferences = ({ format }: Pick<LocalConfig, 'format'>): boolean =>
  format !== 'text' && format !== 'env' && format !== 'properties';

export interface PasswordFile {
  readonly file: LocalConfig;
  readonly current: StoredConfig | undefined;
}

/** Returns the files that contain plain passwords, each with its config on the server. */
export async function findPasswordFiles(
  { api, currentProject }: Context,
  files: Iterable<LocalConfig>,
): Promise<readonly PasswordFile[]> {
  const found = [...files].filter(({ key, value }) => findPlainPasswords(value, key).length > 0);
  if (found.length === 0) return [];
  const { id } = await currentProject();
  const configs = await api.list<StoredConfig>(`/v1/projects/${id}/configs`, { include: 'content' });
  const configsByKey = new Map(configs.map((config) => [config.key, config]));
  return found.map((file) => ({ file, current: configsByKey.get(file.key) })).filter(({ current }) => !current?.source);
}

export function describeManualMove({ file, current }: PasswordFile, targetFlags: string): string {
  const remedy =
    file.format === 'text'
      ? 'Store each with cg secret set NAME, write {{secret NAME}} in its place, and add template: true to its entry in .files.yaml.'
      : `Run ${formatSetCommand(file)} --secrets${current ? '' : ' --infer-schema'}${targetFlags}, remove the file, and run cg pull.`;
  return `--secrets cannot move the passwords of ${file.path}, whose format has no references. ${remedy}`;
}

const toWrite = ({ file: { key, value }, current }: PasswordFile) => ({
  configPath: { key, tokens: [] },
  value,
  fields: findPasswordFields(value, key, current?.content),
});

export async function reviewKeptSecrets(context: Context, files: readonly PasswordFile[]): Promise<void> {
  const kept = files
    .map(toWrite)
    .flatMap(({ configPath, fields }) => fields.flatMap((field) => findKeptSecret(context, configPath, field)));
  await context.risks.review(kept);
}

/** Moves the passwords, and then calls `next`. If that fails, the files and secrets that no config needs are reverted. */
export async function withSecretFiles(
  context: Context,
  files: readonly PasswordFile[],
  next: () => Promise<void>,
): Promise<void> {
  await reviewKeptSecrets(context, files);
  const project = await context.currentProject();
  // Each file stays revertible until the later ones are moved and `next` has succeeded.
  const moveFrom = async (position: number): Promise<void> => {
    const entry = files[position];
    if (!entry) return next();
    const { path, format, bytes } = entry.file;
    const mode = statSync(path).mode & 0o777;
    const onReverted = (): void => replaceFile(path, bytes, mode);
    await withSecretFields(context, { project, ...toWrite(entry), onReverted }, (withReferences) => {
      replaceFile(path, renderConfigFile(format, withReferences, bytes), mode);
      return moveFrom(position + 1);
    });
  };
  await moveFrom(0);
  context.out.message(files.map(({ file }) => `${file.path} now references secrets in place of its passwords.`));
}

// Copies decrypted values from the old server to the project's secrets. They exist only in this process's memory.
import { appendFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { formatCount, getOwnField } from '@config-guardian/values';
import type { SpringPropertySource } from '@config-guardian/protocols';
import type { Context } from '../../shared/command';
import { abortCommand } from '../../../terminal/command-error';
import { listSecrets, secretsPath } from '../../shared/secrets';
import { pendingName } from '../../gitops/checks/cipher-secrets';
import { readIfExists } from '../write-folder';
import { activationOfSource } from './activation';
import type { ConfigServer } from './config-server';
import { suffixAfter } from './repository';
import type { EncryptedValue } from './secret-names';

/** `--put-secrets` may follow in a later import, to which these values are no longer new. */
export function addPendingSecrets(directory: string, values: readonly EncryptedValue[]): void {
  if (values.length > 0) appendFileSync(join(directory, pendingName), formatNames(values));
}

const formatNames = (values: readonly EncryptedValue[]): string =>
  values.map(({ secretName }) => `${secretName}\n`).join('');

/** Creates the missing secrets, or none if one of them cannot be decrypted. Existing ones may have been rotated. */
export async function putSecrets(
  { api, out, currentProject, targetFlags }: Context,
  server: ConfigServer,
  encryptedValues: readonly EncryptedValue[],
  directory: string,
): Promise<void> {
  const project = await currentProject();
  const existingNames = new Set((await listSecrets(api, project)).map(({ name }) => name));
  const missing = encryptedValues.filter(({ secretName }) => !existingNames.has(secretName));
  const pendingPath = join(directory, pendingName);
  const pendingNames = new Set(readIfExists(pendingPath)?.toString().split(/\r?\n/));
  const collisions = encryptedValues.filter(
    ({ secretName }) => pendingNames.has(secretName) && existingNames.has(secretName),
  );
  // A secret that is created from now on, also by hand after an error, is meant for its {cipher} value.
  if (collisions.length === 0) rmSync(pendingPath, { force: true });
  else writeFileSync(pendingPath, formatNames(collisions));
  const plainTexts = new Map<string, string>();
  const errors: string[] = [];
  for (const encrypted of missing) {
    const { secretName, propertyName, property } = encrypted;
    const result = await decrypt(server, encrypted);
    if ('value' in result) plainTexts.set(secretName, result.value);
    else
      errors.push(`${property.file.path}:${property.line}: ${propertyName} (secret ${secretName}): ${result.problem}`);
  }
  if (errors.length > 0)
    abortCommand('differs', [
      ...errors,
      'No secret was created. Fix the old server, or create these with `cg secret set NAME`, and run the import again.',
    ]);
  for (const [name, value] of plainTexts) {
    await api.change('PUT', `${secretsPath(project)}/${name}`, { value, expectedVersion: 0 });
    out.message(`Created secret ${name} in ${project.name}.`);
  }
  if (collisions.length > 0)
    abortCommand('differs', [
      ...collisions.map(
        ({ key, propertyName, secretName }) =>
          `${key}: The secret ${secretName} already exists in ${project.name}, so it did not get the {cipher} value of ${propertyName}.`,
      ),
      `Before you apply the configs, rotate each secret whose value differs: cg secret set NAME${targetFlags}. ` +
        `Then delete ${pendingPath} to accept the existing secrets.`,
    ]);
  const keptCount = encryptedValues.length - missing.length;
  if (keptCount > 0) out.message(`Left ${formatCount(keptCount, 'existing secret')} in ${project.name} unchanged.`);
  if (encryptedValues.length === 0) out.message('The repository has no {cipher} values, so no secret was created.');
}

/** Reads the value as a service would, because `POST /decrypt` is often disabled or blocked. */
async function decrypt(
  server: ConfigServer,
  encrypted: EncryptedValue,
): Promise<{ readonly value: string } | { readonly problem: string }> {
  const { propertyName, property } = encrypted;
  const { stem, location } = property.file;
  const { application = stem } = location;
  const fileProfile = (suffixAfter(application, stem) ?? suffixAfter('application', stem))?.slice(1);
  const profiles = [fileProfile, property.activation.profiles[0]].filter((profile): profile is string => !!profile);
  const requested = profiles.length > 0 ? [...new Set(profiles)] : ['default'];
  const sources = await server.environment(application, requested);
  if (typeof sources === 'number') return { problem: `${server.url} returned HTTP ${sources} for ${application}.` };
  for (const { source } of sources.filter((candidate) => isSourceOf(encrypted, candidate))) {
    if (getOwnField(source, `invalid.${propertyName}`) !== undefined)
      return { problem: 'the old server cannot decrypt it. Check its encryption key.' };
    const value = getOwnField(source, propertyName);
    if (value === property.value) return { problem: 'the old server serves it encrypted.' };
    if (typeof value !== 'string') continue;
    // The property was found by its name, and may have another ciphertext in the server's commit.
    const expected = await server.decrypt(application, requested, (property.value as string).slice('{cipher}'.length));
    return expected === undefined || expected === value
      ? { value }
      : { problem: 'the old server serves another value. Check that it uses the same commit.' };
  }
  return { problem: 'the old server does not serve it. Check that it uses the same commit and search paths.' };
}

/** Another file or document may override the property with a value that belongs in another secret, or in none. */
function isSourceOf(
  { property: { file, activation } }: EncryptedValue,
  { name, source }: SpringPropertySource,
): boolean {
  return name.includes(posix.join('/', file.path)) && activationOfSource(source).signature === activation.signature;
}

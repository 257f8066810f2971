import { findSecretReferences, isSameJsonValue } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Context } from '../shared/command';
import { abortCommand, exitCodes } from '../../terminal/command-error';
import { listRevisions } from '../shared/revisions';
import type { StoredConfig } from '../shared/stored-config';
import type { Project } from '../../api/find-project';
import { describeSecretRemedy } from '../shared/warning-advice';

type SecretsContext = Pick<Context, 'api' | 'out' | 'targetFlags'>;
type Config = Pick<StoredConfig, 'key' | 'version' | 'content'>;

const describeRemedy = (name: string, targetFlags: string): string =>
  `A rollback does not restore the value of a secret. ${describeSecretRemedy(name, targetFlags)}`;

/** Names the secrets that a rollback leaves at their new value. The rollback is then partial, so `cg` exits with 1. */
export function reportChangedSecrets({ out, targetFlags }: SecretsContext, names: readonly string[]): void {
  for (const name of names)
    out.message(`The secret ${name} has changed since then. ${describeRemedy(name, targetFlags)}`);
  if (names.length > 0) process.exitCode = exitCodes.differs;
}

const referencesSecrets = ({ content }: Config): boolean => !findSecretReferences(content).next().done;

async function findChangedSince(
  api: Context['api'],
  { id }: Project,
  key: string,
  at: string,
): Promise<readonly string[]> {
  const body = { at, keys: [key] };
  return (await api.check<ApiSchemas['RestorationDto']>(`/v1/projects/${id}/restorations`, body)).changedSecrets ?? [];
}

/** Fails if a secret was rotated after the last edit. Rolling back would then discard an unrelated, older change. */
export async function requireNoLaterRotation(
  { api, targetFlags }: SecretsContext,
  project: Project,
  config: Config,
): Promise<void> {
  if (!referencesSecrets(config)) return;
  const { key, content } = config;
  let editedAt: string | undefined;
  for await (const revision of listRevisions(api, project, key, { pageSize: 20, content: true })) {
    if (!isSameJsonValue(revision.content ?? null, content)) break;
    editedAt = revision.createdAt;
  }
  const names = editedAt === undefined ? [] : await findChangedSince(api, project, key, editedAt);
  if (names[0] !== undefined)
    abortCommand('failed', [
      `Nothing was changed: the last change to ${key} was a new value of the secret ${names.join(', ')}. ${describeRemedy(names[0], targetFlags)}`,
      `To roll back an earlier edit, give its version: cg rollback ${key} VERSION${targetFlags}`,
    ]);
}

import { findSecretReferences, type SecretReferenceSite } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Api } from '../../api/api';
import { ApiError } from '../../api/api-error';
import type { StoredConfig } from './stored-config';
import type { Project } from '../../api/find-project';

/**
 * A secret's metadata, without its value. `usedBy` has the keys of the configs that reference it. `namedBy` has the
 * keys of configs that name it but predate the project's first secret, so services get their references unresolved.
 */
export type Secret = ApiSchemas['SecretDto'];

export const secretsPath = ({ id }: Pick<Project, 'id'>): string => `/v1/projects/${id}/secrets`;

/** Returns an empty list on nodes that do not support secrets yet. */
export async function listSecrets(api: Api, project: Pick<Project, 'id'>): Promise<readonly Secret[]> {
  try {
    return await api.list<Secret>(secretsPath(project));
  } catch (error) {
    if (error instanceof ApiError && error.status === 404) return [];
    throw error;
  }
}

export interface SecretReference extends SecretReferenceSite {
  readonly key: string;
}

/**
 * Lists the active secret references in the configs. Content that only looks like a reference is omitted. A copy of a
 * shared config uses the secrets of its owner, which the caller may not be able to list, so all its references count.
 */
export async function findActiveSecretReferences(
  api: Api,
  project: Pick<Project, 'id'>,
  configs: readonly Pick<StoredConfig, 'key' | 'content' | 'source'>[],
): Promise<readonly SecretReference[]> {
  const candidates = configs.flatMap(({ key, content }) =>
    [...findSecretReferences(content)].map((reference) => ({ key, ...reference })),
  );
  if (candidates.length === 0) return [];
  const keysBySecret = new Map((await listSecrets(api, project)).map(({ name, usedBy }) => [name, new Set(usedBy)]));
  const copiedKeys = new Set(configs.filter(({ source }) => source).map(({ key }) => key));
  return candidates.filter(({ key, name }) => copiedKeys.has(key) || keysBySecret.get(name)?.has(key) === true);
}

/** Formats a reference's path, such as `checkout#/password`. */
export const formatReferencePath = ({ key, pointer }: SecretReference): string =>
  pointer === '' ? key : `${key}#${pointer}`;

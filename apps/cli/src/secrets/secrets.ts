import { secretPlaces } from '@config-guardian/values';
import type { SecretPlace } from '@config-guardian/values';
import type { Api } from '../api/api';
import { Refusal } from '../api/refusal';
import type { StoredConfig } from '../configs/stored-config';
import type { Project } from '../projects/find-project';

/** A secret's metadata, without its value. */
export interface Secret {
  readonly name: string;
  readonly version: number;
  readonly updatedAt: string;
  readonly updatedByName: string | null;
  /** The keys of the configs that reference it. */
  readonly usedBy: readonly string[];
  /**
   * The keys of configs that name it but predate the project's first secret. Services get their references unresolved.
   */
  readonly namedBy: readonly string[];
}

export const pathOfSecrets = ({ id }: Pick<Project, 'id'>): string => `/v1/projects/${id}/secrets`;

/** Returns an empty list on nodes that do not support secrets yet. */
export async function secretsOf(api: Api, project: Pick<Project, 'id'>): Promise<readonly Secret[]> {
  try {
    return await api.list<Secret>(pathOfSecrets(project));
  } catch (error) {
    if (error instanceof Refusal && error.status === 404) return [];
    throw error;
  }
}

export interface UsedSecret extends SecretPlace {
  readonly key: string;
}

/** Lists the active secret references in the configs. Content that only looks like a reference is omitted. */
export async function usedSecrets(
  api: Api,
  project: Pick<Project, 'id'>,
  configs: readonly Pick<StoredConfig, 'key' | 'content'>[],
): Promise<readonly UsedSecret[]> {
  const named = configs.flatMap(({ key, content }) => [...secretPlaces(content)].map((place) => ({ key, ...place })));
  if (named.length === 0) return [];
  const users = new Map((await secretsOf(api, project)).map(({ name, usedBy }) => [name, new Set(usedBy)]));
  return named.filter(({ key, name }) => users.get(name)?.has(key) === true);
}

/** Formats a reference's path, such as `checkout#/password`. */
export const describePlaceOf = ({ key, pointer }: UsedSecret): string => (pointer === '' ? key : `${key}#${pointer}`);

import type { EntityManager } from 'typeorm';
import { defaultKeyName } from '../../access/projects/api-key-grant';
import { apiKeys, environments, namedApiKeys } from '../../access/projects/projects.table';
import type { StateView } from '../../storage/consensus/state/state';

export interface ValidApiKey {
  readonly projectId: string;
  readonly hash: string;
  readonly name: string;
  readonly hint: string;
  /** The patterns of the permitted configs, or null for all. */
  readonly configs: readonly string[] | null;
  /** Set for a replaced default key in its grace period. */
  readonly expiresAt: string | null;
  readonly origin: KeyOrigin;
}

/** Locates the audit record of a key's creation. Replacing a key overwrites its index, so only its time remains. */
type KeyOrigin = { readonly index: number } | { readonly at: string; readonly projectIds: readonly string[] };

/** For a deleted project, returns the keys that a restore would make valid again. */
export function validApiKeysOf(state: StateView, projectId: string): readonly ValidApiKey[] {
  // The creation of an environment is recorded in its base project.
  const projectIds = [projectId, state.withDeleted(environments).get(projectId)?.parentId ?? projectId];
  const defaultKeys = Array.from(state.withDeleted(apiKeys).list('byProject', [projectId]), (key) => {
    const { hash, hint, expiresAt, createdAt, modIndex } = key;
    const origin = expiresAt === null ? { index: modIndex } : { at: createdAt, projectIds };
    return { projectId, hash, name: defaultKeyName, hint, configs: null, expiresAt, origin };
  });
  const namedRows = [...state.withDeleted(namedApiKeys).list('byProject', [projectId])];
  const namedKeys = namedRows
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ hash, name, hint, configs, modIndex }) => ({
      projectId,
      hash,
      name,
      hint,
      configs: configs?.split(',') ?? null,
      expiresAt: null,
      origin: { index: modIndex },
    }));
  return [...defaultKeys, ...namedKeys];
}

interface Creation {
  readonly index: string;
  readonly at: Date;
  readonly projectId: string;
  readonly actorId: string | null;
}

const creationsSql = `SELECT index, at, project_id AS "projectId", actor_id AS "actorId" FROM audit_records
  WHERE index = ANY ($1) OR (at = ANY ($2) AND outcome = 'applied'
    AND command ~ '^(project[.]create|environment[.]create|api-key[.]regenerate)')`;

/** Returns the ID of the user who created each key, and therefore saw it. */
export async function findKeyCreators(
  transaction: EntityManager,
  keys: readonly ValidApiKey[],
): Promise<ReadonlyMap<ValidApiKey, string | null>> {
  const indexes = keys.flatMap(({ origin }) => ('index' in origin ? origin.index : []));
  const times = keys.flatMap(({ origin }) => ('at' in origin ? origin.at : []));
  const creations = await transaction.query<Creation[]>(creationsSql, [indexes, times]);
  const byIndex = new Map(creations.map((creation) => [Number(creation.index), creation]));
  const findCreation = (origin: KeyOrigin): Creation | undefined => {
    if ('index' in origin) return byIndex.get(origin.index);
    const atMs = Date.parse(origin.at);
    return creations.find(({ at, projectId }) => at.getTime() === atMs && origin.projectIds.includes(projectId));
  };
  return new Map(keys.map((key) => [key, findCreation(key.origin)?.actorId ?? null]));
}

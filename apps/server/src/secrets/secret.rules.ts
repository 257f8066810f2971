import { reject } from '../common/problems/rejected';
import type { StateView } from '../consensus/state/state';
import { environmentOf, environmentsOf } from '../projects/environment.rules';
import { mayRefer } from './secret-references';
import type { SecretEntity } from './secret.entity';
import { secrets } from './secrets.table';

/** The same form as that of a config's key. */
export const secretNamePattern = /^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$/;

/** The versions of the secrets that a content refers to, by name; as JSON in the row of its config. */
export type SecretVersions = Readonly<Record<string, number>>;

export interface MayUseSecrets {
  readonly secrets?: string | null;
}

export const versionsIn = ({ secrets: used }: MayUseSecrets): SecretVersions =>
  used ? (JSON.parse(used) as SecretVersions) : {};

/** Searches the text instead of parsing it, because a config can use a thousand secrets. Names need no escapes. */
export const usesSecret = (row: MayUseSecrets, name: string): boolean =>
  secretNamePattern.test(name) && (row.secrets?.includes(`"${name}":`) ?? false);

/** Undefined for a deleted one too. */
export function secretOf(state: StateView, projectId: string, name: string): SecretEntity | undefined {
  const row = state.of(secrets).get(projectId, name);
  return row?.sealed === null ? undefined : row;
}

/**
 * Whether `{"$secret": "name"}` is a reference in this project: since it, or an environment beside it, got a first secret.
 * Elsewhere it is content like any other, as it always was.
 */
export function knowsSecrets(state: StateView, projectId: string): boolean {
  const parentId = environmentOf(state, projectId)?.parentId ?? projectId;
  if (hasAny(state, parentId)) return true;
  for (const environment of environmentsOf(state, parentId)) if (hasAny(state, environment.projectId)) return true;
  return false;
}

function hasAny(state: StateView, projectId: string): boolean {
  for (const _passed of state.of(secrets).walk('byProject', [projectId])) return true;
  return false;
}

/**
 * For appliers: a content was checked with the secrets as they are. Otherwise two changes that are harmless each could break
 * its schema together. `secrets` is only left out where nothing refers to one.
 */
export function requireCurrentSecrets(
  state: StateView,
  projectId: string,
  { content, secrets: used }: { readonly content: string; readonly secrets?: string },
): void {
  if (used === undefined && mayRefer(content) && knowsSecrets(state, projectId)) reject('schema-changed');
  for (const [name, version] of Object.entries(versionsIn({ secrets: used ?? null })))
    if (secretOf(state, projectId, name)?.version !== version) reject('schema-changed');
}

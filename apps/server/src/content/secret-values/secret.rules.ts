import { reject } from '../../common/problems/rejected';
import type { StateView } from '../../storage/consensus/state/state';
import { environmentOf, environmentsOf } from '../../access/projects/environment.rules';
import { projects } from '../../access/projects/projects.table';
import type { KeptSecretEntity } from './kept-secret.entity';
import { mayReferenceSecrets } from './secret-references';
import type { SecretEntity } from './secret.entity';
import { keptSecrets, secrets, secretSources } from './secrets.table';

/** The same format as a config key. */
export const secretNamePattern = /^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$/;

/**
 * The version of each secret that a config references, by name. Stored as JSON in the config's row. It also contains
 * `templatesMarker` if the config has templates.
 */
export type SecretVersions = Readonly<Record<string, number>>;

export interface SecretVersionsField {
  readonly secrets?: string | null;
}

export interface SecretScope {
  readonly projectId: string;
  /** Set for a copy of a shared config. */
  readonly sourceProjectId?: string | null;
}

/** Returns the project whose secrets a config references. For a copy, that is the owner. */
export const secretsProjectOf = ({ projectId, sourceProjectId }: SecretScope): string => sourceProjectId ?? projectId;

/** No secret can have this name. */
export const templatesMarker = '$templates';

/** In the candidates of a rotation, this version refers to the pending value of their change request. */
export const pendingVersion = 0;

/** Returns whether each `{"$template": "..."}` in this version is a template. Otherwise it is plain data. */
export const hasTemplates = (row: SecretVersionsField | undefined): boolean =>
  row?.secrets?.includes(`"${templatesMarker}":`) ?? false;

/** For spreading into a row or response. The field is never false, so those of earlier releases stay the same. */
export const templatesField = (row: SecretVersionsField): { readonly hasTemplates?: true } =>
  hasTemplates(row) ? { hasTemplates: true } : {};

/** Returns the `secrets` column of a config. */
export const serializeSecretVersions = (
  names: readonly string[],
  versionOf: (name: string) => number | undefined,
  withTemplates: boolean,
): string =>
  JSON.stringify({
    ...(withTemplates && { [templatesMarker]: 1 }),
    ...Object.fromEntries(names.map((name) => [name, versionOf(name)])),
  });

export const secretNamesOf = (row: SecretVersionsField): readonly string[] =>
  Object.keys(secretVersionsOf(row)).filter((name) => name !== templatesMarker);

export const secretVersionsOf = ({ secrets: versionsJson }: SecretVersionsField): SecretVersions =>
  versionsJson ? (JSON.parse(versionsJson) as SecretVersions) : {};

/**
 * Returns whether the config references the secret. Searches the JSON text instead of parsing it, because a config can
 * use a thousand secrets. Valid names need no escaping.
 */
export const usesSecret = (row: SecretVersionsField, name: string): boolean =>
  secretNamePattern.test(name) && (row.secrets?.includes(`"${name}":`) ?? false);

/** Returns the `secrets` column of a config that uses the secret. Like `usesSecret`, it avoids parsing the column. */
export const withSecretVersion = (row: SecretVersionsField, name: string, version: number): string | null =>
  row.secrets?.replace(new RegExp(`"${name.replaceAll('.', '[.]')}":\\d+`), `"${name}":${version}`) ?? null;

/** Returns undefined if the secret does not exist or was deleted. */
export function secretOf(state: StateView, projectId: string, name: string): SecretEntity | undefined {
  const row = state.of(secrets).get(projectId, name);
  return row?.sealed === null ? undefined : row;
}

/** Returns the value that an undo would restore. Its expiry, or any later change of the secret, makes it obsolete. */
export function keptValueOf(
  state: StateView,
  { projectId, name }: Pick<SecretEntity, 'projectId' | 'name'>,
  nowMs: number,
): KeptSecretEntity | undefined {
  const kept = state.withDeleted(keptSecrets).get(projectId, name);
  if (!kept || Date.parse(kept.expiresAt) <= nowMs) return undefined;
  return state.withDeleted(secrets).get(projectId, name)?.version === kept.version + 1 ? kept : undefined;
}

/**
 * Returns whether `{"$secret": "name"}` is treated as a reference in this project. That starts with the first secret in
 * the base project, in any of its environments, or in a project that it links from. Until then it is plain content, for
 * backward compatibility.
 * `keepsPlainReferences` exempts the content from before then.
 */
export function secretsEnabled(state: StateView, projectId: string): boolean {
  const parentId = environmentOf(state, projectId)?.parentId ?? projectId;
  if (hasSecrets(state, parentId)) return true;
  for (const environment of environmentsOf(state, parentId)) if (hasSecrets(state, environment.projectId)) return true;
  return hasHadSharedSecrets(state, projectId);
}

/** Returns the projects from which this one has ever linked a config. */
export const everLinkedOwnersOf = (state: StateView, projectId: string): readonly string[] =>
  Array.from(state.of(secretSources).list('byProject', [projectId]), ({ sourceProjectId }) => sourceProjectId);

/**
 * Returns whether the project's services may have received another project's secret, in a copy or in a candidate. A
 * deleted owner counts, because its secrets are no longer known.
 */
export const hasHadSharedSecrets = (state: StateView, projectId: string): boolean =>
  everLinkedOwnersOf(state, projectId).some(
    (ownerId) => !state.of(projects).get(ownerId) || hasSecrets(state, ownerId),
  );

/** Deleted secrets count too. */
export function hasSecrets(state: StateView, projectId: string): boolean {
  for (const _entry of state.of(secrets).walk('byProject', [projectId])) return true;
  return false;
}

/**
 * Called from `apply`. Rejects if a referenced secret has changed since validation, because two changes that are each
 * valid could together violate the schema. `secrets` may be omitted only if the content has no references.
 */
export function requireCurrentSecrets(
  state: StateView,
  projectId: string,
  { content, secrets: versionsJson }: { readonly content: string; readonly secrets?: string },
): void {
  if (versionsJson === undefined && mayReferenceSecrets(content) && secretsEnabled(state, projectId))
    reject('schema-changed');
  for (const [name, version] of Object.entries(secretVersionsOf({ secrets: versionsJson ?? null })))
    if (name !== templatesMarker && secretOf(state, projectId, name)?.version !== version) reject('schema-changed');
}

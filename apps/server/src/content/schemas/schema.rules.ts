import { etagOf } from '../../common/http/etag';
import { listNames } from '../../common/problems/list-names';
import { reject } from '../../common/problems/rejected';
import { noteOf, type OptionalNote } from '../../storage/consensus/command-note';
import { nameWhileDeleted } from '../../storage/consensus/deletions/deletion.rules';
import type { WritableState } from '../../storage/consensus/state/transaction';
import type { StateView } from '../../storage/consensus/state/state';
import type { SchemaEntity } from './schema.entity';
import { schemaReferences, schemas, schemaVersions } from './schemas.table';

/** Identifies the schema version that a config or another schema was validated against. */
export interface SchemaVersionRef {
  readonly schemaId: string;
  readonly version: number;
}

/** A schema without its content, which command results must not include. */
export type SchemaSummary = Omit<SchemaEntity, 'content'> & { readonly references: readonly SchemaVersionRef[] };

export function requireSchema(state: StateView, schemaId: string): SchemaEntity {
  return state.of(schemas).get(schemaId) ?? reject('schema-not-found');
}

/**
 * Returns the placeholder name that a schema has while it is deleted, which frees its real name. The placeholder is
 * longer than any valid name. A leading space, as other tables use, is not enough, because schema names may start with
 * whitespace.
 */
export const nameOfDeletedSchema = (schemaId: string): string => ' '.repeat(200) + nameWhileDeleted(schemaId);

export function requireFreeName(state: StateView, name: string, exceptSchemaId?: string): void {
  const existing = state.of(schemas).find('name', name);
  if (existing && existing.id !== exceptSchemaId) reject('name-taken');
}

/** Schemas reference each other by `$id`, so it must be unique. */
export function requireFreeUri(state: StateView, schemaUri: string | null, exceptSchemaId?: string): void {
  const existing = schemaUri === null ? undefined : state.of(schemas).find('schemaUri', schemaUri);
  if (existing && existing.id !== exceptSchemaId)
    reject('schema-id-taken', `The $id ${schemaUri} belongs to the schema "${existing.name}" (${existing.id}).`);
}

/** Rejects a restore if the schema's name or `$id` has been reused, and explains how to resolve the conflict. */
export function requireRestorableNames(state: StateView, name: string, schemaUri: string | null): void {
  if (state.of(schemas).find('name', name))
    reject('name-taken', 'Another schema has this name: give "name" to bring it back under another one.');
  const existing = schemaUri === null ? undefined : state.of(schemas).find('schemaUri', schemaUri);
  if (existing)
    reject(
      'schema-id-taken',
      `Its $id ${schemaUri} belongs to the schema "${existing.name}" (${existing.id}) now: change or delete that one first.`,
    );
}

/** Returns the schemas that this one references directly, in ID order. */
export function directReferencesOf(state: StateView, schemaId: string): readonly SchemaEntity[] {
  return [...state.of(schemaReferences).list('bySchema', [schemaId])].map(({ referredId }) =>
    requireSchema(state, referredId),
  );
}

/** Returns the schemas that reference this one directly, in ID order. */
export function directDependentsOf(state: StateView, schemaId: string): readonly SchemaEntity[] {
  return [...state.of(schemaReferences).list('byReferred', [schemaId])].map((reference) =>
    requireSchema(state, reference.schemaId),
  );
}

/**
 * Returns all schemas that this one references, transitively. In a cycle this includes the schema itself, because the
 * others must be able to resolve it.
 */
export function referencesOf(state: StateView, schemaId: string): readonly SchemaEntity[] {
  return findReachable(schemaId, (id) => directReferencesOf(state, id));
}

/** Returns all schemas that reference this one, transitively. A change can affect their configs too. */
export function dependentsOf(state: StateView, schemaId: string): readonly SchemaEntity[] {
  return findReachable(schemaId, (id) => directDependentsOf(state, id));
}

function findReachable(start: string, next: (schemaId: string) => readonly SchemaEntity[]): readonly SchemaEntity[] {
  const visited = new Map(next(start).map((schema) => [schema.id, schema]));
  // Breadth-first search: Map iteration also visits the entries added during the loop.
  for (const schemaId of visited.keys()) {
    for (const other of next(schemaId)) if (!visited.has(other.id)) visited.set(other.id, other);
  }
  return [...visited.values()];
}

/**
 * Returns the schema's closure: the schema itself, followed by all schemas that it references. Validating a config
 * needs all of them.
 */
export function closureOf(state: StateView, schemaId: string): readonly SchemaEntity[] {
  const others = referencesOf(state, schemaId).filter(({ id }) => id !== schemaId);
  return [requireSchema(state, schemaId), ...others];
}

export const versionOf = ({ id, version }: SchemaEntity): SchemaVersionRef => ({ schemaId: id, version });

/** Rejects if a schema has changed since validation. The service then validates again and retries. */
export function requireUnchanged(state: StateView, versions: readonly SchemaVersionRef[]): void {
  for (const { schemaId, version } of versions) {
    if (state.of(schemas).get(schemaId)?.version !== version) reject('schema-changed');
  }
}

/** Replaces the outgoing references of a stored schema. */
export function writeReferences(
  state: WritableState,
  schemaId: string,
  referredIds: readonly string[],
  modIndex: number,
): void {
  const references = state.of(schemaReferences);
  const idsToAdd = new Set(referredIds);
  for (const { referredId } of references.list('bySchema', [schemaId])) {
    if (!idsToAdd.delete(referredId)) references.delete(schemaId, referredId);
  }
  for (const referredId of idsToAdd) references.put({ schemaId, referredId, modIndex });
}

export function appendVersion(state: WritableState, schema: SchemaEntity, noteFields: OptionalNote): void {
  const { id: schemaId, version, content, modIndex, updatedAt: createdAt, updatedBy: createdBy } = schema;
  state.append(schemaVersions, { schemaId, version, content, modIndex, createdAt, createdBy, ...noteOf(noteFields) });
}

export function summaryOf(state: StateView, { content: _content, ...schema }: SchemaEntity): SchemaSummary {
  return { ...schema, references: directReferencesOf(state, schema.id).map(versionOf) };
}

/**
 * The response includes the versions of referenced schemas, which change independently, so the ETag must cover them.
 * Versions only increase, so their sum changes whenever any version does. The ETag also covers the owner, which is
 * hidden while its project is deleted.
 */
export function schemaEtag({
  modIndex,
  references,
  projectId,
}: Pick<SchemaSummary, 'modIndex' | 'references' | 'projectId'>): string {
  const versions = references.reduce((sum, { version }) => sum + version, 0);
  const suffix = `${versions === 0 ? '' : versions}${projectId ? 'p' : ''}`;
  return etagOf(modIndex, suffix === '' ? null : suffix);
}

/** While other schemas reference this one, it cannot be deleted and its `$id` cannot change. */
export function requireUnreferenced(state: StateView, schemaId: string): void {
  const dependents = directDependentsOf(state, schemaId);
  if (dependents.length > 0) {
    reject(
      'schema-in-use',
      `Other schemas refer to it: ${listNames(dependents.map(({ id, name }) => `"${name}" (${id})`))}.`,
    );
  }
}

import { getOwnField, isJsonObject, type JsonValue } from '@config-guardian/values';
import type { StateView } from '../../storage/consensus/state/state';
import type { SchemaEntity } from './schema.entity';
import { referencesOf, requireSchema, type SchemaVersionRef } from './schema.rules';
import { schemas } from './schemas.table';
import { defaultDialect, dialectByUri } from './validation/dialect';
import { anonymousUri, resolveUri } from './validation/schema-uri';
import type { SchemaBundle, SchemaSource, StoredSchemas } from './validation/validation.types';

/**
 * Converts a stored schema to the validator's input. A schema without an `$id` has an empty `uri` and cannot be
 * referenced.
 */
export const sourceOf = ({ id, version, schemaUri, content }: SchemaEntity): SchemaSource => ({
  key: `${id}@${version}`,
  uri: schemaUri ?? '',
  text: content,
});

/** Bundles a stored schema with all schemas that it references, read from the same state. */
export function bundleOf(state: StateView, schemaId: string): SchemaBundle {
  return {
    root: sourceOf(requireSchema(state, schemaId)),
    references: referencesOf(state, schemaId).map(sourceOf),
  };
}

/** A schema that is about to be stored, in a form that other schemas can reference. */
export interface SchemaCandidate extends SchemaSource {
  readonly schemaId: string;
}

/** Keyed by URI. */
export type SchemaCandidates = ReadonlyMap<string, SchemaCandidate>;

/** Returns the absolute `$id` that a schema declares, without validating the schema. Null if there is none. */
export function declaredUri(schema: JsonValue): string | null {
  if (!isJsonObject(schema)) return null;
  const { $schema: metaSchemaUri } = schema;
  const dialect = typeof metaSchemaUri === 'string' ? dialectByUri(metaSchemaUri) : defaultDialect;
  const id = dialect && getOwnField(schema, dialect.idKeyword);
  return typeof id === 'string' && URL.canParse(id) ? resolveUri(id, anonymousUri).uri : null;
}

export const candidatesOf = (candidates: readonly SchemaCandidate[]): SchemaCandidates =>
  new Map(candidates.map((candidate) => [candidate.uri, candidate]));

/**
 * Looks up stored schemas by `$id` while the validator inspects a schema asynchronously. Lookups are cached, so the
 * inspection sees stable versions, and those versions can be listed afterwards.
 */
export class SchemaCatalogue implements StoredSchemas {
  readonly #cache = new Map<string, SchemaSource | undefined>();
  readonly #rows = new Map<string, SchemaEntity>();

  constructor(
    private readonly state: StateView,
    /** Schemas that are about to be stored. A candidate takes precedence over a stored schema with the same `$id`. */
    private readonly candidates: SchemaCandidates = new Map(),
  ) {}

  get(schemaUri: string): SchemaSource | undefined {
    if (!this.#cache.has(schemaUri)) this.#cache.set(schemaUri, this.#lookUp(schemaUri));
    return this.#cache.get(schemaUri);
  }

  /** Returns the IDs of the schemas with these URIs. */
  idsOf(schemaUris: readonly string[]): readonly string[] {
    return schemaUris.map(
      (schemaUri) => this.candidates.get(schemaUri)?.schemaId ?? this.#rowOf(this.get(schemaUri)?.key, schemaUri).id,
    );
  }

  /** Returns the stored versions of these sources, skipping candidates, which have none yet. */
  versionsOf(sources: readonly SchemaSource[]): readonly SchemaVersionRef[] {
    return sources
      .filter(({ uri }) => !this.candidates.has(uri))
      .map(({ key }) => {
        const { id, version } = this.#rowOf(key, key);
        return { schemaId: id, version };
      });
  }

  #lookUp(schemaUri: string): SchemaSource | undefined {
    const candidate = this.candidates.get(schemaUri);
    if (candidate) return candidate;
    const row = this.state.of(schemas).find('schemaUri', schemaUri);
    if (!row) return undefined;
    const source = sourceOf(row);
    this.#rows.set(source.key, row);
    return source;
  }

  #rowOf(key: string | undefined, label: string): SchemaEntity {
    const row = key === undefined ? undefined : this.#rows.get(key);
    if (!row) throw new Error(`the inspection returned a schema that was never looked up: ${label}`);
    return row;
  }
}

/** The supported JSON Schema drafts, as named in the API. */
export const drafts = ['draft-04', 'draft-06', 'draft-07', '2019-09', '2020-12'] as const;
export type Draft = (typeof drafts)[number];

/** One version of a stored schema. */
export interface SchemaSource {
  /** `schemaId@version`. A key always identifies the same text, so it is used to cache compiled schemas. */
  readonly key: string;
  /** The absolute `$id` of its root, from `inspect`. */
  readonly uri: string;
  /** The schema as canonical JSON. */
  readonly text: string;
}

/** A schema with everything that it references, transitively. See `SchemaInspection.closure`. */
export interface SchemaBundle {
  /** Without a key (for a schema that is not stored yet), the compiled schema is not cached. */
  readonly root: { readonly key: string | null; readonly text: string };
  readonly references: readonly SchemaSource[];
}

/** Looks up stored schemas by their absolute root `$id`, without fragment. A `Map` satisfies this interface. */
export interface StoredSchemas {
  get(schemaUri: string): SchemaSource | undefined;
}

export interface SchemaInspection {
  readonly draft: Draft;
  /** The absolute `$id` of the root, without fragment, or null if there is none. */
  readonly schemaUri: string | null;
  /** The sorted `$id`s of the stored schemas that this schema references directly. */
  readonly references: readonly string[];
  /** All schemas that it references, directly or indirectly, without duplicates. */
  readonly closure: readonly SchemaSource[];
  /** Keywords that have no effect, although the author may expect one. */
  readonly warnings: readonly ValidationError[];
}

export interface ValidationError {
  /** A JSON Pointer into the content, or into the schema for a schema error. `''` is the root. */
  readonly pointer: string;
  readonly keyword: string;
  readonly message: string;
  /** The name of the missing field. */
  readonly missing?: string;
  /** The expected types, for a type error. */
  readonly types?: readonly string[];
  /** The expected pattern, for a pattern error. Omitted if it is long. */
  readonly pattern?: string;
}

export interface ValidationResult {
  readonly valid: boolean;
  /** At most `maxErrors`. Empty if the content is valid. */
  readonly errors: readonly ValidationError[];
}

import type { JsonObject, JsonValue } from '@config-guardian/values';
import type { Dialect, KeywordShape } from './dialect';

/** A schema document: either the schema being inspected or a stored schema. */
export interface SchemaDocument {
  /** `schemaId@version` for a stored schema, the URI for a meta-schema, or null for the root. */
  readonly name: string | null;
  readonly value: JsonValue;
  /** All schemas found so far, keyed by JSON Pointer within the document. */
  readonly nodes: Map<string, SchemaNode>;
  /** The document's resources, keyed by absolute URI without fragment. */
  readonly resources: Map<string, SchemaResource>;
}

/** A schema with its own base URI: the root of a document, or a subschema with an `$id`. */
export interface SchemaResource {
  readonly document: SchemaDocument;
  readonly uri: string;
  readonly dialect: Dialect;
  root: SchemaNode;
  readonly anchors: Map<string, SchemaNode>;
  readonly dynamicAnchors: Set<string>;
  isRecursiveAnchor: boolean;
  /** Reference targets at locations where no keyword expects a schema. They are moved into the definitions. */
  readonly hoisted: Map<string, SchemaNode>;
}

export interface SchemaNode {
  readonly resource: SchemaResource;
  /** The pointer in the document, for messages. */
  readonly pointer: string;
  /** The path in the linked resource, for references. */
  readonly path: readonly string[];
  readonly value: JsonObject | boolean;
  readonly keywords: KeywordEntry[];
  readonly references: SchemaReference[];
  readonly dynamicAnchor: string | undefined;
}

export interface KeywordEntry {
  readonly keyword: string;
  readonly shape: KeywordShape;
  readonly value: JsonValue;
  /** The subschemas, in the order of the array items or field names. */
  readonly children: readonly { readonly name: string | undefined; readonly node: SchemaNode }[];
}

export interface SchemaReference {
  readonly from: SchemaNode;
  readonly keyword: '$ref' | '$dynamicRef' | '$recursiveRef';
  readonly value: string;
  target: SchemaNode | undefined;
  /** Whether there are several candidate targets, so that the dynamic scope decides. */
  isDynamic: boolean;
}

/** Keywords whose subschemas apply to the same value as the parent schema. */
export const inPlaceKeywords: ReadonlySet<string> = new Set([
  'allOf',
  'anyOf',
  'oneOf',
  'not',
  'if',
  'then',
  'else',
  'dependentSchemas',
  'dependencies',
]);

/** Keywords that only hold reusable definitions. */
export const definitionKeywords: ReadonlySet<string> = new Set(['definitions', '$defs']);

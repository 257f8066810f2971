import { appendToken, getOwnField, isJsonArray, isJsonObject, type JsonValue, tokensOf } from '@config-guardian/values';
import { parseForEngine } from './exact-numbers';
import { metaSchemaText } from './meta-schemas';
import type { SchemaDocument, SchemaNode, SchemaReference, SchemaResource } from './schema-graph';
import { SchemaReader } from './schema-reader';
import { anonymousUri, describeBase, resolveUri } from './schema-uri';
import type { SchemaSource, StoredSchemas, ValidationError } from './validation.types';

/**
 * Resolves the references of a schema, and of the stored schemas that it reaches, under the rules of each draft. Remote
 * schemas are never fetched.
 */
export class SchemaLinker {
  /** All stored schemas that the root references, transitively, keyed by URI. */
  readonly closure = new Map<string, SchemaSource>();
  /** The URIs of the stored schemas that the root references directly. */
  readonly directReferences = new Set<string>();
  /** Referenced URIs that match no stored schema. */
  readonly missingUris = new Set<string>();
  private readonly documentsByUri = new Map<string, SchemaDocument | undefined>();
  private readonly reader: SchemaReader;

  constructor(
    private readonly stored: StoredSchemas,
    isTrusted = false,
  ) {
    this.reader = new SchemaReader(isTrusted);
  }

  get errors(): readonly ValidationError[] {
    return this.reader.errors;
  }

  get documents(): readonly SchemaDocument[] {
    return this.reader.documents;
  }

  get resources(): readonly SchemaResource[] {
    return this.reader.resources;
  }

  link(value: JsonValue): SchemaDocument {
    const document = this.reader.readDocument(value, null, anonymousUri);
    // References back to the inspected schema resolve to the new content, not to its stored version.
    const rootUri = document.nodes.get('')?.resource.uri;
    for (const uri of document.resources.keys()) if (uri === rootUri) this.documentsByUri.set(uri, document);
    // Resolving a reference can read another document, which adds its own references to the list.
    for (let next = this.reader.references.pop(); next; next = this.reader.references.pop()) this.resolve(next);
    this.markDynamic();
    return document;
  }

  private resolve(reference: SchemaReference): void {
    const { from, keyword, value } = reference;
    const fail = (message: string): void => {
      this.reader.report(
        from.resource.document,
        appendToken(from.pointer, keyword),
        keyword,
        `${JSON.stringify(value)} ${message}`,
      );
    };
    let uri: string;
    let fragment: string;
    try {
      ({ uri, fragment } = resolveUri(value, from.resource.uri));
    } catch {
      return fail(`cannot be resolved against ${describeBase(from.resource.uri)}`);
    }
    const resource =
      from.resource.document.resources.get(uri) ?? this.load(uri, from.resource.document)?.resources.get(uri);
    if (!resource)
      return fail(
        'matches neither a part of this schema nor the $id of a stored schema; remote schemas are not fetched',
      );
    if (fragment === '') reference.target = resource.root;
    else if (fragment.startsWith('/')) reference.target = this.follow(resource, tokensOf(fragment) ?? []);
    else reference.target = resource.anchors.get(fragment);
    if (!reference.target)
      fail(fragment.startsWith('/') ? 'does not point to a schema' : 'refers to an unknown anchor');
  }

  private load(uri: string, from: SchemaDocument): SchemaDocument | undefined {
    const source = this.stored.get(uri);
    const isFromRoot = from.name === null;
    if (source !== undefined && isFromRoot) this.directReferences.add(uri);
    if (this.documentsByUri.has(uri)) return this.documentsByUri.get(uri);
    if (source !== undefined) this.closure.set(uri, source);
    const text = source?.text ?? metaSchemaText(uri);
    if (text === undefined) this.missingUris.add(uri);
    const document =
      text === undefined ? undefined : this.reader.readDocument(parseForEngine(text), source?.key ?? uri, uri);
    this.documentsByUri.set(uri, document);
    return document;
  }

  /** Follows a JSON Pointer through the original document, across embedded resources. */
  private follow(resource: SchemaResource, tokens: readonly string[]): SchemaNode | undefined {
    const { document } = resource;
    let nearest = resource.root;
    let pointer = resource.root.pointer;
    let value: JsonValue | undefined = resource.root.value;
    for (const token of tokens) {
      if (isJsonObject(value)) value = getOwnField(value, token);
      else if (isJsonArray(value)) value = /^(?:0|[1-9]\d*)$/.test(token) ? value[Number(token)] : undefined;
      else return undefined;
      pointer = appendToken(pointer, token);
      nearest = document.nodes.get(pointer) ?? nearest;
    }
    const existingNode = document.nodes.get(pointer);
    if (existingNode || value === undefined) return existingNode;
    return this.reader.readHoisted(value, pointer, nearest.resource);
  }

  /**
   * Marks the references that depend on the dynamic scope. A `$dynamicRef` or `$recursiveRef` acts like `$ref` if it
   * has only one possible target, or if its target has no dynamic anchor.
   */
  private markDynamic(): void {
    const countAnchors = (name: string): number =>
      this.resources.filter(({ dynamicAnchors }) => dynamicAnchors.has(name)).length;
    const recursiveAnchorCount = this.resources.filter(({ isRecursiveAnchor }) => isRecursiveAnchor).length;
    for (const { nodes } of this.documents) {
      for (const { references } of nodes.values()) {
        for (const reference of references) {
          const { keyword, target, value } = reference;
          if (keyword === '$recursiveRef')
            reference.isDynamic = recursiveAnchorCount > 1 && target?.resource.isRecursiveAnchor === true;
          const name = keyword === '$dynamicRef' ? target?.dynamicAnchor : undefined;
          if (name !== undefined && value.endsWith(`#${name}`)) reference.isDynamic = countAnchors(name) > 1;
        }
      }
    }
  }
}

/** Returns the absolute `$id` of the document's root, or null. */
export function schemaUriOf(document: SchemaDocument): string | null {
  const uri = document.nodes.get('')?.resource.uri;
  return uri === undefined || uri.startsWith(anonymousUri) ? null : uri;
}

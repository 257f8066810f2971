import {
  appendToken,
  isJsonArray,
  isJsonObject,
  getOwnField,
  pointerOf,
  type JsonObject,
  type JsonValue,
} from '@config-guardian/values';
import { type Dialect, acceptedSchemaUris, defaultDialect, dialectByUri } from './dialect';
import { compilePattern } from './keyword-semantics';
import { metaSchemaErrors } from './meta-schemas';
import type { KeywordEntry, SchemaDocument, SchemaNode, SchemaReference, SchemaResource } from './schema-graph';
import { resolveUri } from './schema-uri';
import type { ValidationError } from './validation.types';

/** Escapes from other regex dialects, and their ECMA-262 equivalents. */
const escapeEquivalents: Readonly<Record<string, string>> = {
  A: '^',
  Z: '$',
  z: '$',
  h: '[ \\t]',
  R: '(?:\\r\\n|\\n)',
  a: '\\x07',
  e: '\\x1b',
  G: 'no equivalent anchor',
  Q: 'only per-character escapes',
  E: 'only per-character escapes',
  p: '\\p{...}, but not in a pattern with other nonstandard escapes such as \\_ or \\"',
  P: '\\P{...}, but not in a pattern with other nonstandard escapes such as \\_ or \\"',
};

/**
 * Explains why a valid pattern would not do what its author intended, or returns undefined. Outside Unicode mode, `\A`
 * matches the letter A, so a pattern copied from Python or Ruby would reject valid input.
 */
function describeUnsupportedEscape(pattern: string): string | undefined {
  try {
    new RegExp(pattern, 'u');
    return undefined;
  } catch {
    for (const [escape, letter = ''] of pattern.matchAll(/\\(?:([A-Za-z])|.)/gs)) {
      if (letter === '' || /[bBdDwWsSnrtvfcxuk]/.test(letter)) continue;
      const equivalent = escapeEquivalents[letter];
      return `${escape} would match the letter ${letter}${equivalent === undefined ? '' : `; JSON Schema has ${equivalent}`}`;
    }
    return undefined;
  }
}

interface ReadContext {
  readonly document: SchemaDocument;
  /** The enclosing resource, or undefined at the top of a document. */
  readonly resource: SchemaResource | undefined;
  readonly dialect: Dialect;
  /** The location in the document, for messages. */
  readonly pointer: string;
  /** The location in the enclosing resource, for references. */
  readonly path: readonly string[];
  readonly baseUri: string;
}

/**
 * Finds every schema, base URI, anchor and reference in a document, under the rules of its draft. It descends only into
 * keywords that hold schemas: an `$id` or `$ref` inside `enum`, `const` or an unknown keyword is data.
 *
 * A "resource" is a schema with its own base URI, and a "node" is any schema or subschema (see `schema-graph.ts`). The
 * "root document", whose `name` is null, is the schema being inspected. The other documents are the stored schemas and
 * meta-schemas that it references. Mistakes are collected in `errors`, not thrown.
 */
export class SchemaReader {
  readonly errors: ValidationError[] = [];
  readonly documents: SchemaDocument[] = [];
  readonly resources: SchemaResource[] = [];
  /** References that have not been resolved yet. */
  readonly references: SchemaReference[] = [];

  constructor(
    /** Skips meta-schema validation, for schemas that have already been inspected. */
    private readonly isTrusted: boolean,
  ) {}

  readDocument(value: JsonValue, name: string | null, baseUri: string): SchemaDocument {
    const document: SchemaDocument = { name, value, nodes: new Map(), resources: new Map() };
    this.documents.push(document);
    const dialect = this.dialectAt(value, document, '', defaultDialect);
    if (!dialect) return document;
    // The root resource is registered under both the requested URI and its own.
    const root = this.walk(value, { document, resource: undefined, dialect, pointer: '', path: [], baseUri });
    if (root) document.resources.set(baseUri, root.resource);
    return document;
  }

  /** Reads a reference target at a location where no keyword expects a schema. */
  readHoisted(value: JsonValue, pointer: string, resource: SchemaResource): SchemaNode | undefined {
    const { document, dialect } = resource;
    if (typeof value !== 'boolean' && !isJsonObject(value)) return undefined;
    const errors = this.needsChecking(document) ? metaSchemaErrors(dialect, value) : [];
    this.errors.push(...errors.map((error) => ({ ...error, pointer: pointer + error.pointer })));
    if (errors.length > 0) return undefined;
    const definitions = isJsonObject(resource.root.value)
      ? getOwnField(resource.root.value, dialect.definitionsKeyword)
      : undefined;
    let name = `hoisted ${resource.hoisted.size}`;
    while (isJsonObject(definitions) && Object.hasOwn(definitions, name)) name += "'";
    const path = [dialect.definitionsKeyword, name];
    const node = this.walk(value, { document, resource, dialect, pointer, path, baseUri: resource.uri });
    if (node && node.resource === resource) resource.hoisted.set(name, node);
    return node;
  }

  report(document: SchemaDocument, pointer: string, keyword: string, message: string): void {
    const locationSuffix =
      document.name === null ? '' : ` (in the stored schema ${document.name} at ${pointer || 'its root'})`;
    this.errors.push({ pointer: document.name === null ? pointer : '', keyword, message: message + locationSuffix });
  }

  /** Only the root document is checked, because the referenced ones were checked when they were stored. */
  private needsChecking(document: SchemaDocument): boolean {
    return document.name === null && !this.isTrusted;
  }

  /** Returns the dialect that `$schema` selects. Returns undefined if it is unknown, or if the value violates it. */
  private dialectAt(
    value: JsonValue,
    document: SchemaDocument,
    pointer: string,
    fallback: Dialect,
  ): Dialect | undefined {
    const metaSchemaUri = isJsonObject(value) ? getOwnField(value, '$schema') : undefined;
    const declaredDialect = typeof metaSchemaUri === 'string' ? dialectByUri(metaSchemaUri) : undefined;
    const dialect = metaSchemaUri === undefined ? fallback : declaredDialect;
    if (!dialect) {
      this.report(
        document,
        `${pointer}/$schema`,
        '$schema',
        `is not supported; use one of ${acceptedSchemaUris.join(', ')}`,
      );
      return undefined;
    }
    if (this.needsChecking(document) && (metaSchemaUri !== undefined || pointer === '')) {
      const errors = metaSchemaErrors(dialect, value);
      this.errors.push(...errors.map((error) => ({ ...error, pointer: pointer + error.pointer })));
      if (errors.length > 0) return undefined;
    }
    return dialect;
  }

  private walk(value: JsonValue, context: ReadContext): SchemaNode | undefined {
    if (typeof value === 'boolean')
      return this.addNode(value, this.resourceOf(context, context.baseUri, context.dialect), context);
    if (!isJsonObject(value)) {
      this.report(context.document, context.pointer, '$ref', 'must be a schema (an object or a boolean)');
      return undefined;
    }
    const isRoot = context.resource === undefined;
    const reference = getOwnField(value, '$ref');
    const ignoresSiblings = context.dialect.ignoresRefSiblings && typeof reference === 'string';
    const id = ignoresSiblings && !isRoot ? undefined : getOwnField(value, context.dialect.idKeyword);
    const { uri, anchor } = this.identify(typeof id === 'string' ? id : '', context);
    let dialect = context.dialect;
    if (!isRoot && uri !== context.resource?.uri) {
      const embeddedDialect = this.dialectAt(value, context.document, context.pointer, dialect);
      if (!embeddedDialect) return undefined;
      dialect = embeddedDialect;
    }
    const resource = this.resourceOf(context, uri, dialect);
    const nodeContext =
      resource === context.resource ? context : { ...context, dialect, path: [], baseUri: uri, resource };
    const node = this.addNode(value, resource, nodeContext);
    if (anchor) this.addAnchor(resource, anchor, node);
    this.readAnchors(value, node);
    this.readReferences(value, node);
    for (const [keyword, shape] of dialect.keywords) {
      if (!Object.hasOwn(value, keyword) || (ignoresSiblings && keyword !== 'definitions')) continue;
      node.keywords.push(
        this.readKeyword(keyword, shape, getOwnField(value, keyword) ?? null, node, { ...nodeContext, resource }),
      );
    }
    return node;
  }

  /** Returns the base URI that an `$id` sets, and the anchor that its fragment defines (up to draft-07). */
  private identify(id: string, context: ReadContext): { uri: string; anchor: string } {
    if (id === '') return { uri: context.baseUri, anchor: '' };
    try {
      const { uri, fragment } = resolveUri(id, context.baseUri);
      return { uri: id.startsWith('#') ? context.baseUri : uri, anchor: fragment };
    } catch {
      const pointer = appendToken(context.pointer, context.dialect.idKeyword);
      this.report(
        context.document,
        pointer,
        context.dialect.idKeyword,
        `${JSON.stringify(id)} is not a valid URI reference`,
      );
      return { uri: context.baseUri, anchor: '' };
    }
  }

  /** Returns the enclosing resource if it has this URI, and otherwise registers a new one. */
  private resourceOf(context: ReadContext, uri: string, dialect: Dialect): SchemaResource {
    if (context.resource?.uri === uri) return context.resource;
    const resource: SchemaResource = {
      document: context.document,
      uri,
      dialect,
      root: undefined as unknown as SchemaNode, // `addNode` sets this to the resource's first node.
      anchors: new Map(),
      dynamicAnchors: new Set(),
      isRecursiveAnchor: false,
      hoisted: new Map(),
    };
    if (context.document.resources.has(uri)) {
      this.report(
        context.document,
        appendToken(context.pointer, dialect.idKeyword),
        dialect.idKeyword,
        `${uri} is used twice`,
      );
    }
    context.document.resources.set(uri, resource);
    this.resources.push(resource);
    return resource;
  }

  private addNode(value: JsonObject | boolean, resource: SchemaResource, context: ReadContext): SchemaNode {
    const dynamicAnchor = isJsonObject(value) ? getOwnField(value, '$dynamicAnchor') : undefined;
    const node: SchemaNode = {
      resource,
      pointer: context.pointer,
      path: context.path,
      value,
      keywords: [],
      references: [],
      dynamicAnchor:
        resource.dialect.draft === '2020-12' && typeof dynamicAnchor === 'string' ? dynamicAnchor : undefined,
    };
    resource.root ??= node;
    context.document.nodes.set(context.pointer, node);
    return node;
  }

  private readAnchors(value: JsonObject, node: SchemaNode): void {
    const { resource } = node;
    if (resource.dialect.ignoresRefSiblings) return;
    const anchor = getOwnField(value, '$anchor');
    if (typeof anchor === 'string') this.addAnchor(resource, anchor, node);
    if (node.dynamicAnchor !== undefined) {
      this.addAnchor(resource, node.dynamicAnchor, node);
      resource.dynamicAnchors.add(node.dynamicAnchor);
    }
    if (resource.dialect.draft === '2019-09' && resource.root === node) {
      resource.isRecursiveAnchor = getOwnField(value, '$recursiveAnchor') === true;
    }
  }

  private addAnchor(resource: SchemaResource, name: string, node: SchemaNode): void {
    const existing = resource.anchors.get(name);
    if (existing && existing !== node) {
      this.report(
        resource.document,
        node.pointer,
        '$anchor',
        `the anchor ${JSON.stringify(name)} is used twice in one schema resource`,
      );
    }
    resource.anchors.set(name, node);
  }

  private readReferences(value: JsonObject, node: SchemaNode): void {
    const { draft } = node.resource.dialect;
    const keywords = [
      '$ref',
      ...(draft === '2020-12' ? ['$dynamicRef'] : []),
      ...(draft === '2019-09' ? ['$recursiveRef'] : []),
    ];
    for (const keyword of keywords as SchemaReference['keyword'][]) {
      const reference = getOwnField(value, keyword);
      if (typeof reference !== 'string') continue;
      const entry: SchemaReference = { from: node, keyword, value: reference, target: undefined, isDynamic: false };
      node.references.push(entry);
      this.references.push(entry);
    }
  }

  private readKeyword(
    keyword: string,
    shape: KeywordEntry['shape'],
    value: JsonValue,
    node: SchemaNode,
    context: ReadContext,
  ): KeywordEntry {
    const children: { name: string | undefined; node: SchemaNode }[] = [];
    const readChild = (item: JsonValue, tokens: string[], name?: string): void => {
      const pointer = context.pointer + pointerOf(tokens);
      const childNode = this.walk(item, { ...context, pointer, path: [...node.path, ...tokens] });
      if (childNode) children.push({ name, node: childNode });
    };
    const isMap = shape === 'schemas-by-name' || shape === 'dependencies';
    if (isMap && isJsonObject(value)) {
      for (const [name, item] of Object.entries(value)) {
        if (keyword === 'patternProperties')
          this.checkPattern(name, node, appendToken(`${context.pointer}/${keyword}`, name), keyword);
        if (!isJsonArray(item)) readChild(item, [keyword, name], name);
      }
    } else if (isJsonArray(value) && shape !== 'value')
      value.forEach((item, index) => readChild(item, [keyword, String(index)]));
    else if (shape === 'schema' || shape === 'schema-or-schemas') readChild(value, [keyword]);
    else if (keyword === 'pattern' && typeof value === 'string')
      this.checkPattern(value, node, `${context.pointer}/pattern`, keyword);
    return { keyword, shape, value, children };
  }

  private checkPattern(pattern: string, node: SchemaNode, pointer: string, keyword: string): void {
    try {
      compilePattern(pattern);
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      this.report(node.resource.document, pointer, keyword, `is not a valid regular expression: ${reason}`);
      return;
    }
    const escapeProblem = this.needsChecking(node.resource.document) ? describeUnsupportedEscape(pattern) : undefined;
    if (escapeProblem !== undefined) this.report(node.resource.document, pointer, keyword, escapeProblem);
  }
}

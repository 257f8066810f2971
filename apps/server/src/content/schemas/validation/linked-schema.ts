import {
  isJsonArray,
  isJsonObject,
  type JsonObject,
  type JsonValue,
  pointerOf,
  setOwnField,
} from '@config-guardian/values';
import { limitOf } from './exact-numbers';
import { formatIn } from './formats';
import { equalityKey } from './json-equality';
import { comparesNumbers } from './keyword-semantics';
import { resolveAlias } from './schema-traversal';
import type { KeywordEntry, SchemaNode, SchemaReference, SchemaResource } from './schema-graph';
import type { Draft } from './validation.types';

/** A schema resource with all references resolved. */
export interface LinkedResource {
  readonly uri: string;
  readonly draft: Draft;
  readonly schema: JsonObject | boolean;
}

let writerCount = 0;

/**
 * Rewrites each resource as a standalone schema under a unique URI. Embedded resources become references, and
 * references become absolute URIs with a pointer. `$id`s, anchors (except those needed by dynamic references) and
 * keywords that do not affect validation are removed. As a result, the engines never resolve base URIs, see `$id` in
 * data, apply their own extension keywords, or confuse two versions of a schema.
 */
export class LinkedSchemaWriter {
  private readonly uris = new Map<SchemaResource, string>();
  private readonly copies = new Map<SchemaResource, Map<SchemaNode, string>>();
  private readonly prefix = `https://linked.invalid/${++writerCount}/`;

  constructor(private readonly resources: readonly SchemaResource[]) {
    for (const resource of resources) this.uris.set(resource, this.prefix + this.uris.size);
  }

  write(): LinkedResource[] {
    const schemas = this.resources.map((resource) => this.writeResource(resource));
    for (const [resource, nodes] of this.copies) {
      for (const [node, name] of nodes)
        this.addDefinition(resource, schemas[this.resources.indexOf(resource)], name, node);
    }
    return this.resources.map((resource, index) => ({
      uri: this.uriOf(resource),
      draft: resource.dialect.draft,
      schema: schemas[index] ?? true,
    }));
  }

  uriOf(resource: SchemaResource): string {
    const uri = this.uris.get(resource);
    if (uri === undefined) throw new Error(`the resource ${resource.uri} is not part of this schema`);
    return uri;
  }

  private writeResource(resource: SchemaResource): Record<string, JsonValue> | boolean {
    const schema = this.writeNode(resource.root);
    if (typeof schema === 'boolean') return schema;
    for (const [name, node] of resource.hoisted) this.addDefinition(resource, schema, name, node);
    if (resource.isRecursiveAnchor) schema['$recursiveAnchor'] = true;
    return schema;
  }

  private addDefinition(
    resource: SchemaResource,
    schema: Record<string, JsonValue> | boolean | undefined,
    name: string,
    node: SchemaNode,
  ): void {
    if (typeof schema !== 'object') return;
    if (resource.dialect.ignoresRefSiblings && Object.hasOwn(schema, '$ref')) {
      // In drafts that ignore the siblings of `$ref`, the definitions would be ignored too.
      schema['allOf'] = [{ $ref: schema['$ref'] ?? '' }];
      delete schema['$ref'];
    }
    const keyword = resource.dialect.definitionsKeyword;
    const definitions = (schema[keyword] ??= {}) as Record<string, JsonValue>;
    definitions[name] = this.writeNode(node);
  }

  /**
   * Returns the path by which to reference the target. The engines decode characters such as `#` in pointers
   * differently, and `dependencies` may be rewritten. A target whose path contains either is therefore copied into the
   * definitions and referenced there.
   */
  private pathOf(target: SchemaNode): readonly string[] {
    if (target.path.every((token) => /^[\w .$~/-]*$/.test(token)) && !target.path.includes('dependencies'))
      return target.path;
    const { resource } = target;
    const copies = this.copies.get(resource) ?? new Map<SchemaNode, string>();
    this.copies.set(resource, copies);
    const name = copies.get(target) ?? `copy ${copies.size}`;
    copies.set(target, name);
    return [resource.dialect.definitionsKeyword, name];
  }

  private writeNode(node: SchemaNode): Record<string, JsonValue> | boolean {
    if (typeof node.value === 'boolean') return node.value;
    const schema: Record<string, JsonValue> = {};
    for (const entry of node.keywords) {
      const value = this.writeKeyword(entry, node);
      if (value === undefined) continue;
      if (needsSplitting(entry, node)) schema['allOf'] = [...itemsOf(schema['allOf']), splitDependencies(value)];
      else schema[entry.keyword] = value;
    }
    if (node.dynamicAnchor !== undefined) schema['$dynamicAnchor'] = node.dynamicAnchor;
    this.writeReferences(node, schema);
    return schema;
  }

  private writeReferences(node: SchemaNode, schema: Record<string, JsonValue>): void {
    for (const reference of node.references) {
      if (!reference.target) continue;
      const [keyword, uri] = this.writeReference(reference, reference.target);
      const isAlone = Object.keys(schema).length === 0 && node.references.length === 1;
      if (!Object.hasOwn(schema, keyword) && (isAlone || !node.resource.dialect.ignoresRefSiblings))
        schema[keyword] = uri;
      else schema['allOf'] = [...itemsOf(schema['allOf']), { [keyword]: uri }];
    }
  }

  private writeReference({ keyword, isDynamic }: SchemaReference, referred: SchemaNode): [string, string] {
    const target = isDynamic ? referred : resolveAlias(referred);
    const uri = this.uriOf(target.resource);
    if (isDynamic) return keyword === '$recursiveRef' ? [keyword, '#'] : [keyword, `${uri}#${target.dynamicAnchor}`];
    const path = this.pathOf(target);
    return ['$ref', path.length === 0 ? uri : `${uri}#${encodeURI(pointerOf(path))}`];
  }

  private writeKeyword(entry: KeywordEntry, node: SchemaNode): JsonValue | undefined {
    const { keyword, shape, value, children } = entry;
    if (keyword === 'enum') return isJsonArray(value) ? value.map(equalityKey) : undefined;
    if (keyword === 'const') return equalityKey(value);
    if (keyword === 'format')
      return typeof value === 'string' ? formatIn(node.resource.dialect.draft, value) : undefined;
    if (shape === 'value') return typeof value === 'number' && comparesNumbers(keyword) ? limitOf(value) : value;
    const childSchemas = children.map((child) => this.writeChild(child.node, node));
    if (shape === 'schema' || (shape === 'schema-or-schemas' && !isJsonArray(value))) return childSchemas[0];
    if (isJsonArray(value)) return childSchemas;
    const byName: Record<string, JsonValue> = {};
    // Dependencies that only list names contain no schema.
    if (isJsonObject(value))
      for (const [name, item] of Object.entries(value)) if (isJsonArray(item)) setOwnField(byName, name, item);
    children.forEach(({ name }, index) => setOwnField(byName, name ?? '', childSchemas[index] ?? true));
    return byName;
  }

  private writeChild(child: SchemaNode, parent: SchemaNode): JsonValue {
    return child.resource === parent.resource ? this.writeNode(child) : { $ref: this.uriOf(child.resource) };
  }
}

/**
 * Since 2019-09, `dependencies` is split into `dependentRequired` and `dependentSchemas`. A schema that still uses
 * `dependencies` is rewritten to use them.
 */
function needsSplitting({ keyword }: KeywordEntry, node: SchemaNode): boolean {
  return keyword === 'dependencies' && !node.resource.dialect.ignoresRefSiblings;
}

function splitDependencies(value: JsonValue): JsonObject {
  const dependentRequired: Record<string, JsonValue> = {};
  const dependentSchemas: Record<string, JsonValue> = {};
  for (const [name, item] of Object.entries(isJsonObject(value) ? value : {})) {
    setOwnField(isJsonArray(item) ? dependentRequired : dependentSchemas, name, item);
  }
  return { dependentRequired, dependentSchemas };
}

function itemsOf(value: JsonValue | undefined): readonly JsonValue[] {
  return isJsonArray(value) ? value : [];
}

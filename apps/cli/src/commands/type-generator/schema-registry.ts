import { unescapeToken } from '@config-guardian/values';

/** The fields of a stored schema that the type generator reads. */
export interface StoredSchema {
  readonly id: string;
  readonly name: string;
  readonly schemaUri: string | null;
  readonly draft: string;
  readonly content: unknown;
}

type JsonObject = Readonly<Record<string, unknown>>;

/** A schema with its own base URI: a stored schema, or a subschema with `$id`. */
interface Resource {
  readonly uri: string;
  readonly draft: string;
  readonly root: unknown;
  readonly anchors: Map<string, unknown>;
}

/** A schema with the context needed to interpret it. */
export interface SchemaLocation {
  readonly schema: unknown;
  readonly draft: string;
  /** The suggested type name: the stored schema's name, or the last segment of the reference. */
  readonly name: string;
}

/** Keywords that contain subschemas. Under any other keyword, `$id` and `$ref` are plain data. */
const subschemaKeywords: ReadonlySet<string> = new Set([
  'additionalItems',
  'additionalProperties',
  'contains',
  'else',
  'if',
  'items',
  'not',
  'propertyNames',
  'then',
  'unevaluatedItems',
  'unevaluatedProperties',
  'allOf',
  'anyOf',
  'oneOf',
  'prefixItems',
]);
/** Keywords that map names to subschemas. */
const namedSubschemaKeywords: ReadonlySet<string> = new Set([
  '$defs',
  'definitions',
  'dependencies',
  'dependentSchemas',
  'patternProperties',
  'properties',
]);

export const isObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Ignores inherited properties, because a schema may use a name such as `constructor`. */
export const getOwnProperty = (object: JsonObject, name: string): unknown =>
  Object.hasOwn(object, name) ? object[name] : undefined;

const draftByMetaSchema: readonly (readonly [RegExp, string])[] = [
  [/draft-04\/schema#?$/, 'draft-04'],
  [/draft-06\/schema#?$/, 'draft-06'],
  [/draft-07\/schema#?$/, 'draft-07'],
  [/2019-09\/schema#?$/, '2019-09'],
  [/2020-12\/schema#?$/, '2020-12'],
];

/** Up to draft-07, keywords next to `$ref` are ignored. */
export const ignoresRefSiblings = (draft: string): boolean => draft.startsWith('draft-');

/** Resolves references between a project's schemas. Never reads files or the network. */
export class SchemaRegistry {
  readonly #resources = new Map<string, Resource>();
  readonly #resourceBySchema = new Map<object, Resource>();
  readonly #dynamicAnchors = new Map<string, unknown[]>();
  readonly #names = new Map<object, string>();
  readonly #locations = new Map<string, SchemaLocation>();

  constructor(schemas: readonly StoredSchema[]) {
    for (const { id, name, schemaUri, draft, content } of schemas) {
      const defaultUri = `stored:/${encodeURIComponent(id)}`;
      const uri = withoutFragment(toAbsoluteUri(schemaUri ?? defaultUri, defaultUri));
      const resource = this.#addResource(uri, draft, content);
      this.#indexSchema(content, resource);
      if (isObject(content)) this.#names.set(content, name);
      this.#locations.set(id, { schema: content, draft, name });
    }
  }

  find(schemaId: string): SchemaLocation | undefined {
    return this.#locations.get(schemaId);
  }

  /** Resolves a reference keyword of `from`. Returns undefined if the target depends on the value being validated. */
  resolveReference(
    from: JsonObject,
    keyword: '$ref' | '$dynamicRef' | '$recursiveRef',
    draft: string,
  ): SchemaLocation | undefined {
    const reference = getOwnProperty(from, keyword);
    const resource = this.#resourceBySchema.get(from);
    if (typeof reference !== 'string' || !resource) return undefined;
    const targetSchema = this.#resolve(reference, resource);
    if (targetSchema === undefined || this.#isDynamic(targetSchema, keyword, reference)) return undefined;
    const targetDraft = isObject(targetSchema) ? (this.#resourceBySchema.get(targetSchema)?.draft ?? draft) : draft;
    return { schema: targetSchema, draft: targetDraft, name: this.#nameOf(targetSchema, reference) };
  }

  /** Whether the target depends on the dynamic scope, because there are several candidates. */
  #isDynamic(target: unknown, keyword: string, reference: string): boolean {
    if (keyword === '$recursiveRef')
      return isObject(target) && target['$recursiveAnchor'] === true && this.#candidates('$recursiveAnchor').length > 1;
    const anchor = /#([^/].*)$/.exec(reference)?.[1] ?? '';
    const isAnchored = isObject(target) && getOwnProperty(target, '$dynamicAnchor') === anchor;
    return keyword === '$dynamicRef' && isAnchored && this.#candidates(anchor).length > 1;
  }

  #candidates(anchor: string): readonly unknown[] {
    return this.#dynamicAnchors.get(anchor) ?? [];
  }

  #nameOf(schema: unknown, reference: string): string {
    const storedName = isObject(schema) ? this.#names.get(schema) : undefined;
    const segments = decode(reference).split(/[/#]/).filter(Boolean);
    return storedName ?? segments.at(-1)?.replace(/\.json$/, '') ?? 'schema';
  }

  #resolve(reference: string, from: Resource): unknown {
    const [path = '', fragment = ''] = reference.split(/#(.*)/s);
    const uri = path === '' ? from.uri : withoutFragment(toAbsoluteUri(path, from.uri));
    const resource = this.#resources.get(uri);
    if (!resource) return undefined;
    const anchor = decode(fragment);
    if (anchor === '') return resource.root;
    return anchor.startsWith('/') ? this.#walk(resource, anchor) : resource.anchors.get(anchor);
  }

  #walk(resource: Resource, pointer: string): unknown {
    let [current, currentResource] = [resource.root, resource];
    for (const token of pointer.slice(1).split('/')) {
      const name = unescapeToken(token);
      if (isObject(current)) {
        currentResource = this.#resourceBySchema.get(current) ?? currentResource;
        current = getOwnProperty(current, name);
      } else if (Array.isArray(current)) current = current[Number(name)] as unknown;
      else return undefined;
    }
    // A reference may point to a location that no keyword marks as a schema.
    if (isObject(current) && !this.#resourceBySchema.has(current)) this.#indexSchema(current, currentResource);
    return current;
  }

  #addResource(uri: string, draft: string, root: unknown): Resource {
    const resource = { uri, draft, root, anchors: new Map<string, unknown>() };
    this.#resources.set(uri, resource);
    return resource;
  }

  #indexSchema(schema: unknown, parentResource: Resource): void {
    if (Array.isArray(schema)) return schema.forEach((item) => this.#indexSchema(item, parentResource));
    if (!isObject(schema) || this.#resourceBySchema.has(schema)) return;
    const resource = this.#resourceFor(schema, parentResource);
    this.#resourceBySchema.set(schema, resource);
    this.#registerAnchors(schema, resource);
    for (const [keyword, value] of Object.entries(schema)) {
      if (subschemaKeywords.has(keyword)) this.#indexSchema(value, resource);
      if (!namedSubschemaKeywords.has(keyword) || !isObject(value)) continue;
      for (const part of Object.values(value)) this.#indexSchema(part, resource);
    }
  }

  #resourceFor(schema: JsonObject, parentResource: Resource): Resource {
    const id = getOwnProperty(schema, parentResource.draft === 'draft-04' ? 'id' : '$id');
    const isRoot = schema === parentResource.root;
    if (typeof id !== 'string' || id.startsWith('#') || isRoot) return parentResource;
    if (ignoresRefSiblings(parentResource.draft) && Object.hasOwn(schema, '$ref')) return parentResource;
    const metaSchema = getOwnProperty(schema, '$schema');
    const draft =
      draftByMetaSchema.find(([uri]) => typeof metaSchema === 'string' && uri.test(metaSchema))?.[1] ??
      parentResource.draft;
    return this.#addResource(withoutFragment(toAbsoluteUri(id, parentResource.uri)), draft, schema);
  }

  #registerAnchors(schema: JsonObject, { anchors, draft }: Resource): void {
    const id = getOwnProperty(schema, draft === 'draft-04' ? 'id' : '$id');
    const legacyAnchor = ignoresRefSiblings(draft) && typeof id === 'string' ? /#(.+)$/.exec(id)?.[1] : undefined;
    const dynamicAnchorValue = getOwnProperty(schema, '$dynamicAnchor');
    for (const anchor of [legacyAnchor, getOwnProperty(schema, '$anchor'), dynamicAnchorValue])
      if (typeof anchor === 'string' && !anchors.has(anchor)) anchors.set(anchor, schema);
    const dynamicAnchor = getOwnProperty(schema, '$recursiveAnchor') === true ? '$recursiveAnchor' : dynamicAnchorValue;
    if (typeof dynamicAnchor === 'string')
      this.#dynamicAnchors.set(dynamicAnchor, [...this.#candidates(dynamicAnchor), schema]);
  }
}

const withoutFragment = (uri: string): string => uri.replace(/#.*$/s, '');

function toAbsoluteUri(reference: string, base: string): string {
  try {
    return new URL(reference, base).href;
  } catch {
    return reference;
  }
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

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

const schemaKeywords = [
  'additionalItems',
  'additionalProperties',
  'contains',
  'else',
  'if',
  'items',
  'not',
  'propertyNames',
];
const moreSchemaKeywords = [
  'then',
  'unevaluatedItems',
  'unevaluatedProperties',
  'allOf',
  'anyOf',
  'oneOf',
  'prefixItems',
];
const schemaMapKeywords = [
  '$defs',
  'definitions',
  'dependencies',
  'dependentSchemas',
  'patternProperties',
  'properties',
];
/** Keywords that contain subschemas. Under any other keyword, `$id` and `$ref` are plain data. */
const subschemaKeywords: ReadonlySet<string> = new Set([...schemaKeywords, ...moreSchemaKeywords]);
const namedSubschemaKeywords: ReadonlySet<string> = new Set(schemaMapKeywords);

export const isObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Ignores inherited properties, because a schema may use a name such as `constructor`. */
export const memberOf = (object: JsonObject, name: string): unknown =>
  Object.hasOwn(object, name) ? object[name] : undefined;

const draftBySchema: readonly (readonly [RegExp, string])[] = [
  [/draft-04\/schema#?$/, 'draft-04'],
  [/draft-06\/schema#?$/, 'draft-06'],
  [/draft-07\/schema#?$/, 'draft-07'],
  [/2019-09\/schema#?$/, '2019-09'],
  [/2020-12\/schema#?$/, '2020-12'],
];

/** Up to draft-07, keywords next to `$ref` are ignored. */
export const refStandsAlone = (draft: string): boolean => draft.startsWith('draft-');

/** Resolves references between a project's schemas. Never reads files or the network. */
export class StoredDocuments {
  readonly #resources = new Map<string, Resource>();
  readonly #resourceOf = new Map<object, Resource>();
  readonly #dynamicAnchors = new Map<string, unknown[]>();
  readonly #names = new Map<object, string>();
  readonly #locations = new Map<string, SchemaLocation>();

  constructor(schemas: readonly StoredSchema[]) {
    for (const { id, name, schemaUri, draft, content } of schemas) {
      const defaultUri = `stored:/${encodeURIComponent(id)}`;
      const uri = withoutFragment(absolute(schemaUri ?? defaultUri, defaultUri));
      const resource = this.#open(uri, draft, content);
      this.#read(content, resource);
      if (isObject(content)) this.#names.set(content, name);
      this.#locations.set(id, { schema: content, draft, name });
    }
  }

  find(schemaId: string): SchemaLocation | undefined {
    return this.#locations.get(schemaId);
  }

  /** Resolves a reference keyword of `from`. Returns undefined if the target depends on the value being validated. */
  target(
    from: JsonObject,
    keyword: '$ref' | '$dynamicRef' | '$recursiveRef',
    draft: string,
  ): SchemaLocation | undefined {
    const reference = memberOf(from, keyword);
    const resource = this.#resourceOf.get(from);
    if (typeof reference !== 'string' || !resource) return undefined;
    const found = this.#resolve(reference, resource);
    if (found === undefined || this.#isDynamic(found, keyword, reference)) return undefined;
    const targetDraft = isObject(found) ? (this.#resourceOf.get(found)?.draft ?? draft) : draft;
    return { schema: found, draft: targetDraft, name: this.#nameOf(found, reference) };
  }

  /** Whether the target depends on the dynamic scope, because there are several candidates. */
  #isDynamic(target: unknown, keyword: string, reference: string): boolean {
    if (keyword === '$recursiveRef')
      return isObject(target) && target['$recursiveAnchor'] === true && this.#candidates('$recursiveAnchor').length > 1;
    const anchor = /#([^/].*)$/.exec(reference)?.[1] ?? '';
    const isAnchored = isObject(target) && memberOf(target, '$dynamicAnchor') === anchor;
    return keyword === '$dynamicRef' && isAnchored && this.#candidates(anchor).length > 1;
  }

  #candidates(anchor: string): readonly unknown[] {
    return this.#dynamicAnchors.get(anchor) ?? [];
  }

  #nameOf(schema: unknown, reference: string): string {
    const known = isObject(schema) ? this.#names.get(schema) : undefined;
    const segments = decode(reference).split(/[/#]/).filter(Boolean);
    return known ?? segments.at(-1)?.replace(/\.json$/, '') ?? 'schema';
  }

  #resolve(reference: string, from: Resource): unknown {
    const [path = '', fragment = ''] = reference.split(/#(.*)/s);
    const uri = path === '' ? from.uri : withoutFragment(absolute(path, from.uri));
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
        currentResource = this.#resourceOf.get(current) ?? currentResource;
        current = memberOf(current, name);
      } else if (Array.isArray(current)) current = current[Number(name)] as unknown;
      else return undefined;
    }
    // A reference may point to a location that no keyword marks as a schema.
    if (isObject(current) && !this.#resourceOf.has(current)) this.#read(current, currentResource);
    return current;
  }

  #open(uri: string, draft: string, root: unknown): Resource {
    const resource = { uri, draft, root, anchors: new Map<string, unknown>() };
    this.#resources.set(uri, resource);
    return resource;
  }

  #read(schema: unknown, outer: Resource): void {
    if (Array.isArray(schema)) return schema.forEach((item) => this.#read(item, outer));
    if (!isObject(schema) || this.#resourceOf.has(schema)) return;
    const resource = this.#resourceFor(schema, outer);
    this.#resourceOf.set(schema, resource);
    this.#registerAnchors(schema, resource);
    for (const [keyword, value] of Object.entries(schema)) {
      if (subschemaKeywords.has(keyword)) this.#read(value, resource);
      if (!namedSubschemaKeywords.has(keyword) || !isObject(value)) continue;
      for (const part of Object.values(value)) this.#read(part, resource);
    }
  }

  #resourceFor(schema: JsonObject, outer: Resource): Resource {
    const id = memberOf(schema, outer.draft === 'draft-04' ? 'id' : '$id');
    const isRoot = schema === outer.root;
    if (typeof id !== 'string' || id.startsWith('#') || isRoot) return outer;
    if (refStandsAlone(outer.draft) && Object.hasOwn(schema, '$ref')) return outer;
    const metaSchema = memberOf(schema, '$schema');
    const draft =
      draftBySchema.find(([uri]) => typeof metaSchema === 'string' && uri.test(metaSchema))?.[1] ?? outer.draft;
    return this.#open(withoutFragment(absolute(id, outer.uri)), draft, schema);
  }

  #registerAnchors(schema: JsonObject, { anchors, draft }: Resource): void {
    const id = memberOf(schema, draft === 'draft-04' ? 'id' : '$id');
    const legacyAnchor = refStandsAlone(draft) && typeof id === 'string' ? /#(.+)$/.exec(id)?.[1] : undefined;
    const dynamic = memberOf(schema, '$dynamicAnchor');
    for (const anchor of [legacyAnchor, memberOf(schema, '$anchor'), dynamic])
      if (typeof anchor === 'string' && !anchors.has(anchor)) anchors.set(anchor, schema);
    const dynamicAnchor = memberOf(schema, '$recursiveAnchor') === true ? '$recursiveAnchor' : dynamic;
    if (typeof dynamicAnchor === 'string')
      this.#dynamicAnchors.set(dynamicAnchor, [...this.#candidates(dynamicAnchor), schema]);
  }
}

const withoutFragment = (uri: string): string => uri.replace(/#.*$/s, '');

function absolute(reference: string, base: string): string {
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

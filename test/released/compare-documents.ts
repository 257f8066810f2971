/** The subset of an OpenAPI 3.0 schema that NestJS generates. */
export interface Schema {
  readonly $ref?: string;
  readonly type?: string;
  readonly nullable?: boolean;
  readonly format?: string;
  readonly pattern?: string;
  readonly enum?: readonly unknown[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly additionalProperties?: boolean | Schema;
  readonly items?: Schema;
  readonly allOf?: readonly Schema[];
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly [bound: string]: unknown;
}

type Content = Readonly<Record<string, { readonly schema?: Schema }>>;

interface Parameter {
  readonly name: string;
  readonly in: string;
  readonly required?: boolean;
  readonly schema?: Schema;
}

interface Operation {
  readonly parameters?: readonly Parameter[];
  readonly requestBody?: { readonly required?: boolean; readonly content: Content };
  readonly responses: Readonly<Record<string, { readonly content?: Content; readonly headers?: object }>>;
  readonly security?: readonly object[];
}

export interface ApiDocument {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
  readonly components: { readonly schemas: Readonly<Record<string, Schema>> };
}

/**
 * Returns one line for each breaking change to a client written against `released`: something was removed, is newly
 * required or is more restrictive, or a response changed its type. Additions are allowed.
 */
export function findApiBreaks(released: ApiDocument, current: ApiDocument): readonly string[] {
  return Object.entries(released.paths).flatMap(([path, operations]) =>
    Object.entries(operations).flatMap(([method, operation]) => {
      const name = `${method.toUpperCase()} ${path}`;
      const now = current.paths[path]?.[method];
      if (!now) return [`${name} was removed`];
      const breaks = new OperationBreaks(released, current);
      return breaks.of(operation, now).map((message) => `${name}: ${message}`);
    }),
  );
}

/** The direction of a value determines which of the two schemas may be the wider one. */
type Direction = 'request' | 'response';

class OperationBreaks {
  /** Schemas can be recursive, so a pair that is already being compared is skipped. */
  readonly #inProgress = new Set<string>();
  /** The parameters that a client of the release may send. */
  #releasedParameters: ReadonlySet<string> = new Set();

  constructor(
    private readonly released: ApiDocument,
    private readonly current: ApiDocument,
  ) {}

  of(released: Operation, current: Operation): readonly string[] {
    this.#releasedParameters = new Set(released.parameters?.map(({ name }) => name));
    return [
      ...this.#parameters(released.parameters ?? [], current.parameters ?? []),
      ...this.#body(released, current),
      ...this.#responses(released, current),
      ...this.#credentials(released, current),
    ];
  }

  #parameters(released: readonly Parameter[], current: readonly Parameter[]): readonly string[] {
    const nameOf = (parameter: Parameter): string => `${parameter.in} parameter ${parameter.name}`;
    const before = new Map(released.map((parameter) => [nameOf(parameter), parameter]));
    const now = new Map(current.map((parameter) => [nameOf(parameter), parameter]));
    return [
      ...[...now].flatMap(([name, { required }]) =>
        required && !before.get(name)?.required ? [`${name} is newly required`] : [],
      ),
      ...[...before].flatMap(([name, { schema = {} }]) => {
        const match = now.get(name);
        return match ? this.#schemas(schema, match.schema ?? {}, name, 'request') : [`${name} was removed`];
      }),
    ];
  }

  #body({ requestBody: released }: Operation, { requestBody: current }: Operation): readonly string[] {
    if (current?.required && !released?.required) return ['a body is newly required'];
    return released ? this.#contents(released.content, current?.content, 'body', 'request') : [];
  }

  #responses({ responses: released }: Operation, { responses: current }: Operation): readonly string[] {
    return Object.entries(released).flatMap(([status, { content = {}, headers = {} }]) => {
      const now = current[status];
      if (!now) return [`response ${status} was removed`];
      const lost = Object.keys(headers).filter((header) => !Object.hasOwn(now.headers ?? {}, header));
      return [
        ...lost.map((header) => `response ${status}: header ${header} was removed`),
        ...this.#contents(content, now.content, `response ${status}`, 'response'),
      ];
    });
  }

  #credentials({ security: released = [] }: Operation, { security: current = [] }: Operation): readonly string[] {
    if (released.length === 0) return current.length === 0 ? [] : ['credentials are newly required'];
    const accepted = new Set(current.map((scheme) => JSON.stringify(scheme)));
    const lost = released.map((scheme) => JSON.stringify(scheme)).filter((scheme) => !accepted.has(scheme));
    return current.length === 0 ? [] : lost.map((scheme) => `credentials ${scheme} are no longer accepted`);
  }

  #contents(released: Content, current: Content | undefined, at: string, direction: Direction): readonly string[] {
    return Object.entries(released).flatMap(([type, { schema = {} }]) => {
      const now = current?.[type];
      return now ? this.#schemas(schema, now.schema ?? {}, at, direction) : [`${at}: ${type} was removed`];
    });
  }

  #schemas(released: Schema, current: Schema, at: string, direction: Direction): readonly string[] {
    const pair = `${direction} ${released.$ref} ${current.$ref}`;
    const isNamed = released.$ref !== undefined && current.$ref !== undefined;
    if (isNamed && this.#inProgress.has(pair)) return [];
    this.#inProgress.add(pair);
    const [before, now] = [expandAlternatives(released, this.released), expandAlternatives(current, this.current)];
    // Everything that clients send must still be accepted, and everything returned must still be something they know.
    const [produced, accepted] = direction === 'request' ? [before, now] : [now, before];
    const breaks = produced.flatMap((one) => {
      const candidates = accepted.map((other) =>
        direction === 'request' ? this.#shapes(one, other, at, direction) : this.#shapes(other, one, at, direction),
      );
      return candidates.reduce((best, candidate) => (candidate.length < best.length ? candidate : best));
    });
    this.#inProgress.delete(pair);
    return [...new Set(breaks)];
  }

  #shapes(released: Schema, current: Schema, at: string, direction: Direction): readonly string[] {
    const [produced, accepted] = direction === 'request' ? [released, current] : [current, released];
    const isWider = accepted.type === undefined || accepted.type === produced.type;
    if (!isWider && !(produced.type === 'integer' && accepted.type === 'number'))
      return [`${at} was ${released.type ?? 'anything'} and is ${current.type ?? 'anything'}`];
    const lost = (released.enum ?? []).filter((value) => current.enum && !current.enum.includes(value));
    return [
      ...lost.map((value) => `${at}: ${JSON.stringify(value)} was removed`),
      ...(direction === 'request'
        ? findNarrowedConstraints(released, current, at)
        : findChangedFormat(released, current, at)),
      ...this.#fields(released, current, at, direction),
      ...(released.items && current.items ? this.#schemas(released.items, current.items, `${at}[]`, direction) : []),
    ];
  }

  #fields(released: Schema, current: Schema, at: string, direction: Direction): readonly string[] {
    const { properties: now = {}, required: requiredNow = [] } = current;
    const { properties: before = {}, required: requiredBefore = [] } = released;
    const [required, alreadyRequired] =
      direction === 'request' ? [requiredNow, requiredBefore] : [requiredBefore, requiredNow];
    const message = direction === 'request' ? 'is newly required' : 'may now be missing';
    return [
      ...required
        .filter((name) => !alreadyRequired.includes(name) && !this.#isAlwaysPresent(now[name]))
        .map((name) => `${at}.${name} ${message}`),
      ...Object.entries(before).flatMap(([name, schema]) => {
        const match = now[name];
        return match ? this.#schemas(schema, match, `${at}.${name}`, direction) : [`${at}.${name} was removed`];
      }),
      ...this.#additionalFields(released, current, at, direction),
    ];
  }

  /** Whether the field is omitted only for a parameter that clients of the release cannot send. */
  #isAlwaysPresent(field: Schema | undefined): boolean {
    const parameter = field?.['x-left-out-by'];
    return typeof parameter === 'string' && !this.#releasedParameters.has(parameter);
  }

  #additionalFields(released: Schema, current: Schema, at: string, direction: Direction): readonly string[] {
    const { additionalProperties: before = true } = released;
    const { additionalProperties: now = true } = current;
    if (typeof before === 'object' && typeof now === 'object') return this.#schemas(before, now, `${at}.*`, direction);
    return direction === 'request' && before !== false && now !== true
      ? [`${at} no longer accepts additional fields`]
      : [];
  }
}

const jsonTypes = ['object', 'array', 'string', 'number', 'boolean', 'null'];

/** Expands a schema into the alternative shapes that it allows, with references resolved. */
function expandAlternatives(schema: Schema, document: ApiDocument): readonly Schema[] {
  if (schema['x-any-json']) return jsonTypes.map((type) => ({ type }));
  const { $ref, allOf = [], anyOf, oneOf, nullable, ...inlineKeywords } = schema;
  const parts = [...($ref === undefined ? [] : [resolveRef($ref, document)]), ...allOf];
  const combined = parts.reduce<readonly Schema[]>(
    (results, part) => results.flatMap((one) => expandAlternatives(part, document).map((other) => merge(one, other))),
    [inlineKeywords],
  );
  const options = (anyOf ?? oneOf)?.flatMap((option) => expandAlternatives(option, document));
  const shapes = options ? combined.flatMap((shape) => options.map((option) => merge(shape, option))) : combined;
  return nullable ? [...shapes, { type: 'null' }] : shapes;
}

function resolveRef(ref: string, { components }: ApiDocument): Schema {
  const schema = components.schemas[ref.replace('#/components/schemas/', '')];
  if (!schema) throw new Error(`the document has no ${ref}`);
  return schema;
}

const merge = (one: Schema, other: Schema): Schema => ({
  ...one,
  ...other,
  ...((one.properties ?? other.properties) && { properties: { ...one.properties, ...other.properties } }),
  ...((one.required ?? other.required) && { required: [...(one.required ?? []), ...(other.required ?? [])] }),
});

const lowerBounds = ['minimum', 'minLength', 'minItems', 'minProperties'];
const upperBounds = ['maximum', 'maxLength', 'maxItems', 'maxProperties'];

function findNarrowedConstraints(released: Schema, current: Schema, at: string): readonly string[] {
  const boundOf = (schema: Schema, name: string, fallback: number): number => Number(schema[name] ?? fallback);
  const names = [
    ...lowerBounds.filter((name) => boundOf(current, name, -Infinity) > boundOf(released, name, -Infinity)),
    ...upperBounds.filter((name) => boundOf(current, name, Infinity) < boundOf(released, name, Infinity)),
    ...['pattern', 'multipleOf', 'uniqueItems'].filter(
      (name) => current[name] !== undefined && current[name] !== released[name],
    ),
    ...(current.format === undefined || isSameFormat(released, current) ? [] : ['format']),
    ...(current.enum && !released.enum ? ['enum'] : []),
  ];
  return names.map((name) => `${at} is more restrictive: ${name} ${JSON.stringify(current[name])}`);
}

/** Adding `int64` or `double` only says that a number needs 64 bits. It rejects no value that JavaScript can represent. */
const isSameFormat = (released: Schema, current: Schema): boolean =>
  released.format === current.format ||
  (released.format === undefined && ['int64', 'double'].includes(current.format ?? ''));

const findChangedFormat = (released: Schema, current: Schema, at: string): readonly string[] =>
  isSameFormat(released, current) ? [] : [`${at} had the format ${released.format} and has ${current.format}`];

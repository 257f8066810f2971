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
export function apiBreaks(released: ApiDocument, today: ApiDocument): readonly string[] {
  return Object.entries(released.paths).flatMap(([path, operations]) =>
    Object.entries(operations).flatMap(([method, operation]) => {
      const name = `${method.toUpperCase()} ${path}`;
      const now = today.paths[path]?.[method];
      if (!now) return [`${name} was removed`];
      const breaks = new OperationBreaks(released, today);
      return breaks.of(operation, now).map((told) => `${name}: ${told}`);
    }),
  );
}

/** The direction of a value determines which of the two schemas may be the wider one. */
type Direction = 'request' | 'response';

class OperationBreaks {
  /** Schemas can be recursive, so a pair that is already being compared is skipped. */
  readonly #open = new Set<string>();
  /** The parameters that a client of the release may send. */
  #known: ReadonlySet<string> = new Set();

  constructor(
    private readonly released: ApiDocument,
    private readonly today: ApiDocument,
  ) {}

  of(released: Operation, today: Operation): readonly string[] {
    this.#known = new Set(released.parameters?.map(({ name }) => name));
    return [
      ...this.#parameters(released.parameters ?? [], today.parameters ?? []),
      ...this.#body(released, today),
      ...this.#answers(released, today),
      ...this.#credentials(released, today),
    ];
  }

  #parameters(released: readonly Parameter[], today: readonly Parameter[]): readonly string[] {
    const nameOf = (parameter: Parameter): string => `${parameter.in} parameter ${parameter.name}`;
    const before = new Map(released.map((parameter) => [nameOf(parameter), parameter]));
    const now = new Map(today.map((parameter) => [nameOf(parameter), parameter]));
    return [
      ...[...now].flatMap(([name, { required }]) =>
        required && !before.get(name)?.required ? [`${name} is newly required`] : [],
      ),
      ...[...before].flatMap(([name, { schema = {} }]) => {
        const kept = now.get(name);
        return kept ? this.#schemas(schema, kept.schema ?? {}, name, 'request') : [`${name} was removed`];
      }),
    ];
  }

  #body({ requestBody: released }: Operation, { requestBody: today }: Operation): readonly string[] {
    if (today?.required && !released?.required) return ['a body is newly required'];
    return released ? this.#contents(released.content, today?.content, 'body', 'request') : [];
  }

  #answers({ responses: released }: Operation, { responses: today }: Operation): readonly string[] {
    return Object.entries(released).flatMap(([status, { content = {}, headers = {} }]) => {
      const now = today[status];
      if (!now) return [`response ${status} was removed`];
      const lost = Object.keys(headers).filter((header) => !Object.hasOwn(now.headers ?? {}, header));
      return [
        ...lost.map((header) => `response ${status}: header ${header} was removed`),
        ...this.#contents(content, now.content, `response ${status}`, 'response'),
      ];
    });
  }

  #credentials({ security: released = [] }: Operation, { security: today = [] }: Operation): readonly string[] {
    if (released.length === 0) return today.length === 0 ? [] : ['credentials are newly required'];
    const taken = new Set(today.map((scheme) => JSON.stringify(scheme)));
    const lost = released.map((scheme) => JSON.stringify(scheme)).filter((scheme) => !taken.has(scheme));
    return today.length === 0 ? [] : lost.map((scheme) => `credentials ${scheme} are no longer accepted`);
  }

  #contents(released: Content, today: Content | undefined, at: string, direction: Direction): readonly string[] {
    return Object.entries(released).flatMap(([type, { schema = {} }]) => {
      const now = today?.[type];
      return now ? this.#schemas(schema, now.schema ?? {}, at, direction) : [`${at}: ${type} was removed`];
    });
  }

  #schemas(released: Schema, today: Schema, at: string, direction: Direction): readonly string[] {
    const pair = `${direction} ${released.$ref} ${today.$ref}`;
    const isNamed = released.$ref !== undefined && today.$ref !== undefined;
    if (isNamed && this.#open.has(pair)) return [];
    this.#open.add(pair);
    const [before, now] = [alternatives(released, this.released), alternatives(today, this.today)];
    // Everything that clients send must still be accepted, and everything returned must still be something they know.
    const [given, taken] = direction === 'request' ? [before, now] : [now, before];
    const found = given.flatMap((one) => {
      const tries = taken.map((other) =>
        direction === 'request' ? this.#shapes(one, other, at, direction) : this.#shapes(other, one, at, direction),
      );
      return tries.reduce((best, each) => (each.length < best.length ? each : best));
    });
    this.#open.delete(pair);
    return [...new Set(found)];
  }

  #shapes(released: Schema, today: Schema, at: string, direction: Direction): readonly string[] {
    const [given, taken] = direction === 'request' ? [released, today] : [today, released];
    const isWider = taken.type === undefined || taken.type === given.type;
    if (!isWider && !(given.type === 'integer' && taken.type === 'number'))
      return [`${at} was ${released.type ?? 'anything'} and is ${today.type ?? 'anything'}`];
    const lost = (released.enum ?? []).filter((value) => today.enum && !today.enum.includes(value));
    return [
      ...lost.map((value) => `${at}: ${JSON.stringify(value)} was removed`),
      ...(direction === 'request' ? narrowed(released, today, at) : changedFormat(released, today, at)),
      ...this.#members(released, today, at, direction),
      ...(released.items && today.items ? this.#schemas(released.items, today.items, `${at}[]`, direction) : []),
    ];
  }

  #members(released: Schema, today: Schema, at: string, direction: Direction): readonly string[] {
    const { properties: now = {}, required: mustNow = [] } = today;
    const { properties: before = {}, required: mustBefore = [] } = released;
    const [must, mustToo] = direction === 'request' ? [mustNow, mustBefore] : [mustBefore, mustNow];
    const told = direction === 'request' ? 'is newly required' : 'may now be missing';
    return [
      ...must
        .filter((name) => !mustToo.includes(name) && !this.#isThereForAll(now[name]))
        .map((name) => `${at}.${name} ${told}`),
      ...Object.entries(before).flatMap(([name, schema]) => {
        const kept = now[name];
        return kept ? this.#schemas(schema, kept, `${at}.${name}`, direction) : [`${at}.${name} was removed`];
      }),
      ...this.#otherMembers(released, today, at, direction),
    ];
  }

  /** Whether the field is omitted only for a parameter that clients of the release cannot send. */
  #isThereForAll(member: Schema | undefined): boolean {
    const parameter = member?.['x-left-out-by'];
    return typeof parameter === 'string' && !this.#known.has(parameter);
  }

  #otherMembers(released: Schema, today: Schema, at: string, direction: Direction): readonly string[] {
    const { additionalProperties: before = true } = released;
    const { additionalProperties: now = true } = today;
    if (typeof before === 'object' && typeof now === 'object') return this.#schemas(before, now, `${at}.*`, direction);
    return direction === 'request' && before !== false && now !== true
      ? [`${at} no longer accepts additional fields`]
      : [];
  }
}

/** Expands a schema into the alternative shapes that it allows, with references resolved. */
function alternatives(schema: Schema, document: ApiDocument): readonly Schema[] {
  const { $ref, allOf = [], anyOf, oneOf, nullable, ...own } = schema;
  const parts = [...($ref === undefined ? [] : [named($ref, document)]), ...allOf];
  const wholes = parts.reduce<readonly Schema[]>(
    (made, part) => made.flatMap((one) => alternatives(part, document).map((other) => merged(one, other))),
    [own],
  );
  const options = (anyOf ?? oneOf)?.flatMap((option) => alternatives(option, document));
  const shapes = options ? wholes.flatMap((whole) => options.map((option) => merged(whole, option))) : wholes;
  return nullable ? [...shapes, { type: 'null' }] : shapes;
}

function named(ref: string, { components }: ApiDocument): Schema {
  const schema = components.schemas[ref.replace('#/components/schemas/', '')];
  if (!schema) throw new Error(`the document has no ${ref}`);
  return schema;
}

const merged = (one: Schema, other: Schema): Schema => ({
  ...one,
  ...other,
  ...((one.properties ?? other.properties) && { properties: { ...one.properties, ...other.properties } }),
  ...((one.required ?? other.required) && { required: [...(one.required ?? []), ...(other.required ?? [])] }),
});

const leastBounds = ['minimum', 'minLength', 'minItems', 'minProperties'];
const greatestBounds = ['maximum', 'maxLength', 'maxItems', 'maxProperties'];

function narrowed(released: Schema, today: Schema, at: string): readonly string[] {
  const boundOf = (schema: Schema, name: string, none: number): number => Number(schema[name] ?? none);
  const names = [
    ...leastBounds.filter((name) => boundOf(today, name, -Infinity) > boundOf(released, name, -Infinity)),
    ...greatestBounds.filter((name) => boundOf(today, name, Infinity) < boundOf(released, name, Infinity)),
    ...['pattern', 'multipleOf', 'uniqueItems'].filter(
      (name) => today[name] !== undefined && today[name] !== released[name],
    ),
    ...(today.format === undefined || isSameFormat(released, today) ? [] : ['format']),
    ...(today.enum && !released.enum ? ['enum'] : []),
  ];
  return names.map((name) => `${at} is more restrictive: ${name} ${JSON.stringify(today[name])}`);
}

/** Adding `int64` only says that an integer may be large. It rejects no value that JavaScript can represent. */
const isSameFormat = (released: Schema, today: Schema): boolean =>
  released.format === today.format || (released.format === undefined && today.format === 'int64');

const changedFormat = (released: Schema, today: Schema, at: string): readonly string[] =>
  isSameFormat(released, today) ? [] : [`${at} had the format ${released.format} and has ${today.format}`];

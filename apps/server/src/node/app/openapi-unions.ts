import { getSchemaPath, type OpenAPIObject } from '@nestjs/swagger';
import { operationsOf } from './openapi-examples';
import { allSchemas, type Message, namedSchemas, referencedName, type Schema } from './openapi-schemas';

/** The name of each merged schema, by the sorted names of its variants. */
const mergedNames: Readonly<Record<string, string>> = {
  'ChangesetDryRunDto or ChangesetDto': 'ChangesetResultDto',
  'ChangesetItemDto or DryRunItemDto': 'ChangesetResultItemDto',
  'ReadConfigDto or ReadSnapshotDto': 'ReadResultDto',
};

/**
 * Replaces each choice between objects by one schema with the fields of all of them. Generated Java clients cannot
 * tell such variants apart, and parse every successful response with the schema of the lowest status.
 *
 * The original stays in `x-exact-schema`, for the tests and for the types of the console and `cg`.
 */
export function mergeUnions(document: OpenAPIObject): void {
  for (const { responses } of operationsOf(document)) {
    const bodies = Object.entries(responses)
      .filter(([status]) => status.startsWith('2'))
      .flatMap(([, response]) => (response as Message).content?.['application/json'] ?? []);
    const variants = bodies.flatMap(({ schema = {} }) => variantsOf(schema));
    const [firstBody] = bodies;
    if (!firstBody || variants.length === 1) continue;
    firstBody['x-exact-schema'] = firstBody.schema;
    // This omits the arbitrary JSON of a raw read, which would make the whole response untyped.
    firstBody.schema = mergeObjects(document, variants.filter(isReference));
  }
  for (const schema of allSchemas(document)) {
    const variants = variantsOf(schema.items ?? {});
    if (variants.every(isReference)) schema.items = mergeObjects(document, variants);
  }
}

const variantsOf = (schema: Schema): readonly Schema[] => schema.oneOf ?? schema.anyOf ?? [schema];

const isReference = (schema: Schema): boolean => schema.$ref !== undefined;

const referenceTo = (name: string): Schema => ({ $ref: getSchemaPath(name) });

/** Adds the merged schema to the document, and returns a reference to it. */
function mergeObjects(document: OpenAPIObject, references: readonly Schema[]): Schema {
  const names = [...new Set(references.map(referencedName))].sort();
  const choice = names.join(' or ');
  if (names.length === 1) return referenceTo(choice);
  const mergedName = mergedNames[choice];
  if (!mergedName) throw new Error(`Add a name for "${choice}" to mergedNames`);

  const variants = names.flatMap((name) => namedSchemas(document)[name] ?? []);
  const properties: Record<string, Schema> = {};
  for (const [name, field] of variants.flatMap((variant) => Object.entries(variant.properties ?? {})))
    properties[name] = mergeFields(document, properties[name] ?? field, field);
  const required = Object.keys(properties).filter((name) => variants.every((one) => one.required?.includes(name)));
  namedSchemas(document)[mergedName] = {
    type: 'object',
    description: `Has the fields of either ${choice}.`,
    properties,
    ...(required.length > 0 && { required }),
    'x-exact-schema': { oneOf: names.map(referenceTo) },
  };
  return referenceTo(mergedName);
}

function mergeFields(document: OpenAPIObject, first: Schema, second: Schema): Schema {
  if (first.items?.$ref && second.items?.$ref)
    return { ...first, items: mergeObjects(document, [first.items, second.items]) };
  return second.nullable ? second : first;
}

import type { SchemaNode } from 'json-schema-library';
import type { Kind } from '../../json/json-tree';
import { alternativesIn, choicesIn, declaredKinds, followReference, keywordsOf, type Subschema } from './subschema';
import { initialValue } from './initial-value';

/** A type that the user can choose, and its initial value as JSON. */
export interface ValueKind {
  readonly label: string;
  readonly initial: string;
}

export const kindNames: Readonly<Record<Exclude<Kind, 'null'>, string>> = {
  string: 'Text',
  number: 'Number',
  boolean: 'Boolean',
  object: 'Object',
  array: 'List',
};

/** The types that a new value can have. There is only one unless the schema has alternatives. */
export function kindsToChoose(subschema: Subschema): readonly ValueKind[] {
  const branches = alternativesIn(subschema);
  // Offer the branches as a choice only if each one declares a type. Otherwise they just add constraints to the
  // schema's own properties.
  const isChoice =
    branches.length > 1 &&
    branches.every((branch) => declaredKinds(followReference(branch)).length > 0) &&
    !('properties' in keywordsOf(followReference(subschema))) &&
    !choicesIn(subschema);
  if (!isChoice) return [{ label: '', initial: initialValue(subschema, { isForm: true }) }];
  const labels = labelsOf(branches);
  return branches.map((branch, index) => ({
    label: labels[index] ?? '',
    initial: initialValue(branch, { isForm: true }),
  }));
}

/** The types that a currently `null` value can have. Without a schema, that is every type. */
export function nonNullKinds(subschema: Subschema): readonly ValueKind[] {
  if (alternativesIn(subschema).length > 0) return kindsToChoose(subschema);
  const declared = declaredKinds(followReference(subschema));
  const kinds = declared.length > 0 ? declared : (Object.keys(kindNames) as readonly Kind[]);
  return kinds.flatMap((kind) =>
    kind === 'null' ? [] : { label: kindNames[kind], initial: initialValue(subschema, { kind, isForm: true }) },
  );
}

/** Strategies for labelling a branch, best first. */
const labelStrategies: readonly ((branch: SchemaNode) => string | undefined)[] = [
  labelByTitle,
  labelByDiscriminator,
  labelByReference,
  labelByKind,
  (branch) => labelByTitle(branch) ?? labelByReference(branch) ?? labelByKind(branch),
  labelByFields,
];

/** Uses the first strategy that gives every branch a unique label. */
function labelsOf(branches: readonly SchemaNode[]): readonly string[] {
  for (const strategy of labelStrategies) {
    const labels = branches.map(strategy).filter((label) => label !== undefined);
    if (new Set(labels).size === branches.length) return labels;
  }
  return branches.map((branch, index) => `${index + 1}: ${labelByFields(branch) ?? ''}`);
}

function labelByTitle(branch: SchemaNode): string | undefined {
  const title: unknown = keywordsOf(branch)['title'] ?? keywordsOf(followReference(branch))['title'];
  return typeof title === 'string' && title !== '' ? title : undefined;
}

/** The value of a discriminator field, such as `type`. */
function labelByDiscriminator(branch: SchemaNode): string | undefined {
  const { properties = {} } = followReference(branch) ?? {};
  for (const property of Object.values(properties)) {
    const { const: constant, enum: values } = keywordsOf(followReference(property));
    const value: unknown = constant ?? (Array.isArray(values) && values.length === 1 ? values[0] : undefined);
    if (typeof value === 'string') return value;
  }
  return undefined;
}

function labelByReference(branch: SchemaNode): string | undefined {
  return /#\/(?:\$defs|definitions)\/([^/]+)$/.exec(String(keywordsOf(branch)['$ref']))?.[1];
}

function labelByKind(branch: SchemaNode): string | undefined {
  const [kind] = declaredKinds(followReference(branch));
  return kind && kind !== 'null' ? kindNames[kind] : undefined;
}

function labelByFields(branch: SchemaNode): string | undefined {
  const { required, properties } = keywordsOf(followReference(branch));
  const names: readonly unknown[] = Array.isArray(required) ? required : Object.keys(properties ?? {});
  return names.length > 0 ? `${labelByKind(branch)} with ${names.slice(0, 3).join(', ')}` : labelByKind(branch);
}

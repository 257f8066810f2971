import type { SchemaNode } from 'json-schema-library';
import type { Kind } from '../json/json-tree';
import type { Rules } from './field-rules';
import { alternativesIn, choicesIn, followReference, kindsIn, schemaIn } from './field-rules';
import { firstValue } from './first-value';

/** A type that the user can choose, and its initial value as JSON. */
export interface ValueKind {
  readonly label: string;
  readonly first: string;
}

export const kindNames: Readonly<Record<Exclude<Kind, 'null'>, string>> = {
  ...{ string: 'Text', number: 'Number', boolean: 'Boolean', object: 'Object', array: 'List' },
};

/** The types that a new value can have. There is only one unless the schema has alternatives. */
export function kindsToChoose(rules: Rules): readonly ValueKind[] {
  const branches = alternativesIn(rules);
  // Otherwise the branches are not types, but constraints on the schema's own properties.
  const isChoice =
    branches.length > 1 &&
    branches.every((branch) => kindsIn(followReference(branch)).length > 0) &&
    !('properties' in schemaIn(followReference(rules))) &&
    !choicesIn(rules);
  if (!isChoice) return [{ label: '', first: firstValue(rules, { isForm: true }) }];
  const labels = labelsOf(branches);
  return branches.map((branch, place) => ({
    label: labels[place] ?? '',
    first: firstValue(branch, { isForm: true }),
  }));
}

/** The types that a currently `null` value can have. Without a schema, that is every type. */
export function kindsBesideNothing(rules: Rules): readonly ValueKind[] {
  if (alternativesIn(rules).length > 0) return kindsToChoose(rules);
  const told = kindsIn(followReference(rules));
  const kinds = told.length > 0 ? told : (Object.keys(kindNames) as readonly Kind[]);
  return kinds.flatMap((kind) =>
    kind === 'null' ? [] : { label: kindNames[kind], first: firstValue(rules, { kind, isForm: true }) },
  );
}

/** Strategies for labelling a branch, best first. */
const ways: readonly ((branch: SchemaNode) => string | undefined)[] = [
  titleIn,
  constantIn,
  referenceIn,
  kindIn,
  (branch) => titleIn(branch) ?? referenceIn(branch) ?? kindIn(branch),
  membersIn,
];

/** Uses the first strategy that gives every branch a unique label. */
function labelsOf(branches: readonly SchemaNode[]): readonly string[] {
  for (const way of ways) {
    const labels = branches.map(way).filter((label) => label !== undefined);
    if (new Set(labels).size === branches.length) return labels;
  }
  return branches.map((branch, place) => `${place + 1}: ${membersIn(branch) ?? ''}`);
}

function titleIn(branch: SchemaNode): string | undefined {
  const title: unknown = schemaIn(branch)['title'] ?? schemaIn(followReference(branch))['title'];
  return typeof title === 'string' && title !== '' ? title : undefined;
}

/** The value of a discriminator field, such as `type`. */
function constantIn(branch: SchemaNode): string | undefined {
  const { properties = {} } = followReference(branch) ?? {};
  for (const member of Object.values(properties)) {
    const { const: only, enum: values } = schemaIn(followReference(member));
    const value: unknown = only ?? (Array.isArray(values) && values.length === 1 ? values[0] : undefined);
    if (typeof value === 'string') return value;
  }
  return undefined;
}

function referenceIn(branch: SchemaNode): string | undefined {
  return /#\/(?:\$defs|definitions)\/([^/]+)$/.exec(String(schemaIn(branch)['$ref']))?.[1];
}

function kindIn(branch: SchemaNode): string | undefined {
  const [kind] = kindsIn(followReference(branch));
  return kind && kind !== 'null' ? kindNames[kind] : undefined;
}

function membersIn(branch: SchemaNode): string | undefined {
  const { required, properties } = schemaIn(followReference(branch));
  const names: readonly unknown[] = Array.isArray(required) ? required : Object.keys(properties ?? {});
  return names.length > 0 ? `${kindIn(branch)} with ${names.slice(0, 3).join(', ')}` : kindIn(branch);
}

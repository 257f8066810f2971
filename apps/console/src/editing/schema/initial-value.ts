import type { JsonSchema } from 'json-schema-library';
import type { Kind } from '../../json/json-tree';
import {
  alternativesIn,
  childSubschema,
  choicesIn,
  declaredKinds,
  followReference,
  isNullable,
  keywordsOf,
  kindOfValue,
  maxSchemaDepth,
  requiresNumber,
  type Subschema,
  subschemaForValue,
  toExactJson,
} from './subschema';

const emptyValues: Readonly<Record<Kind, string>> = {
  object: '{}',
  array: '[]',
  string: '""',
  number: '0',
  boolean: 'false',
  null: 'null',
};
interface InitialValueOptions {
  /** The type to use if the schema does not specify one. */
  readonly kind?: Kind | undefined;
  readonly depth?: number;
  /** Whether the value is for a form, where a number without a suggested value starts out blank. */
  readonly isForm?: boolean;
}

const maxItems = 10;

/** The non-null subschema of a nullable field: a newly added field always gets a value. */
const nonNullSubschema = (subschema: Subschema): Subschema =>
  isNullable(subschema) ? (alternativesIn(subschema)[0] ?? subschema) : subschema;

/** The value that the schema suggests, if any: its default, its constant, its first choice, or an example. */
function suggestedValue(subschema: Subschema, kind?: Kind): string | undefined {
  const resolved = subschemaForValue(nonNullSubschema(subschema), undefined);
  const {
    default: defaultValue,
    const: constant,
    examples,
  } = { ...keywordsOf(followReference(subschema)), ...keywordsOf(resolved) };
  const allowed = kind
    ? [kind]
    : declaredKinds(resolved).filter((each, _index, all) => each !== 'null' || all.length === 1);
  const isAllowed = (value: unknown): boolean =>
    value !== undefined && (allowed.length === 0 || allowed.includes(kindOfValue(value)));
  if (isAllowed(defaultValue)) return toExactJson(defaultValue);
  if (constant !== undefined) return toExactJson(constant);
  const [choice] = choicesIn(subschema) ?? [];
  if (choice) return choice.text;
  const [example]: readonly unknown[] = Array.isArray(examples) ? examples : [];
  // An object or array example would add many values that the user did not ask for.
  return isAllowed(example) && typeof example !== 'object' ? toExactJson(example) : undefined;
}

/** Whether this is a number with no suggested value. Its input stays empty until the user types one. */
export const isBlankNumber = (subschema: Subschema): boolean =>
  requiresNumber(subschema) && alternativesIn(subschema).length < 2 && suggestedValue(subschema) === undefined;

/**
 * Returns the initial value of a new field, containing only what the schema requires. In a form, numbers with no
 * suggested value are left out.
 */
export function initialValue(
  subschema: Subschema,
  { kind, depth = 0, isForm = false }: InitialValueOptions = {},
): string {
  const suggested = suggestedValue(subschema, kind);
  if (suggested !== undefined) return suggested;
  const resolved = subschemaForValue(nonNullSubschema(subschema), undefined);
  const schema = keywordsOf(resolved);
  const allowed = declaredKinds(resolved);
  const childOptions = { depth: depth + 1, isForm };
  const chosenKind = kind ?? allowed.find((each) => each !== 'null') ?? allowed[0];
  if (depth > maxSchemaDepth) return emptyValues[chosenKind ?? 'string'];
  if (chosenKind === undefined) {
    const [branch] = alternativesIn(subschema);
    return branch ? initialValue(branch, childOptions) : emptyValues.string;
  }
  // In a form, a number starts as an empty string: the input is blank, and the node rejects it until the user enters a
  // number.
  if (chosenKind === 'number')
    return isForm && requiresNumber(subschema) ? emptyValues.string : toExactJson(initialNumber(schema));
  if (chosenKind === 'array') {
    const items = Array.from({ length: Math.min(Number(schema.minItems ?? 0), maxItems) }, (_, index) => {
      const item = childSubschema(resolved, index, []);
      // Items often have to be unique, so give each a different choice.
      return choicesIn(item)?.[index]?.text ?? initialValue(item, childOptions);
    });
    return `[${items.join(',')}]`;
  }
  if (chosenKind !== 'object') return emptyValues[chosenKind];
  const required: readonly string[] = Array.isArray(schema.required) ? schema.required : [];
  const fields = required.flatMap((name) => {
    const fieldSchema = childSubschema(resolved, name, {});
    return isForm && isBlankNumber(fieldSchema)
      ? []
      : `${JSON.stringify(name)}:${initialValue(fieldSchema, childOptions)}`;
  });
  return `{${fields.join(',')}}`;
}

/** Returns zero if the schema allows it, otherwise a number within the schema's range. */
function initialNumber({ minimum, maximum, exclusiveMinimum, exclusiveMaximum, multipleOf = 1 }: JsonSchema): number {
  const lowest = Number(minimum ?? exclusiveMinimum ?? -Infinity);
  const highest = Number(maximum ?? exclusiveMaximum ?? Infinity);
  // In draft-04, `exclusiveMinimum` and `exclusiveMaximum` are booleans that modify `minimum` and `maximum`.
  const isExclusive = (limit: unknown): boolean => limit !== undefined && limit !== false;
  const isAbove = (value: number): boolean => value > lowest || (value === lowest && !isExclusive(exclusiveMinimum));
  const isBelow = (value: number): boolean => value < highest || (value === highest && !isExclusive(exclusiveMaximum));
  const candidates = [0, lowest, lowest + multipleOf, highest, highest - multipleOf, (lowest + highest) / 2];
  return candidates.find((value) => Number.isFinite(value) && isAbove(value) && isBelow(value)) ?? 0;
}

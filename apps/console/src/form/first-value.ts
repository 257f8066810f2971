import type { JsonSchema } from 'json-schema-library';
import type { Kind } from '../json/json-tree';
import type { Rules } from './field-rules';
import {
  alternativesIn,
  choicesIn,
  mostLevels,
  followReference,
  innerRules,
  kindOfValue,
  kindsIn,
  mayBeNothing,
  refusesText,
  schemaIn,
  rulesForValue,
  toText,
} from './field-rules';

const empty: Readonly<Record<Kind, string>> = {
  ...{ object: '{}', array: '[]', string: '""', number: '0', boolean: 'false', null: 'null' },
};
interface Beginning {
  /** The type to use if the schema does not specify one. */
  readonly kind?: Kind | undefined;
  readonly depth?: number;
  readonly isForm?: boolean;
}

const mostItems = 10;

/** The non-null subschema of a nullable field: a newly added field always gets a value. */
const somethingIn = (rules: Rules): Rules => (mayBeNothing(rules) ? (alternativesIn(rules)[0] ?? rules) : rules);

/** The value that the schema suggests, if any: its default, its constant, its first choice, or an example. */
function proposedValue(rules: Rules, kind?: Kind): string | undefined {
  const own = rulesForValue(somethingIn(rules), undefined);
  const { default: usual, const: only, examples } = { ...schemaIn(followReference(rules)), ...schemaIn(own) };
  const allowed = kind ? [kind] : kindsIn(own).filter((each, _place, all) => each !== 'null' || all.length === 1);
  const isAllowed = (value: unknown): boolean =>
    value !== undefined && (allowed.length === 0 || allowed.includes(kindOfValue(value)));
  if (isAllowed(usual)) return toText(usual);
  if (only !== undefined) return toText(only);
  const [choice] = choicesIn(rules) ?? [];
  if (choice) return choice.text;
  const [example]: readonly unknown[] = Array.isArray(examples) ? examples : [];
  // An object or array example would add many values that the user did not ask for.
  return isAllowed(example) && typeof example !== 'object' ? toText(example) : undefined;
}

/** Whether this is a number with no suggested value. Its input stays empty until the user types one. */
export const isOpenNumber = (rules: Rules): boolean =>
  refusesText(rules) && alternativesIn(rules).length < 2 && proposedValue(rules) === undefined;

/**
 * Returns the initial value of a new field, containing only what the schema requires. In a form, numbers with no
 * suggested value are left out.
 */
export function firstValue(rules: Rules, { kind, depth = 0, isForm = false }: Beginning = {}): string {
  const proposed = proposedValue(rules, kind);
  if (proposed !== undefined) return proposed;
  const own = rulesForValue(somethingIn(rules), undefined);
  const schema = schemaIn(own);
  const allowed = kindsIn(own);
  const within = { depth: depth + 1, isForm };
  const first = kind ?? allowed.find((each) => each !== 'null') ?? allowed[0];
  if (depth > mostLevels) return empty[first ?? 'string'];
  if (first === undefined) {
    const [branch] = alternativesIn(rules);
    return branch ? firstValue(branch, within) : empty.string;
  }
  // In a form, a number starts as an empty string: the input is blank, and the node rejects it until the user enters a
  // number.
  if (first === 'number') return isForm && refusesText(rules) ? empty.string : toText(firstNumber(schema));
  if (first === 'array') {
    const items = Array.from({ length: Math.min(Number(schema.minItems ?? 0), mostItems) }, (_, place) => {
      const item = innerRules(own, place, []);
      // Items often have to be unique, so give each a different choice.
      return choicesIn(item)?.[place]?.text ?? firstValue(item, within);
    });
    return `[${items.join(',')}]`;
  }
  if (first !== 'object') return empty[first];
  const needed: readonly string[] = Array.isArray(schema.required) ? schema.required : [];
  const members = needed.flatMap((name) => {
    const inner = innerRules(own, name, {});
    return isForm && isOpenNumber(inner) ? [] : `${JSON.stringify(name)}:${firstValue(inner, within)}`;
  });
  return `{${members.join(',')}}`;
}

/** Zero if it is in range, otherwise some number that is. */
function firstNumber({ minimum, maximum, exclusiveMinimum, exclusiveMaximum, multipleOf = 1 }: JsonSchema): number {
  const lowest = Number(minimum ?? exclusiveMinimum ?? -Infinity);
  const highest = Number(maximum ?? exclusiveMaximum ?? Infinity);
  // In draft-04, `exclusiveMinimum` and `exclusiveMaximum` are booleans that modify `minimum` and `maximum`.
  const isOut = (limit: unknown): boolean => limit !== undefined && limit !== false;
  const isAbove = (value: number): boolean => value > lowest || (value === lowest && !isOut(exclusiveMinimum));
  const isBelow = (value: number): boolean => value < highest || (value === highest && !isOut(exclusiveMaximum));
  const near = [0, lowest, lowest + multipleOf, highest, highest - multipleOf, (lowest + highest) / 2];
  return near.find((value) => Number.isFinite(value) && isAbove(value) && isBelow(value)) ?? 0;
}

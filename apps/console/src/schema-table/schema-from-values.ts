import type { Placed } from '../json/json-tree';
import { itemsOf, kindOf, memberOf, membersOf, textOf } from '../json/json-tree';

const typeOf = (value: Placed): string => {
  const kind = kindOf(value);
  return kind === 'number' && /^-?\d+$/.test(textOf(value)) ? 'integer' : kind;
};

/**
 * Infers a schema from sample values: their type, and which fields they all have. It adds no bounds, because a sample
 * does not show the valid range.
 */
export function schemaFromValues(values: readonly Placed[]): object {
  const present = values.filter((value) => kindOf(value) !== 'null');
  const types = new Set(present.map(typeOf));
  if (types.has('number')) types.delete('integer');
  const [name, ...others] = types;
  if (name === undefined || others.length > 0) return {};
  const type = present.length < values.length ? [name, 'null'] : name;
  if (name === 'array') {
    const items = present.flatMap(itemsOf);
    return { type, ...(items.length > 0 && { items: schemaFromValues(items) }) };
  }
  if (name !== 'object') return { type };
  const names = [...new Set(present.flatMap(membersOf).map((member) => member.name))];
  const found = (member: string): readonly Placed[] => present.flatMap((value) => memberOf(value, member) ?? []);
  const required = names.filter((member) => found(member).length === present.length);
  return {
    type,
    properties: Object.fromEntries(names.map((member) => [member, schemaFromValues(found(member))])),
    ...(required.length > 0 && { required }),
  };
}

import type { JsonNode } from '../../json/json-tree';
import { itemsOf, kindOf, fieldOf, fieldsOf, textOf } from '../../json/json-tree';

const typeOf = (value: JsonNode): string => {
  const kind = kindOf(value);
  return kind === 'number' && /^-?\d+$/.test(textOf(value)) ? 'integer' : kind;
};

/**
 * Infers a schema from sample values: their type and, for objects, the fields that every sample has, which become
 * required. It adds no bounds, because samples do not show the valid range.
 */
export function schemaFromValues(values: readonly JsonNode[]): object {
  const nonNull = values.filter((value) => kindOf(value) !== 'null');
  const types = new Set(nonNull.map(typeOf));
  if (types.has('number')) types.delete('integer');
  const [typeName, ...otherTypes] = types;
  if (typeName === undefined || otherTypes.length > 0) return {};
  const type = nonNull.length < values.length ? [typeName, 'null'] : typeName;
  if (typeName === 'array') {
    const items = nonNull.flatMap(itemsOf);
    return { type, ...(items.length > 0 && { items: schemaFromValues(items) }) };
  }
  if (typeName !== 'object') return { type };
  const names = [...new Set(nonNull.flatMap(fieldsOf).map((field) => field.name))];
  const valuesOf = (field: string): readonly JsonNode[] => nonNull.flatMap((value) => fieldOf(value, field) ?? []);
  const required = names.filter((field) => valuesOf(field).length === nonNull.length);
  return {
    type,
    properties: Object.fromEntries(names.map((field) => [field, schemaFromValues(valuesOf(field))])),
    ...(required.length > 0 && { required }),
  };
}

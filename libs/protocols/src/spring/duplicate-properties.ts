import {
  appendToken,
  isJsonArray,
  isJsonObject,
  isSameJsonValue,
  isSecretOrTemplate,
  jsonText,
  type JsonValue,
  shorten,
} from '@config-guardian/values';
import { relaxedName, rootNameOf, servedValueOf, suffixOfField } from './flatten';
import { SizeBudget } from './size-budget';
import { SpringError } from './spring-error';

const maxListed = 10;
const maxNamedFields = 10;

interface Field {
  readonly name: string;
  readonly pointer: string;
  readonly value: JsonValue;
}

type Group = [Field, ...Field[]];

/** `/a.b` and `/a/b` are different fields but one Spring property, and so are `/pool-size` and `/poolSize`. */
export function describeDuplicateProperties(key: string, content: JsonValue): readonly string[] {
  const duplicates = groupFields(content).filter(hidesField);
  const lines = duplicates.slice(0, maxListed).map((fields) => {
    const pointers = fields
      .slice(0, maxNamedFields)
      .map(({ pointer }) => pointer)
      .join(' and ');
    const winner = findWinner(fields);
    return (
      `In ${key}, ${shorten(pointers)} are the same Spring property, ${shorten((winner ?? fields[0]).name)}. ` +
      `Spring clients get only ${shorten(winner?.pointer ?? 'one of them')}.`
    );
  });
  if (duplicates.length > maxListed)
    lines.push(`In total, ${key} has ${duplicates.length} duplicate Spring properties.`);
  return lines;
}

/** An import writes several spellings with one value on purpose, because they may be keys of a map. */
const hidesField = ([first, ...others]: Group): boolean =>
  others.some(({ name, value }) => name === first.name || !isSameJsonValue(value, first.value));

/** Only the last field of one spelling is served. Among several spellings, Spring Boot prefers kebab case. */
function findWinner(fields: Group): Field | undefined {
  if (fields.every(({ name }) => name === fields[0].name)) return fields.at(-1);
  const canonical = fields.filter(({ name }) => !/[A-Z_]/.test(name));
  return canonical.length === 1 ? canonical[0] : undefined;
}

/** A property name as relaxed binding sees it. Each has one ID, whichever fields spell it. */
interface RelaxedName {
  readonly id: number;
  /** Set if the name has a `[` without a `]`, so that the text that follows is exact too. */
  readonly endsInBrackets: boolean;
}

/** Identifies names segment by segment. Reading the whole name of each value would cost its length for each of them. */
class RelaxedNames {
  static readonly empty: RelaxedName = { id: 0, endsInBrackets: false };
  readonly #idsByParentAndSegment = new Map<string, number>();

  append(parent: RelaxedName, suffix: string): RelaxedName {
    const opening = parent.endsInBrackets ? '[' : '';
    const text = relaxedName(opening + suffix);
    let { id } = parent;
    for (const segment of text.slice(opening.length).match(/[.[][^.[]*|[^.[]+/g) ?? []) id = this.#idOf(id, segment);
    return { id, endsInBrackets: text.lastIndexOf('[') > text.lastIndexOf(']') };
  }

  #idOf(parentId: number, segment: string): number {
    const key = `${parentId} ${segment}`;
    const id = this.#idsByParentAndSegment.get(key) ?? this.#idsByParentAndSegment.size + 1;
    this.#idsByParentAndSegment.set(key, id);
    return id;
  }
}

/** Groups the fields by property name. Returns none for content that is too large to be served to Spring clients. */
function groupFields(content: JsonValue): readonly Group[] {
  const budget = new SizeBudget();
  const names = new RelaxedNames();
  const groups = new Map<number, Group>();
  const add = (field: Field, { id }: RelaxedName): void => {
    budget.addProperty(field.name);
    const group = groups.get(id);
    if (group) group.push(field);
    else groups.set(id, [field]);
  };
  const visit = ({ name, pointer, value }: Field, relaxed: RelaxedName): void => {
    const visitChild = (token: string | number, suffix: string, child: JsonValue): void =>
      visit({ name: name + suffix, pointer: appendToken(pointer, token), value: child }, names.append(relaxed, suffix));
    // Services get a string in place of a reference or a template.
    if (isSecretOrTemplate(value)) add({ name, pointer, value: jsonText(value) }, relaxed);
    else if (isJsonObject(value))
      for (const [field, child] of Object.entries(value)) visitChild(field, suffixOfField(name, field), child);
    else if (isJsonArray(value) && value.length > 0)
      for (const [index, item] of value.entries()) visitChild(index, `[${index}]`, item);
    else add({ name, pointer, value: servedValueOf(value) }, relaxed);
  };
  try {
    const name = rootNameOf(content);
    visit({ name, pointer: '', value: content }, names.append(RelaxedNames.empty, name));
    return [...groups.values()];
  } catch (error) {
    if (error instanceof SpringError) return [];
    throw error;
  }
}

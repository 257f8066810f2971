import { shorten } from '@config-guardian/values';
import type { Placed } from '../json/json-tree';
import { itemsOf, kindOf, membersOf, textOf } from '../json/json-tree';
import { secretIn } from '../json/secret-references';

const mostParts = 6;
const longest = 120;

/** Summarizes a value on one line, for a table cell. */
export function briefOf(placed: Placed): string {
  const kind = kindOf(placed);
  switch (kind) {
    case 'string':
      return shorten(String(placed.node.value), longest);
    case 'number':
      return textOf(placed);
    case 'boolean':
      return placed.node.value === true ? 'on' : 'off';
    case 'null':
      return 'not set';
    case 'array':
      return shorten(itemsOf(placed).slice(0, mostParts).map(briefOf).join(', '), longest);
    case 'object': {
      const secret = secretIn(placed);
      if (secret !== undefined) return shorten(`secret ${secret}`, longest);
      const members = membersOf(placed).slice(0, mostParts);
      return shorten(members.map((member) => `${member.name}: ${briefOf(member)}`).join(', '), longest);
    }
    default:
      return kind satisfies never;
  }
}

const compared = 200;
const mostColumns = 5;
/** Fields that usually identify a list entry. */
const naming = /^(?:id|key|code|name|title|label|slug)$/i;
const maybeNaming = /(?:[iI]d|[nN]ame|[kK]ey)$/;
/** Strings at least this long are treated as descriptions. */
const longText = 60;

/**
 * Picks the most informative fields as table columns: the identifying field first, then the fields that vary most, in
 * document order.
 */
export function columnsFor(entries: readonly Placed[]): readonly string[] {
  const sample = entries.slice(0, compared);
  const values = new Map<string, Placed[]>();
  for (const member of sample.flatMap(membersOf)) values.set(member.name, [...(values.get(member.name) ?? []), member]);
  const names = [...values.keys()];
  const worth = new Map(
    [...values].map(([name, found]) => {
      const variety = new Set(found.map(textOf)).size / sample.length;
      const isShort = found.every((value) => !value.node.children && value.node.length < longText);
      const bonus = naming.test(name) ? 2 : maybeNaming.test(name) ? 0.5 : 0;
      return [name, (variety + found.length / sample.length) * (isShort ? 1 : 0.5) + bonus];
    }),
  );
  const [first, ...others] = names.toSorted((a, b) => (worth.get(b) ?? 0) - (worth.get(a) ?? 0)).slice(0, mostColumns);
  return first === undefined ? [] : [first, ...others.toSorted((a, b) => names.indexOf(a) - names.indexOf(b))];
}

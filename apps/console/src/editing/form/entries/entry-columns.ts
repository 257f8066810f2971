import { shorten } from '@config-guardian/values';
import { fieldsOf, itemsOf, type JsonNode, kindOf, textOf } from '../../../json/json-tree';
import { referencedSecret, templateIn } from '../../../json/secret-references';

const maxSummarizedChildren = 6;
const maxLength = 120;

/** Summarizes a value on one line, for a table cell. */
export function summarize(json: JsonNode, isPlainData: boolean): string {
  const kind = kindOf(json);
  switch (kind) {
    case 'string':
      return shorten(String(json.node.value), maxLength);
    case 'number':
      return textOf(json);
    case 'boolean':
      return json.node.value === true ? 'on' : 'off';
    case 'null':
      return 'not set';
    case 'array':
      return shorten(
        itemsOf(json)
          .slice(0, maxSummarizedChildren)
          .map((item) => summarize(item, isPlainData))
          .join(', '),
        maxLength,
      );
    case 'object': {
      const secret = referencedSecret(json);
      if (secret !== undefined) return shorten(`secret ${secret}`, maxLength);
      const template = isPlainData ? undefined : templateIn(json);
      if (template !== undefined) return shorten(template, maxLength);
      const fields = fieldsOf(json).slice(0, maxSummarizedChildren);
      return shorten(fields.map((field) => `${field.name}: ${summarize(field, isPlainData)}`).join(', '), maxLength);
    }
    default:
      return kind satisfies never;
  }
}

const sampleSize = 200;
const maxColumns = 5;
/** Fields that usually identify a list entry. */
const identifierName = /^(?:id|key|code|name|title|label|slug)$/i;
const identifierSuffix = /(?:[iI]d|[nN]ame|[kK]ey)$/;
/** Strings at least this long are treated as descriptions. */
const longTextLength = 60;

/**
 * Picks the most informative fields as table columns: the identifying field first, then the fields that vary most, in
 * document order.
 */
export function columnsFor(entries: readonly JsonNode[]): readonly string[] {
  const sample = entries.slice(0, sampleSize);
  const values = new Map<string, JsonNode[]>();
  for (const field of sample.flatMap(fieldsOf)) values.set(field.name, [...(values.get(field.name) ?? []), field]);
  const names = [...values.keys()];
  const scores = new Map(
    [...values].map(([name, occurrences]) => {
      const variety = new Set(occurrences.map(textOf)).size / sample.length;
      const isShort = occurrences.every((value) => !value.node.children && value.node.length < longTextLength);
      const bonus = identifierName.test(name) ? 2 : identifierSuffix.test(name) ? 0.5 : 0;
      return [name, (variety + occurrences.length / sample.length) * (isShort ? 1 : 0.5) + bonus];
    }),
  );
  const [first, ...others] = names.toSorted((a, b) => (scores.get(b) ?? 0) - (scores.get(a) ?? 0)).slice(0, maxColumns);
  return first === undefined ? [] : [first, ...others.toSorted((a, b) => names.indexOf(a) - names.indexOf(b))];
}

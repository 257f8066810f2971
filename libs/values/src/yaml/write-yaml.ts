import { defineScalarTag, dump, DUMP_SCHEMA, NOT_RESOLVED, SCALAR_STYLE, visit } from 'js-yaml';
import type { Document } from 'js-yaml';
import { KeptNumber } from '../json/json-text';
import type { JsonValue } from '../json/json-value';
import { isNumberToAll, isTextToAll } from './plain-scalar';

const floatTag = 'tag:yaml.org,2002:float';

const numberTag = defineScalarTag(floatTag, {
  implicit: true,
  // The library puts quotes around a text that any tag takes for its own.
  resolve: (source) => (isTextToAll(source) ? NOT_RESOLVED : source),
  identify: (value) => typeof value === 'number' || value instanceof KeptNumber,
  represent: (value: number | KeptNumber) => (value instanceof KeptNumber ? value.text : String(value)),
});
/** `numberTag` writes whole numbers too. */
const noWholeNumbers = defineScalarTag('tag:yaml.org,2002:int', { resolve: () => NOT_RESOLVED, identify: () => false });

const options = {
  schema: DUMP_SCHEMA.withTags(noWholeNumbers, numberTag),
  // Repeated values are written in full and lines are not folded, so that a diff by lines shows what has changed.
  noRefs: true,
  lineWidth: -1,
  quoteStyle: 'double',
  transform: clarify,
} as const;

/** Decides what the library would write so that only some readers understand it as it is meant. */
function clarify(documents: Document[]): void {
  visit(documents, (node, { depth }) => {
    if (node.kind !== 'scalar') return;
    // 1e-9 is a text in YAML 1.1, unless a tag says what it is.
    if (node.tag === floatTag && !isNumberToAll(node.value)) Object.assign(node, { tag: '!!float', tagged: true });
    // In a block at the top they disagree how many spaces are indentation.
    else if (depth === 0 && /^\s/.test(node.value)) node.style = SCALAR_STYLE.DOUBLE_QUOTED;
  });
}

/**
 * Writes YAML 1.2 that readers of YAML 1.1 understand in the same way. Numbers stay as they were written. The text ends
 * with a line break. Values from `flowLevel` down are written on one line.
 */
export const yamlText = (value: JsonValue, { flowLevel = -1 } = {}): string =>
  dump(value, { ...options, flowLevel }).replace(/(?<=\n)\.\.\.\n$/, '');

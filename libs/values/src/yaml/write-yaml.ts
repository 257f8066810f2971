import { defineScalarTag, dump, DUMP_SCHEMA, NOT_RESOLVED, SCALAR_STYLE, visit } from 'js-yaml';
import type { Document } from 'js-yaml';
import { KeptNumber } from '../json/json-text';
import type { JsonValue } from '../json/json-value';
import { isNumberToAll, isTextToAll } from './plain-scalar';

const floatTag = 'tag:yaml.org,2002:float';

const numberTag = defineScalarTag(floatTag, {
  implicit: true,
  // The library quotes any string that a tag would resolve.
  resolve: (source) => (isTextToAll(source) ? NOT_RESOLVED : source),
  identify: (value) => typeof value === 'number' || value instanceof KeptNumber,
  represent: (value: number | KeptNumber) => (value instanceof KeptNumber ? value.text : String(value)),
});
/** `numberTag` writes integers too. */
const noWholeNumbers = defineScalarTag('tag:yaml.org,2002:int', { resolve: () => NOT_RESOLVED, identify: () => false });

const options = {
  schema: DUMP_SCHEMA.withTags(noWholeNumbers, numberTag),
  // No aliases and no line folding, so that a line diff shows what changed.
  noRefs: true,
  lineWidth: -1,
  quoteStyle: 'double',
  transform: clarify,
} as const;

/** Adjusts the output wherever parsers would otherwise disagree about it. */
function clarify(documents: Document[]): void {
  visit(documents, (node, { depth }) => {
    if (node.kind !== 'scalar') return;
    // 1e-9 is a string in YAML 1.1 unless it is tagged.
    if (node.tag === floatTag && !isNumberToAll(node.value)) Object.assign(node, { tag: '!!float', tagged: true });
    // Parsers disagree about the indentation of a top-level block scalar.
    else if (depth === 0 && /^\s/.test(node.value)) node.style = SCALAR_STYLE.DOUBLE_QUOTED;
  });
}

/**
 * Writes YAML 1.2 that YAML 1.1 parsers read the same way. Numbers keep their notation. The text ends with a line
 * break. Values at or below `flowLevel` are written on one line.
 */
export const yamlText = (value: JsonValue, { flowLevel = -1 } = {}): string =>
  dump(value, { ...options, flowLevel }).replace(/(?<=\n)\.\.\.\n$/, '');

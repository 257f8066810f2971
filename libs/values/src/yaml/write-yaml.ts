import { defineScalarTag, type Document, dump, DUMP_SCHEMA, NOT_RESOLVED, SCALAR_STYLE, visit } from 'js-yaml';
import { RawNumber } from '../json/json-text';
import type { JsonValue } from '../json/json-value';
import { isPortableNumber, isPortableString } from './plain-scalar';
import { depthOptions } from './yaml-events';

const floatTag = 'tag:yaml.org,2002:float';

const numberTag = defineScalarTag(floatTag, {
  implicit: true,
  // The library quotes any string that a tag would resolve.
  resolve: (source) => (isPortableString(source) ? NOT_RESOLVED : source),
  identify: (value) => typeof value === 'number' || value instanceof RawNumber,
  represent: (value: number | RawNumber) => (value instanceof RawNumber ? value.text : String(value)),
});
/** Disables the library's integer tag, because `numberTag` writes integers too. */
const disabledIntTag = defineScalarTag('tag:yaml.org,2002:int', { resolve: () => NOT_RESOLVED, identify: () => false });

const options = {
  ...depthOptions,
  schema: DUMP_SCHEMA.withTags(disabledIntTag, numberTag),
  // No aliases and no line folding, so that a line diff shows what changed.
  noRefs: true,
  lineWidth: -1,
  quoteStyle: 'double',
  transform: disambiguate,
} as const;

/** Adjusts the output wherever parsers would otherwise disagree about it. */
function disambiguate(documents: Document[]): void {
  visit(documents, (node, { depth }) => {
    if (node.kind !== 'scalar') return;
    // 1e-9 is a string in YAML 1.1 unless it is tagged.
    if (node.tag === floatTag && !isPortableNumber(node.value)) Object.assign(node, { tag: '!!float', tagged: true });
    // Ruby merges a "<<" key even if it is quoted, unless it is tagged.
    else if (node.value === '<<')
      Object.assign(node, { tag: '!!str', tagged: true, style: SCALAR_STYLE.DOUBLE_QUOTED });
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

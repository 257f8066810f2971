import { isMap, isPair, isScalar, isSeq, parseDocument } from 'yaml';
import { readYaml, YamlSyntaxError, yamlText } from '@config-guardian/values/yaml';
import { isSameJsonValue } from '@config-guardian/values';
import { cannotEditInPlaceMessage, type FileFormat, FormatError, parsesTo } from './file-format';
import { editYaml } from './yaml-edits';
import { indexYamlLines } from './yaml-lines';

/** The failsafe schema leaves all scalars as strings. The check for duplicate keys takes quadratic time. */
const parseOptions = { schema: 'failsafe', merge: true, uniqueKeys: false, prettyErrors: false } as const;

/**
 * YAML with comments, anchors and merge keys. Syntax that other parsers interpret differently is rejected with its line
 * number.
 */
export const yamlFile: FileFormat = {
  read(text) {
    try {
      return readYaml(text).value;
    } catch (error) {
      if (error instanceof YamlSyntaxError) throw new FormatError(`${error.message}.`, error.line);
      throw error;
    }
  },
  write: yamlText,
  edit(text, value) {
    const before = yamlFile.read(text);
    if (isSameJsonValue(before, value)) return text;
    const [document, emptyDocument] = splitEmptyDocument(text);
    if (emptyDocument !== '') return yamlFile.edit(document, value) + emptyDocument;
    for (const edited of editYaml(text, before, value)) {
      // A string at the end of the file may need a final line break that the file did not have.
      const validText = [edited, `${edited}\n`].find((candidate) => parsesTo(yamlFile, candidate, value));
      if (validText !== undefined) return endsInBlock(validText) ? `${validText}\n` : validText;
    }
    throw new FormatError(cannotEditInPlaceMessage);
  },
  indexLines: indexYamlLines,
};

/** Splits off a final `---` that only comments follow, because the `yaml` package rejects it as a second document. */
function splitEmptyDocument(text: string): readonly [document: string, emptyDocument: string] {
  const start = [...text.matchAll(/^---(?=\s|$)/gm)].at(-1)?.index ?? text.length;
  const hasContent = /^(?!\.\.\.(?:\s|$))[ \t]*[^\s#]/m.test(text.slice(start + '---'.length));
  return hasContent ? [text, ''] : [text.slice(0, start), text.slice(start)];
}

/**
 * Whether the text ends inside a block scalar without a final line break. Our parser adds a line break to such a
 * value, but PyYAML does not.
 */
function endsInBlock(text: string): boolean {
  if (text.endsWith('\n') || !/[|>]/.test(text)) return false;
  let node: unknown = parseDocument(text, parseOptions).contents;
  while (isMap(node) || isSeq(node)) {
    const last: unknown = node.items.at(-1);
    node = isPair(last) ? last.value : last;
  }
  if (!isScalar(node) || node.range?.[1] !== text.length) return false;
  return node.type?.startsWith('BLOCK') === true && String(node.value).endsWith('\n');
}

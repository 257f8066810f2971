import type { Document, Node } from 'yaml';
import { isMap, isPair, isScalar, isSeq, parseDocument } from 'yaml';
import { readYaml, YamlSyntaxError, yamlText } from '@config-guardian/values/yaml';
import { isSameJsonValue } from '@config-guardian/values';
import type { FileFormat } from './file-format';
import { lineAt, FormatError, cannotEditInPlaceMessage, parsesTo } from './file-format';
import { editYaml } from './yaml-edits';

/** The failsafe schema leaves all scalars as strings. */
const parseOptions = { schema: 'failsafe', merge: true, uniqueKeys: true, prettyErrors: false } as const;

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
  lineOf(text, tokens) {
    const document = parse(splitEmptyDocument(text)[0]);
    for (let length = tokens.length; length > 0; length--) {
      const { key, node } = locate(document, tokens.slice(0, length));
      const offset = (key ?? node)?.range?.[0];
      if (offset !== undefined) return lineAt(text, offset);
    }
    return lineAt(text, document.contents?.range?.[0] ?? 0);
  },
};

/** Splits off a final `---` that only comments follow, because the `yaml` package rejects it as a second document. */
function splitEmptyDocument(text: string): readonly [document: string, emptyDocument: string] {
  const start = [...text.matchAll(/^---(?=\s|$)/gm)].at(-1)?.index ?? text.length;
  const hasContent = /^(?!\.\.\.(?:\s|$))[ \t]*[^\s#]/m.test(text.slice(start + '---'.length));
  return hasContent ? [text, ''] : [text.slice(0, start), text.slice(start)];
}

function parse(text: string): Document.Parsed {
  const document = parseDocument(text, parseOptions);
  const [error] = document.errors;
  if (error) throw new FormatError(`${error.message.replace(/[.]$/, '')}.`, lineAt(text, error.pos[0]));
  return document;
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

interface NodeLocation {
  readonly key?: Node;
  readonly node?: Node;
}

function locate(document: Document.Parsed, tokens: readonly string[]): NodeLocation {
  let location: NodeLocation = document.contents === null ? {} : { node: document.contents };
  for (const token of tokens) location = findChild(location.node, token);
  return location;
}

function findChild(parent: Node | undefined, token: string): NodeLocation {
  if (isSeq(parent)) return { node: parent.items[Number(token)] as Node };
  if (!isMap(parent)) return {};
  const pair = parent.items.find(({ key }) => isScalar(key) && String(key.value) === token);
  return { key: pair?.key as Node, node: pair?.value as Node };
}

import { createScanner, findNodeAtLocation, type Node, parseTree } from 'jsonc-parser';
import {
  diffJson,
  indentJson,
  jsonText,
  type JsonValue,
  MalformedJson,
  maxFileDepth,
  parseJson,
  type PatchOperation,
  tokensOf,
  tooDeepMessage,
  UnrepresentableJson,
} from '@config-guardian/values';
import { insertChildren, removeChild } from './json-edits';
import {
  cannotEditInPlaceMessage,
  type FileFormat,
  FormatError,
  indexLineStarts,
  lineAt,
  parsesTo,
} from './file-format';

/** JSON, with comments and trailing commas. */
export const jsonFile: FileFormat = {
  read(text) {
    try {
      return parseJson(blankOutJsoncSyntax(text), { maxDepth: maxFileDepth });
    } catch (error) {
      const [first] = error instanceof UnrepresentableJson ? error.problems : [];
      if (!first) {
        if (!(error instanceof MalformedJson)) throw error;
        throw new FormatError(`${error.reason}.`, error.position?.line);
      }
      const line = jsonFile.indexLines(text)(tokensOf(first.pointer) ?? []);
      throw new FormatError(`${first.pointer} ${first.message}.`, line);
    }
  },
  write: (value) => `${indentJson(jsonText(value))}\n`,
  edit(text, value) {
    const { patch } = diffJson(jsonFile.read(text), value, { maxBytes: Infinity });
    let edited = text;
    // Batch operations that do not shift each other's offsets, so that the text is parsed once per batch.
    for (let at = 0; at < patch.length;) {
      const end = patch.findIndex((operation, index) => index > at && !canBatch(patch[at], operation));
      const batch = patch.slice(at, end < 0 ? patch.length : end);
      edited = batch[0]?.op === 'replace' ? replaceValues(edited, batch) : addOrRemove(edited, batch);
      at += batch.length;
    }
    if (!parsesTo(jsonFile, edited, value)) throw new FormatError(cannotEditInPlaceMessage);
    return edited;
  },
  indexLines(text) {
    const tree = parseTree(text, [], { allowTrailingComma: true });
    const lineAtOffset = indexLineStarts(text);
    return (tokens) => {
      if (!tree) return 1;
      let node = tree;
      for (const token of tokens) {
        const child = findNodeAtLocation(node, [node.type === 'array' ? Number(token) : token]);
        if (!child) break;
        node = child;
      }
      return lineAtOffset((node.parent?.type === 'property' ? node.parent : node).offset);
    };
  },
};

/**
 * Replaces comments and trailing commas with spaces, which preserves all offsets. Rejects nesting that would overflow
 * the stack of `parseTree`.
 */
function blankOutJsoncSyntax(text: string): string {
  const scanner = createScanner(text, false);
  const blankRanges: { readonly at: number; readonly end: number }[] = [];
  let [commaOffset, previousToken] = [-1, ''];
  let depth = 0;
  for (;;) {
    scanner.scan();
    const at = scanner.getTokenOffset();
    const end = at + scanner.getTokenLength();
    if (at === end) break;
    const token = text.slice(at, end);
    if (token.trim() === '') continue;
    if (token === '{' || token === '[') depth++;
    if (token === '}' || token === ']') depth--;
    if (depth > maxFileDepth) throw new FormatError(`${tooDeepMessage}.`, lineAt(text, at));
    if (/^\/[/*]/.test(token)) blankRanges.push({ at, end });
    else {
      if ((token === '}' || token === ']') && commaOffset >= 0)
        blankRanges.push({ at: commaOffset, end: commaOffset + 1 });
      // Keep a comma that has no value before it, so that the parser reports it.
      commaOffset = token === ',' && !/^[[{,]?$/.test(previousToken) ? at : -1;
      previousToken = token;
    }
  }
  let [result, from] = ['', 0];
  for (const { at, end } of blankRanges.sort((a, other) => a.at - other.at)) {
    result += text.slice(from, at) + text.slice(at, end).replace(/[^\n]/g, ' ');
    from = end;
  }
  return result + text.slice(from);
}

function replaceValues(text: string, operations: readonly PatchOperation[]): string {
  const tree = treeOf(text);
  const edits = operations.map((operation) => ({
    node: nodeAt(tree, tokensOf(operation.path) ?? []),
    value: 'value' in operation ? operation.value : null,
  }));
  let [edited, copiedUpTo] = ['', 0];
  for (const { node, value } of edits.sort((a, other) => a.node.offset - other.node.offset)) {
    edited += text.slice(copiedUpTo, node.offset) + serializeAt(text, node.offset, value);
    copiedUpTo = node.offset + node.length;
  }
  return edited + text.slice(copiedUpTo);
}

const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/'));

/**
 * Replacements can be batched, and so can fields of one object. Array operations cannot, because they shift indexes.
 */
function canBatch(first: PatchOperation | undefined, other: PatchOperation): boolean {
  if (first?.op !== other.op) return false;
  if (other.op === 'replace') return true;
  return parentOf(first.path) === parentOf(other.path) && ![first, other].some(({ path }) => /[/]\d+$/.test(path));
}

/** Adds or removes one array item, or several fields of one object. */
function addOrRemove(text: string, operations: readonly PatchOperation[]): string {
  const [{ op, path } = { op: 'remove', path: '' }] = operations;
  const parent = nodeAt(treeOf(text), (tokensOf(path) ?? []).slice(0, -1));
  const names = operations.map((operation) => tokensOf(operation.path)?.at(-1) ?? '');
  if (op === 'remove')
    return names
      .map((name) => childIndex(parent, name))
      .sort((a, other) => other - a)
      .reduce((edited, index) => removeChild(edited, parent, index), text);
  const isList = parent.type === 'array';
  const insertIndex = isList ? Number(names[0]) : (parent.children?.length ?? 0);
  return insertChildren(text, parent, insertIndex, (offset) =>
    operations.map((operation, at) => {
      const name = isList ? '' : `${JSON.stringify(names[at])}: `;
      return name + serializeAt(text, offset, 'value' in operation ? operation.value : null);
    }),
  );
}

function treeOf(text: string): Node {
  const tree = parseTree(text, [], { allowTrailingComma: true });
  if (!tree) throw new FormatError('The file is empty. Expected a JSON value.');
  return tree;
}

function nodeAt(tree: Node, tokens: readonly string[]): Node {
  const node = findNodeAtLocation(tree, toNodePath(tree, tokens));
  if (!node) throw new Error(`No value at /${tokens.join('/')}`);
  return node;
}

/** Converts pointer tokens to a jsonc-parser path, where array indexes are numbers. */
function toNodePath(tree: Node, tokens: readonly string[]): (string | number)[] {
  const path: (string | number)[] = [];
  for (const token of tokens) path.push(findNodeAtLocation(tree, path)?.type === 'array' ? Number(token) : token);
  return path;
}

const childIndex = (parent: Node, token: string): number =>
  parent.type === 'array'
    ? Number(token)
    : (parent.children ?? []).findIndex(({ children }) => children?.[0]?.value === token);

/** Serializes a value with the indentation that the file uses at this offset. */
function serializeAt(text: string, offset: number, value: JsonValue): string {
  const line = text.slice(text.lastIndexOf('\n', offset - 1) + 1, offset);
  const indent = /^[ \t]*/.exec(line)?.[0] ?? '';
  const indentUnit = /^[ \t]+(?=\S)/m.exec(text)?.[0] ?? '  ';
  return indentJson(jsonText(value)).replace(
    /\n( *)/g,
    (_, { length }) => `\n${indent}${indentUnit.repeat(length / 2)}`,
  );
}

import type { ESTree } from 'rolldown/utils';
import { parseAst } from 'rolldown/parseAst';

export type Node = ESTree.Node;

/** These fields of a syntax node describe types or formatting. */
const erasedFields = new Set([
  'accessibility',
  'definite',
  'implements',
  'override',
  'raw',
  'readonly',
  'returnType',
  'superTypeArguments',
  'typeAnnotation',
  'typeArguments',
  'typeParameters',
]);
const typeWrappers = new Set(['TSAsExpression', 'TSSatisfiesExpression', 'TSNonNullExpression']);
const typeDeclarations = new Set(['TSInterfaceDeclaration', 'TSTypeAliasDeclaration']);

const isNode = (value: unknown): value is Node => typeof value === 'object' && value !== null && 'type' in value;

/** Parses TypeScript without its types, and without the list items for which `omits` returns true. */
export function parseCode(source: string, omits: (node: Node) => boolean): readonly Node[] {
  const isKept = (item: unknown): boolean => !isNode(item) || !(typeDeclarations.has(item.type) || omits(item));

  function erase(value: unknown): unknown {
    if (Array.isArray(value)) return value.filter(isKept).map(erase);
    if (!isNode(value)) return value;
    if (typeWrappers.has(value.type)) return erase((value as ESTree.TSAsExpression).expression);
    const erased: Record<string, unknown> = {};
    for (const [name, field] of Object.entries(value)) {
      const isOptionalParameter = name === 'optional' && value.type === 'Identifier';
      if (!erasedFields.has(name) && !isOptionalParameter) erased[name] = erase(field);
    }
    return erased;
  }

  return erase(parseAst(source, { lang: 'ts' }).body) as Node[];
}

/** Visits a node and its descendants, parents first. `field` is the parent's field that holds the node. */
export function walk(
  node: Node,
  visit: (node: Node, parent: Node | undefined, field: string) => void,
  parent?: Node,
  field = '',
): void {
  visit(node, parent, field);
  for (const [name, value] of Object.entries(node)) {
    for (const child of Array.isArray(value) ? value : [value]) if (isNode(child)) walk(child, visit, node, name);
  }
}

/** Returns true for the `b` in `a.b` and in `{ b: a }`, which is not a variable. */
export const isPropertyName = (parent: Node | undefined, field: string): boolean =>
  ['property', 'key'].includes(field) && parent !== undefined && 'computed' in parent && !parent.computed;

export const nameOf = (node: Node): string => (node.type === 'Identifier' ? node.name : '');

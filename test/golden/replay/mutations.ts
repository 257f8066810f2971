import { findFrozenLogic, readSource } from '../frozen/frozen-code';
import { isPropertyName, nameOf, type Node, walk } from '../frozen/syntax-tree';

/** An expression of the frozen code, and the ways to change it. */
export interface Site {
  readonly file: string;
  /** The text of the whole file. */
  readonly source: string;
  readonly node: Node;
  readonly replacements: readonly string[];
  /** Set for the right side of `<` and similar operators. */
  readonly comparedWith?: Node;
}

const swappedOperators: Readonly<Record<string, string>> = {
  '<': '<=',
  '<=': '<',
  '>': '>=',
  '>=': '>',
  '===': '!==',
  '!==': '===',
  '+': '-',
  '-': '+',
  '*': '+',
  '/': '*',
  '%': '*',
};
const swappedMethods = new Map([
  ['some', 'every'],
  ['every', 'some'],
  ['min', 'max'],
  ['max', 'min'],
  ['find', 'findLast'],
  ['startsWith', 'endsWith'],
]);
const removableMethods = new Set([
  'filter',
  'slice',
  'sort',
  'toSorted',
  'toReversed',
  'reverse',
  'trim',
  'toLowerCase',
]);

function replacementsOf(node: Node, source: string): readonly string[] {
  const text = ({ start, end }: Node): string => source.slice(start, end);
  const withPart = (part: Pick<Node, 'start' | 'end'>, replacement: string): string =>
    source.slice(node.start, part.start) + replacement + source.slice(part.end, node.end);
  switch (node.type) {
    case 'BinaryExpression': {
      const operator = swappedOperators[node.operator];
      return operator ? [`(${text(node.left)}) ${operator} (${text(node.right)})`] : [];
    }
    case 'LogicalExpression':
      return [text(node.left), text(node.right)];
    case 'UnaryExpression':
      return node.operator === '!' ? [text(node.argument)] : [];
    case 'Literal':
      if (typeof node.value === 'number') return [String(node.value + 1)];
      if (typeof node.value === 'boolean') return [String(!node.value)];
      return typeof node.value === 'string' ? [JSON.stringify(`${node.value}X`)] : [];
    case 'TemplateLiteral':
      return [`${text(node)} + 'X'`];
    case 'ObjectExpression':
      return node.properties.map((property) => withPart(property, '...{}'));
    case 'CallExpression': {
      // A part of an optional chain cannot be wrapped in parentheses.
      if (node.callee.type !== 'MemberExpression' || text(node.callee).includes('?.')) return [];
      const { object, property } = node.callee;
      if (removableMethods.has(nameOf(property))) return [text(object)];
      const method = swappedMethods.get(nameOf(property));
      return method ? [withPart(property, method)] : [];
    }
    default:
      return [];
  }
}

function replacementsByPosition(node: Node, parent: Node | undefined, field: string): readonly string[] {
  if (field === 'test' && (parent?.type === 'IfStatement' || parent?.type === 'ConditionalExpression'))
    return ['true', 'false'];
  const isSuperCall = node.type === 'CallExpression' && node.callee.type === 'Super';
  return parent?.type === 'ExpressionStatement' && !isSuperCall ? ['undefined'] : [];
}

/** Lists the expressions that can be mutated, and their operands, whose values tell whether a mutation would matter. */
export function findSites(): readonly Site[] {
  const sites: Site[] = [];
  for (const [file, declarations] of Map.groupBy(findFrozenLogic(), ({ file }) => file)) {
    const source = readSource(file);
    for (const declaration of new Set(declarations.map(({ node }) => node))) {
      walk(declaration, (node, parent, field) => {
        if (isPropertyName(parent, field) || field === 'quasi') return;
        const replacements = [...replacementsOf(node, source), ...replacementsByPosition(node, parent, field)];
        const isOperand = parent?.type === 'BinaryExpression' || parent?.type === 'LogicalExpression';
        const isSpread = parent?.type === 'SpreadElement';
        const isBound = parent?.type === 'BinaryExpression' && /^[<>]=?$/.test(parent.operator) && field === 'right';
        if (replacements.length > 0 || isOperand || isSpread)
          sites.push({ file, source, node, replacements, ...(isBound && { comparedWith: parent.left }) });
      });
    }
  }
  return sites;
}

export function describeSite({ file, source, node }: Site): string {
  const line = source.slice(0, node.start).split('\n').length;
  return `${file}:${line}: ${source.slice(node.start, node.end).replaceAll(/\s+/g, ' ').slice(0, 100)}`;
}

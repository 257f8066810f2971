export interface Selector {
  readonly metric: string;
  readonly matchers: readonly { readonly label: string; readonly operator: string; readonly value: string }[];
}

const selectorPattern = /((?:config_guardian|nodejs|process|service:config_guardian)_[\w:]+)(?:\{([^}]*)\})?/g;
const matcherPattern = /(\w+)\s*(=~|!~|!=|=)\s*"((?:[^"\\]|\\.)*)"/g;

/** The source text of each node metric selector in a PromQL expression. */
export const selectorTexts = (expression: string): readonly string[] =>
  [...expression.matchAll(selectorPattern)].map(([text]) => text);

/**
 * Rewrites an alert expression so that it returns data for healthy nodes: comparisons yield 0 or 1 instead of
 * filtering, and `absent` and `unless` are inverted. The result is non-empty if all selectors match and their labels
 * join.
 */
export const withoutThresholds = (expression: string): string =>
  expression
    .replace(/(\{[^}]*\})|(==|!=|<=|>=|<|>)/g, (_, braces?: string, operator?: string) => braces ?? `${operator} bool`)
    .replace(/\babsent\(/g, 'count(')
    .replace(/\bunless\b/g, 'and')
    .replace(/ offset 2m\b/g, '')
    .replace(',component="replica"', '');

/** Parses the node metric selectors in a PromQL expression, recognizing them by their prefixes. */
export function selectorsOf(expression: string): readonly Selector[] {
  return [...expression.matchAll(selectorPattern)].map(([, metric = '', inBraces = '']) => ({
    metric,
    matchers: [...inBraces.matchAll(matcherPattern)].map(([, label = '', operator = '', value = '']) => ({
      label,
      operator,
      value,
    })),
  }));
}

/** Parses `/metrics` output into a map from each queryable name to its labels. */
export function parseMetrics(text: string): ReadonlyMap<string, ReadonlySet<string>> {
  const labelsByName = new Map<string, Set<string>>();
  for (const [, name = '', type] of text.matchAll(/^# TYPE (\S+) (\w+)$/gm))
    for (const suffix of type === 'histogram' ? ['_bucket', '_sum', '_count'] : [''])
      labelsByName.set(name + suffix, new Set());
  for (const [, name = '', inBraces = ''] of text.matchAll(/^(\w+)(?:\{(.*)\})? \S+$/gm))
    for (const [, label = ''] of inBraces.matchAll(/(\w+)="/g)) labelsByName.get(name)?.add(label);
  return labelsByName;
}

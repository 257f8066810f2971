// References such as `${HOST}` in the values of .env files. Most parsers expand them, except in single quotes.

/** Keeps a small file from growing exponentially, with each value doubling the previous one. */
const maxExpandedLength = 1024 ** 2;

/** Returns the names in `$NAME`, `${NAME}` and forms such as `${NAME:-default}`. */
export const referencedNames = (value: string): readonly string[] =>
  Array.from(value.matchAll(/\$\{?([A-Za-z_]\w*)/g), ([, name = '']) => name);

/** Matches a supported reference, or else a `$` to which some parser gives another meaning. */
const referenceOrOtherSyntax = /\$([A-Za-z_]\w*)|\$\{([A-Za-z_]\w*)(?:(:?-)([^${}"'\\]*))?\}|\\\$|\$[${(]/g;

/**
 * Expands `$NAME`, `${NAME}`, `${NAME:-default}` and `${NAME-default}` as a shell does. Returns undefined for any other
 * syntax, and for a name that has neither a value nor a default.
 */
export function expandReferences(value: string, valueOf: (name: string) => string | undefined): string | undefined {
  let [expanded, copiedUpTo] = ['', 0];
  for (const match of value.matchAll(referenceOrOtherSyntax)) {
    const [reference, bareName, bracedName, operator, fallback] = match;
    const name = bareName ?? bracedName;
    if (name === undefined) return undefined;
    const defined = valueOf(name);
    const replacement = defined === '' && operator === ':-' ? fallback : (defined ?? fallback);
    if (replacement === undefined) return undefined;
    expanded += value.slice(copiedUpTo, match.index) + replacement;
    copiedUpTo = match.index + reference.length;
    if (expanded.length > maxExpandedLength) return undefined;
  }
  return expanded + value.slice(copiedUpTo);
}

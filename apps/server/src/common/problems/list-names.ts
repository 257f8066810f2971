/** The maximum number of names listed in a message. */
export const maxListedNames = 10;

/**
 * Formats the first few names for a message, followed by "and N more". Pass the total as `count` if `names` is already
 * truncated.
 */
export function listNames(names: readonly string[], count = names.length): string {
  const more = count > maxListedNames ? ` and ${count - maxListedNames} more` : '';
  return names.slice(0, maxListedNames).join(', ') + more;
}

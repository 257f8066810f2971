/** The maximum number of names listed in a message. */
export const mostListed = 10;

/**
 * Formats the first few names for a message, followed by "and N more". Pass the total as `count` if `names` is already
 * truncated.
 */
export function listNames(names: readonly string[], count = names.length): string {
  const more = count > mostListed ? ` and ${count - mostListed} more` : '';
  return names.slice(0, mostListed).join(', ') + more;
}

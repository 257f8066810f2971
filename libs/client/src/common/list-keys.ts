const maxListedKeys = 10;

/** Lists config keys in a message, which stays short in a large project. */
export function listKeys(keys: readonly string[]): string {
  const listed = keys.slice(0, maxListedKeys).join(', ');
  return keys.length > maxListedKeys ? `${listed} and ${keys.length - maxListedKeys} more` : listed;
}

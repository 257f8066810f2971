/** A cheap edit distance: the length of the longer text after removing the common prefix and suffix. */
export function spellingDistance(a: string, b: string): number {
  const longer = Math.max(a.length, b.length);
  const shorter = Math.min(a.length, b.length);
  let prefixLength = 0;
  while (prefixLength < shorter && a[prefixLength] === b[prefixLength]) prefixLength++;
  let suffixLength = 0;
  while (suffixLength < shorter - prefixLength && a.at(-1 - suffixLength) === b.at(-1 - suffixLength)) suffixLength++;
  return longer - prefixLength - suffixLength;
}

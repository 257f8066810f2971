import { isSameJsonValue, parseStored } from '@config-guardian/values';

/** An order-independent checksum. Different checksums prove that two texts have different values. */
function checksum(text: string): number {
  let sum = 0;
  for (let at = 0; at < text.length; at++) {
    const char = text.charCodeAt(at);
    sum += char * char;
  }
  return sum;
}

/** Returns whether two canonical JSON texts have the same value. As in a diff, field order is ignored. */
export function isSameValue(a: string, b: string): boolean {
  if (a === b) return true;
  if (a.length !== b.length || checksum(a) !== checksum(b)) return false;
  return isSameJsonValue(parseStored(a), parseStored(b));
}

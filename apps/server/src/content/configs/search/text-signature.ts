/** A signature's size in bits is a power of two within these bounds, and at least the config's length in characters. */
const minBits = 64;
const maxBits = 65_536;
const scratch = Buffer.alloc(maxBits / 8);

/** Maps each UTF-16 code unit to its case-insensitive form (ECMA-262, Canonicalize). */
const caseFoldTable = Uint16Array.from({ length: 65_536 }, (_, code) => {
  const upper = String.fromCharCode(code).toUpperCase();
  const isUnchanged = upper.length > 1 || (code >= 128 && upper.charCodeAt(0) < 128);
  return isUnchanged ? code : upper.charCodeAt(0);
});

/** A case-insensitive trigram, represented by its bit position in the largest signature. */
export type Gram = number;

/**
 * Builds a bit set of the trigrams in a config's key and content. As in a Bloom filter, trigrams can share a bit, so a
 * signature can prove only that a text is absent. The signature is stored as a Latin-1 string, the most compact form
 * on the heap: 8 bytes to 8 KiB, plus 24 bytes of overhead.
 */
export function signatureOf(key: string, content: string): string {
  let bits = minBits;
  while (bits < key.length + content.length && bits < maxBits) bits *= 2;
  scratch.fill(0, 0, bits / 8);
  addGrams(key, scratch, bits);
  addGrams(content, scratch, bits);
  return scratch.toString('latin1', 0, bits / 8);
}

/** Returns the trigrams of a search query. */
export function gramsOf(text: string): Gram[] {
  scratch.fill(0);
  addGrams(text, scratch, maxBits);
  const grams: Gram[] = [];
  for (let gram = 0; gram < maxBits; gram++) {
    const byte = scratch[gram >>> 3] ?? 0;
    // Skip the other seven bits of an empty byte.
    if (byte === 0) gram += 7;
    else if (hasBit(byte, gram)) grams.push(gram);
  }
  return grams;
}

/** Returns whether a config with this signature may contain all of the trigrams. */
export function mayContain(signature: string, grams: readonly Gram[]): boolean {
  const shift = shiftTo(signature.length * 8);
  for (const gram of grams) {
    const bit = gram >>> shift;
    if (!hasBit(signature.charCodeAt(bit >>> 3), bit)) return false;
  }
  return true;
}

const hasBit = (byte: number, bit: number): boolean => (byte & (1 << (bit & 7))) !== 0;

/** A trigram's high bits give its position in a smaller signature. */
const shiftTo = (bits: number): number => Math.clz32(bits) - Math.clz32(maxBits);

function addGrams(text: string, signature: Uint8Array, bits: number): void {
  const shift = 16 + shiftTo(bits);
  let trigram = 0;
  for (let index = 0; index < text.length; index++) {
    // Seven bits per character, so that only the last three characters remain.
    trigram = ((trigram << 7) ^ (caseFoldTable[text.charCodeAt(index)] ?? 0)) & 0x1fffff;
    if (index < 2) continue;
    const bit = Math.imul(trigram, 0x9e3779b1) >>> shift;
    signature[bit >>> 3] = (signature[bit >>> 3] ?? 0) | (1 << (bit & 7));
  }
}

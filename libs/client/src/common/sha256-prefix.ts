// SHA-256 (FIPS 180-4) for the buckets of flags. Browsers offer it only asynchronously and over HTTPS, and for short
// texts the call into `node:crypto` costs more than the hash. Do not use it for anything that must be secure.

const initialState = Int32Array.from([
  0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a, 0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19,
]);
const roundConstants = Int32Array.from([
  0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4, 0xab1c5ed5, 0xd807aa98,
  0x12835b01, 0x243185be, 0x550c7dc3, 0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174, 0xe49b69c1, 0xefbe4786,
  0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa, 0x5cb0a9dc, 0x76f988da, 0x983e5152, 0xa831c66d, 0xb00327c8,
  0xbf597fc7, 0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967, 0x27b70a85, 0x2e1b2138, 0x4d2c6dfc, 0x53380d13,
  0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85, 0xa2bfe8a1, 0xa81a664b, 0xc24b8b70, 0xc76c51a3, 0xd192e819,
  0xd6990624, 0xf40e3585, 0x106aa070, 0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a,
  0x5b9cca4f, 0x682e6ff3, 0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7,
  0xc67178f2,
]);

const blockBytes = 64;
// These are reused, because allocating them would take longer than the hash.
const state = new Int32Array(8);
const schedule = new Int32Array(64);
const block = new DataView(new ArrayBuffer(blockBytes));
let byteCount = 0;

/** Returns the first four bytes of the SHA-256 of the UTF-8 text, as a big-endian number. */
export function sha256Prefix(text: string): number {
  state.set(initialState);
  byteCount = 0;
  for (let offset = 0; offset < text.length; offset += 1) {
    const codePoint = text.codePointAt(offset) as number;
    if (codePoint > 0xffff) offset += 1;
    appendUtf8(codePoint);
  }
  const bitCount = byteCount * 8;
  appendByte(0x80);
  while (byteCount % blockBytes !== blockBytes - 8) appendByte(0);
  block.setUint32(blockBytes - 8, bitCount / 2 ** 32);
  block.setUint32(blockBytes - 4, bitCount);
  compressBlock();
  return wordAt(state, 0) >>> 0;
}

function appendUtf8(codePoint: number): void {
  if (codePoint < 0x80) return appendByte(codePoint);
  const continuationBytes = codePoint < 0x800 ? 1 : codePoint < 0x10000 ? 2 : 3;
  const leadingBits = 0xff << (7 - continuationBytes);
  appendByte(leadingBits | (codePoint >> (6 * continuationBytes)));
  for (let rest = continuationBytes - 1; rest >= 0; rest -= 1) appendByte(0x80 | ((codePoint >> (6 * rest)) & 0x3f));
}

function appendByte(byte: number): void {
  block.setUint8(byteCount % blockBytes, byte);
  byteCount += 1;
  if (byteCount % blockBytes === 0) compressBlock();
}

const wordAt = (words: Int32Array, index: number): number => words[index] as number;
const rotate = (word: number, bits: number): number => (word >>> bits) | (word << (32 - bits));

function fillSchedule(): void {
  for (let t = 0; t < 16; t += 1) schedule[t] = block.getInt32(4 * t);
  for (let t = 16; t < 64; t += 1) {
    const early = wordAt(schedule, t - 15);
    const late = wordAt(schedule, t - 2);
    const sigma0 = rotate(early, 7) ^ rotate(early, 18) ^ (early >>> 3);
    const sigma1 = rotate(late, 17) ^ rotate(late, 19) ^ (late >>> 10);
    schedule[t] = wordAt(schedule, t - 16) + sigma0 + wordAt(schedule, t - 7) + sigma1;
  }
}

/** The variables have the names of the standard. */
function compressBlock(): void {
  fillSchedule();
  let a = wordAt(state, 0);
  let b = wordAt(state, 1);
  let c = wordAt(state, 2);
  let d = wordAt(state, 3);
  let e = wordAt(state, 4);
  let f = wordAt(state, 5);
  let g = wordAt(state, 6);
  let h = wordAt(state, 7);
  for (let t = 0; t < 64; t += 1) {
    const sum1 = rotate(e, 6) ^ rotate(e, 11) ^ rotate(e, 25);
    const choice = (e & f) ^ (~e & g);
    const t1 = (h + sum1 + choice + wordAt(roundConstants, t) + wordAt(schedule, t)) | 0;
    const sum0 = rotate(a, 2) ^ rotate(a, 13) ^ rotate(a, 22);
    const majority = (a & b) ^ (a & c) ^ (b & c);
    h = g;
    g = f;
    f = e;
    e = (d + t1) | 0;
    d = c;
    c = b;
    b = a;
    a = (t1 + sum0 + majority) | 0;
  }
  state[0] = wordAt(state, 0) + a;
  state[1] = wordAt(state, 1) + b;
  state[2] = wordAt(state, 2) + c;
  state[3] = wordAt(state, 3) + d;
  state[4] = wordAt(state, 4) + e;
  state[5] = wordAt(state, 5) + f;
  state[6] = wordAt(state, 6) + g;
  state[7] = wordAt(state, 7) + h;
}

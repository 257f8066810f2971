import { gzipSync } from 'node:zlib';
import { inOwnMemory, textInOwnMemory } from './own-memory';

describe('unpooled buffers', () => {
  it('allocates exactly the UTF-8 size of a string', () => {
    const bytes = textInOwnMemory('für 10 €');
    expect([bytes.toString(), bytes.buffer.byteLength]).toEqual(['für 10 €', 11]);
  });

  it('copies a slice of a larger buffer, and returns an exact-size buffer as is', () => {
    const compressed = gzipSync('x'.repeat(1_000));
    expect(compressed.buffer.byteLength).toBeGreaterThan(1_000);
    const own = inOwnMemory(compressed);
    expect([own.equals(compressed), own.buffer.byteLength]).toEqual([true, compressed.length]);
    expect(inOwnMemory(own)).toBe(own);
  });
});

import { gzipSync } from 'node:zlib';
import { toUnpooled, unpooledFromString } from './unpooled-buffer';

describe('unpooled buffers', () => {
  it('allocates exactly the UTF-8 size of a string', () => {
    const bytes = unpooledFromString('für 10 €');
    expect([bytes.toString(), bytes.buffer.byteLength]).toEqual(['für 10 €', 11]);
  });

  it('copies a slice of a larger buffer, and returns an exact-size buffer as is', () => {
    const compressed = gzipSync('x'.repeat(1_000));
    expect(compressed.buffer.byteLength).toBeGreaterThan(1_000);
    const unpooled = toUnpooled(compressed);
    expect([unpooled.equals(compressed), unpooled.buffer.byteLength]).toEqual([true, compressed.length]);
    expect(toUnpooled(unpooled)).toBe(unpooled);
  });
});

import * as fc from 'fast-check';
import { encodeFrame, FrameReader } from './frames';

describe('FrameReader', () => {
  it('delivers every message once, complete and in order, however the bytes are split', async () => {
    const message = fc.record({ type: fc.string(), text: fc.string({ unit: 'binary' }), list: fc.array(fc.nat()) });
    await fc.assert(
      fc.property(
        fc.array(message),
        fc.array(fc.integer({ min: 1, max: 40 }), { minLength: 1 }),
        (messages, chunkSizes) => {
          const bytes = Buffer.concat(messages.map(encodeFrame));
          const received: unknown[] = [];
          const reader = new FrameReader((decoded) => received.push(decoded));
          for (let offset = 0, n = 0; offset < bytes.length; n++) {
            const length = chunkSizes[n % chunkSizes.length] ?? 1;
            reader.push(bytes.subarray(offset, offset + length));
            offset += length;
          }
          expect(received).toEqual(messages);
        },
      ),
    );
  });
});

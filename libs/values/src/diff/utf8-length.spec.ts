import * as fc from 'fast-check';
import { utf8Length } from './utf8-length';

describe('utf8Length', () => {
  it('matches Buffer.byteLength, including for lone surrogates', async () => {
    const units = fc.constantFrom('a', 'é', '߿', 'ࠀ', '￿', '😀', '\ud800', '\udc00');
    await fc.assert(
      fc.property(fc.array(units), (parts) => {
        const text = parts.join('');
        expect(utf8Length(text)).toBe(Buffer.byteLength(text));
      }),
    );
  });
});

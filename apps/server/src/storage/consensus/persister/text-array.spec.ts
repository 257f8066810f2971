import { textArray } from './text-array';

describe('textArray', () => {
  it('encodes a header, then each element prefixed with its byte length', () => {
    expect(textArray(['a"\\', null, '', 'ü😀']).toString('hex')).toBe(
      [
        '00000001', // one dimension
        '00000001', // has NULLs
        '00000019', // element type: text
        '00000004', // four elements
        '00000001', // lower bound: 1
        '00000003',
        '61225c',
        'ffffffff',
        '00000000',
        '00000006',
        'c3bcf09f9880',
      ].join(''),
    );
    expect(textArray(['x']).readInt32BE(4)).toBe(0);
  });
});

import { rowsContaining, decodeCursor, encodeCursor } from './page';

describe('rowsContaining', () => {
  const rows = [
    { name: 'Checkout', note: null },
    { name: 'mail', note: 'for the CHECK' },
    { name: 'straße', note: '' },
  ];
  const search = (q: string | undefined) =>
    Array.from(
      rowsContaining(rows, q, ({ name, note }) => [name, note]),
      ({ name }) => name,
    );

  it.each([
    [undefined, ['Checkout', 'mail', 'straße']],
    ['', ['Checkout', 'mail', 'straße']],
    ['check', ['Checkout', 'mail']],
    ['CHECKO', ['Checkout']],
    ['STRAß', ['straße']],
    ['null', []],
  ])('filters by %j', (q, expected) => expect(search(q)).toEqual(expected));
});

describe('decodeCursor', () => {
  it('returns the position as strings', () => expect(decodeCursor(encodeCursor(['a', 7]), 2)).toEqual(['a', '7']));

  it.each(['', 'x', 'bnVsbA', encodeCursor([]), encodeCursor(['a', 'b'])])(
    'rejects a malformed or foreign cursor: %j',
    (cursor) => {
      expect(() => decodeCursor(cursor, 1)).toThrow(
        expect.objectContaining({
          code: 'validation-failed',
          detail: { errors: [expect.objectContaining({ parameter: 'cursor' })] },
        }),
      );
    },
  );
});

import { formatTable } from './table';

describe('formatTable', () => {
  it('aligns columns and keeps each cell on one line', () => {
    expect(
      formatTable([
        ['KEY', 'NOTE'],
        ['a', 'two\nlines'],
        ['longer', ''],
      ]),
    ).toEqual(['KEY     NOTE', 'a       two lines', 'longer']);
  });

  it('stays aligned when a cell has control characters', () => {
    expect(
      formatTable([
        ['\x07', 'a'],
        ['b', 'c'],
      ]),
    ).toEqual(['\\u0007  a', 'b       c']);
  });
});

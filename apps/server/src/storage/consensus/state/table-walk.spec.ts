import { TableWalk } from './table-walk';

const tableOf = (ids: readonly string[]) => ({
  all: ({ after }: { after?: string } = {}) =>
    ids.filter((id) => after === undefined || id > after).map((id) => ({ id })),
});
const idsOf = (rows: readonly { readonly id: string }[]) => rows.map(({ id }) => id).join('');

describe('TableWalk', () => {
  it('returns every row once per pass, a few at a time, and then starts over', () => {
    const walk = new TableWalk<{ id: string }>(2, ({ id }) => id);
    const table = tableOf(['a', 'b', 'c', 'd', 'e']);
    expect([1, 2, 3, 4].map(() => idsOf(walk.next(table)))).toEqual(['ab', 'cd', 'e', 'ab']);
  });

  it('continues after a row that was deleted, and starts over in an empty table', () => {
    const walk = new TableWalk<{ id: string }>(2, ({ id }) => id);
    walk.next(tableOf(['a', 'b', 'c']));
    expect(idsOf(walk.next(tableOf(['a', 'c', 'd'])))).toBe('cd');
    expect(idsOf(walk.next(tableOf([])))).toBe('');
    expect(idsOf(walk.next(tableOf(['a'])))).toBe('a');
  });
});

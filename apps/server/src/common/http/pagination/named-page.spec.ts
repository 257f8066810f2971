import { namedPage } from './named-page';
import type { SearchQuery } from './page';

interface Team {
  readonly id: string;
  readonly name: string;
}

function pagesOf(teams: readonly Team[], query: Partial<SearchQuery>): readonly (readonly string[])[] {
  const pages: (readonly string[])[] = [];
  for (let cursor: string | undefined; ;) {
    const { items, nextCursor } = namedPage({ limit: 50, ...query, cursor } as SearchQuery, 1e6, {
      rowsAfter: (id = '') => teams.filter((team) => team.id > id),
      nameOf: ({ name }) => name,
      searchableTexts: ({ name }) => [name],
      present: ({ name }) => name,
    });
    pages.push(items);
    if (nextCursor === null) return pages;
    cursor = nextCursor;
  }
}

describe('namedPage', () => {
  const teams = ['team-10', 'B', 'é', 'team-9', 'a', 'F', 'b', 'A'].map((name, n) => ({ id: `id-${n}`, name }));

  it('sorts by ID by default', () => {
    expect(pagesOf(teams, { limit: 5 })).toEqual([
      ['team-10', 'B', 'é', 'team-9', 'a'],
      ['F', 'b', 'A'],
    ]);
  });

  it('sorts by name in natural order, breaking ties by ID', () => {
    expect(pagesOf(teams, { sort: 'name', limit: 3 })).toEqual([
      ['a', 'A', 'B'],
      ['b', 'é', 'F'],
      ['team-9', 'team-10'],
    ]);
    expect(pagesOf(teams, { sort: 'name', q: 'TEAM' })).toEqual([['team-9', 'team-10']]);
  });

  it('returns each row of a large list exactly once', () => {
    const many = Array.from({ length: 1_000 }, (_, n) => ({ id: String(n), name: `team ${(n * 7_919) % 1_000}` }));
    const expected = Array.from({ length: 1_000 }, (_, n) => `team ${n}`);
    expect(pagesOf(many, { sort: 'name', limit: 7 }).flat()).toEqual(expected);
  });

  it('rejects a cursor from a different sort order', () => {
    const query = { limit: 1, sort: 'name', cursor: Buffer.from('["id-1"]').toString('base64url') } as SearchQuery;
    const rows = { rowsAfter: () => teams, nameOf: () => '', searchableTexts: () => [], present: () => '' };
    expect(() => namedPage(query, 1e6, rows)).toThrow(expect.objectContaining({ code: 'validation-failed' }));
  });
});

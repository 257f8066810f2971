import { readFileSync } from 'node:fs';

const performance = readFileSync('docs/reference/performance.md', 'utf8');
const readme = readFileSync('README.md', 'utf8');

const toNumber = (digits: string): number => Number(digits.replaceAll(',', ''));

/** The numbers in the first result column of a table row on the performance page. */
function measured(row: string): readonly number[] {
  const [, cell = ''] = new RegExp(`^\\|[^|]*${row} +\\|([^|]+)`, 'm').exec(performance) ?? [];
  return (cell.match(/\d[\d,.]*/g) ?? []).map(toNumber);
}

/** The README's numbers with this unit, wherever they are in a sentence or table. */
const quoted = (unit: string): readonly number[] =>
  (readme.match(new RegExp(`\\d[\\d,.]*(?=[\\s*]+(?:${unit})\\b)`, 'g')) ?? []).map(toNumber);

describe('the README', () => {
  it.each([
    ['Config Guardian, one node', 'ms'],
    ['Leader lost', 's|seconds'],
    ['empty', 'MB'],
    ['after the import', 'MB'],
    ['after 130,000 updates', 'MB'],
  ])('quotes the worst measurement of "%s"', (row, unit) => {
    expect(quoted(unit)).toContain(Math.max(...measured(row)));
  });

  it.each([
    ['read, linearizable', 'reads'],
    ['config update', 'writes|changes|updates'],
  ])('quotes the rate of "%s", rounded down by at most a tenth', (row, unit) => {
    const [rate = NaN] = measured(row);
    const claim = Math.max(...quoted(unit));
    expect(claim).toBeLessThanOrEqual(rate);
    expect(claim).toBeGreaterThanOrEqual(0.9 * rate);
  });
});

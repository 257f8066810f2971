import { readFileSync } from 'node:fs';

const performance = readFileSync('docs/reference/performance.md', 'utf8');
const readme = readFileSync('README.md', 'utf8');

/** The rate of a row, rounded down to two digits. */
function rateOf(load: string): string {
  const [, rate = ''] = new RegExp(`^\\| ${load} +\\| +([\\d,]+) `, 'm').exec(performance) ?? [];
  return rate.replace(/(?<=\d,?\d.*)\d/g, '0');
}

it('the README has the figures that were measured', () => {
  const [read, update] = [rateOf('read, linearizable'), rateOf('config update')];
  expect(readme).toContain(`${read} reads or accept ${update} changes a second`);
  const [, worst = ''] = /the leader is lost +\| [\d.]+ s, at worst ([\d.]+) s/.exec(performance) ?? [];
  expect(readme).toContain(`writes go on within ${Number(worst)} s`);
  const [, empty = ''] = /An empty node takes (\d+) MB/.exec(performance) ?? [];
  const [, full = ''] = /and (\d+) MB after their import/.exec(performance) ?? [];
  expect(readme).toContain(`a node takes ${empty} MB, and with 100,000 configs of 400 bytes ${full} MB`);
});

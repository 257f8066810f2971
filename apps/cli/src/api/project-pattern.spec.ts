import { matchesPattern } from './project-pattern';

it.each([
  ['*/production', 'shop/production', true],
  ['*/production', 'shop/production-eu', false],
  ['*/production', 'production', false],
  ['*', 'shop/production', false],
  ['pay*/prod*', 'payments/production-eu', true],
  ['a*b*c', 'a-c-b', false],
  ['ab*ba', 'aba', false],
  ['a.*', 'ab', false],
])('%s matches %s: %s', (pattern, label, isMatch) => {
  const [first = '', environment] = label.split('/');
  const project = environment === undefined ? { name: first } : { name: environment, parentName: first };
  expect(matchesPattern(pattern, project)).toBe(isMatch);
});

it('matches a project whose name contains a slash, and its environments', () => {
  const production = { name: 'production', parentName: 'payments/cart' };
  expect(matchesPattern('*/production', production)).toBe(true);
  expect(matchesPattern('payments/*/production', production)).toBe(true);
  expect(matchesPattern('payments/*', production)).toBe(false);
  expect(matchesPattern('*', { name: 'payments/cart' })).toBe(true);
});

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
  expect(matchesPattern(pattern, label)).toBe(isMatch);
});

import { spellOutApps } from './app-names';

it.each([
  ['fraud/production:fraud: 9 of 9 failed.', 'fraud in production: 9 of 9 failed.'],
  ['Still failing: fraud/production:fraud/fraud-0.', 'Still failing: fraud-0 of fraud in production.'],
  ['shop/eu:web/a.example, shop/eu:mail/b', 'a.example of web in shop/eu, b of mail in shop/eu'],
  ['Books (old):web/web-1 rejected the change', 'web-1 of web in Books (old) rejected the change'],
])('spells out %s', (text, expected) => {
  expect(spellOutApps(text, [{ app: 'web', consumer: 'Books (old)' }])).toBe(expected);
});

it('leaves addresses and times in a quoted reason as they are', () => {
  const text = 'shop/pod-1 rejected it at 12:30: db/main:5432 and https://host/path:name are down';
  expect(spellOutApps(text)).toBe(text);
});

import { guessKey } from './skipped-files';

const keys = ['web', 'web.v2', 'smtp'];

it.each([
  ['smtp.json.txt', 'smtp'],
  ['smtp.json~', 'smtp'],
  ['.smtp.json.swp', 'smtp'],
  ['#smtp.json#', 'smtp'],
  ['Copy of smtp.json', 'smtp'],
  ['smtp (1).json', 'smtp'],
  ['mail/smtp.json', 'smtp'],
  ['web.v2.toml', 'web.v2'],
  ['web.toml', 'web'],
  ['website.toml', undefined],
  ['about-smtp.txt', undefined],
])('guesses that %s is meant to be the config %s', (path, key) => {
  expect(guessKey(path, keys)).toBe(key);
});

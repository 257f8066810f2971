import { jsonText } from '../json/json-text';
import type { JsonValue } from '../json/json-value';
import { findValueRisks, mayHaveValueRisks } from './value-risks';

/** Takes the server's two steps, so that each case also shows that the first one lets it through. */
function risksOf(before: JsonValue, after: JsonValue, key = 'app'): readonly string[] {
  if (!mayHaveValueRisks(key, jsonText(after))) return [];
  const warnings = findValueRisks({ projectId: 'shop', key, before, after });
  return warnings.map(({ code, level, pointer }) => `${level === 'risk' ? code : 'hint'} ${pointer}`);
}

it('does not parse a config whose passwords are secrets', () => {
  expect(mayHaveValueRisks('app', jsonText({ database: 'shop', password: { $secret: 'db' } }))).toBe(false);
});

it('reports only the {cipher} values that the previous content did not have', () => {
  const before = { old: '{cipher}1', plain: 'a' };
  expect(risksOf(before, { ...before, plain: 'b', keys: ['{cipher}2'] })).toEqual(['cipher-unresolved /keys/0']);
});

it('reports only the new placeholders outside templates', () => {
  const after = { old: '{{secret db}}!', urls: ['{{secret db}}'], dsn: { $template: '{{secret db}}' } };
  expect(risksOf({ old: '{{secret db}}' }, after)).toEqual(['placeholder-unresolved /urls/0']);
});

describe('a password in plain text', () => {
  it('is recognized by its name or its syntax', () => {
    const after = {
      DB_PASSWORD: 'a',
      JWT_SECRET: 'b',
      DB_URL: 'postgres://app:c@db/shop',
      DB_USER: 'app',
      API_KEY: '',
    };
    expect(risksOf({}, after)).toEqual(
      ['/DB_PASSWORD', '/JWT_SECRET', '/DB_URL'].map((path) => `plain-password ${path}`),
    );
  });

  it('is reported only if it is new, wherever its entry moves', () => {
    const main = { name: 'main', password: 'a' };
    expect(risksOf([main], [{ name: 'cache' }, { ...main, port: 1 }])).toEqual([]);
  });

  it('is a risk when a field first holds one, and a hint after that', () => {
    const before = { password: 'a', token: '', url: 'postgres://db/shop' };
    const after = { password: 'b', token: 1234, url: 'postgres://app:c@db/shop' };
    expect(risksOf(before, after)).toEqual(['plain-password /token', 'plain-password /url', 'hint /password']);
  });

  it('is a hint if the value is already stored elsewhere', () => {
    const write = { projectId: 'shop', key: 'app', before: undefined, after: { password: 'a' } };
    expect(findValueRisks(write, { isStored: true })).toMatchObject([{ code: 'plain-password', level: 'hint' }]);
  });

  it('is not hidden by many hints', () => {
    const entries = (password: string) => Array.from({ length: 30 }, (_, id) => ({ id, password }));
    expect(risksOf({ a: entries('a') }, { a: entries('b'), token: 'c' })).toContain('plain-password /token');
  });

  it.each([
    'dbPass',
    'SMTP_PASS',
    'stripe.api-key',
    'clientSecret',
    'SECRET_KEY_BASE',
    'PGPASSWORD',
    'APP_KEY',
    'RAILS_MASTER_KEY',
    'VAULT_ENC_KEY',
    'SERVICE_ROLE_KEY',
    'ENCRYPTION_SECONDARY_KEY',
  ])('is recognized under the name %s', (name) =>
    expect(risksOf({}, { [name]: 'hunter2' })).toEqual([`plain-password /${name}`]),
  );

  it.each([
    'proxy_pass',
    'existingSecret',
    'imagePullSecret',
    'bypass',
    'maxToken',
    'token-uri',
    'passwordFile',
    'PUSHER_APP_KEY',
    'NEXT_PUBLIC_MAPS_API_KEY',
  ])('is not suspected under the name %s', (name) => expect(risksOf({}, { [name]: 'hunter2' })).toEqual([]));

  it.each([
    '${DB_PASSWORD}',
    '${{ secrets.DB }}',
    '<your password>',
    '#{Password}#',
    '/etc/gcp/account.json',
    '/run/secrets/db',
    false,
    0,
  ])('is not suspected in %s', (password) => {
    expect(risksOf({}, { password })).toEqual([]);
  });

  it.each<JsonValue>([
    { credentials: 'include' },
    { credentials: 'omit' },
    { credentials: 'same-origin' },
    { pad_token: '[PAD]' },
    { forgotPassword: 'Forgot your password?', confirm_password: 'Confirm password', password: 'Password' },
  ])('is not suspected in the ordinary values %j', (after) => expect(risksOf({}, after)).toEqual([]));

  it.each(['password', 'Password', 'include', 'Password of mine', 'Correct horse battery staple'])(
    'is recognized in the weak value %s',
    (password) => expect(risksOf({}, { password })).toEqual(['plain-password /password']),
  );

  it('is recognized among labels', () => {
    const after = { forgotPassword: 'Forgot your password?', password: 'password', dbPassword: 'My db password' };
    expect(risksOf({}, after)).toEqual(['plain-password /password', 'plain-password /dbPassword']);
  });

  it('is recognized by the key if it is the whole config', () => {
    expect(risksOf(null, 'hunter2', 'db-password')).toEqual(['plain-password ']);
  });

  it('is left to the other warnings if they apply', () => {
    const after = { password: 'a', token: '{cipher}b', secret: { $secret: 'db', note: 1 } };
    expect(risksOf({ password: { $secret: 'db' } }, after)).toEqual(['cipher-unresolved /token']);
  });
});

it('checks many values below a long name without reading each path', () => {
  const after = { [`${'n'.repeat(500_000)}_password`]: new Array<string>(20_000).fill('{cipher}') };
  // The paths of all values add up to 10 GB.
  expect(risksOf({}, after)).toHaveLength(20);
});

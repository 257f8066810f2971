import { maskPasswords } from './mask-passwords';
import { looksLikePassword, mayHoldPassword } from './password-patterns';

// Prefixes and secrets are joined only at run time, so that secret scanners find no credential in this file.
const filler = 'a1'.repeat(12);

describe('a well-known credential under any name', () => {
  it.each([
    ['sk_live_', filler],
    ['rk_live_', filler],
    ['ghp_', filler],
    ['github_pat_', `${filler}_${filler}`],
    ['glpat-', `${filler}.01.${filler}`],
    ['xoxb-', `1-2-${filler}`],
    ['xoxp-', `1-2-${filler}`],
    ['https://hooks.slack.com/services/', `T1/B2/${filler}`],
  ])('is recognized and masked after %s', (prefix, secret) => {
    const value = `first line\n${prefix}${secret} end`;
    expect(mayHoldPassword('app', JSON.stringify({ value }))).toBe(true);
    expect(looksLikePassword('value', value)).toBe(true);
    expect(maskPasswords(value, { key: 'app', pointer: '/value' })).toBe(`first line\n${prefix}******** end`);
  });

  it.each([
    `pk_live_${filler}`,
    `task_live_${filler}`,
    'sk_live_...',
    'github_pat_for_the_release_pipeline',
    'xoxb-your-bot-token',
    'https://hooks.slack.com/services/${SLACK_PATH}',
  ])('is not suspected in %s', (value) => expect(looksLikePassword('value', value)).toBe(false));
});

describe('a variable for a key, a salt or a DSN', () => {
  it.each([
    ['STRIPE_KEY', filler],
    ['HASH_SALT', `base64:${filler}==`],
    ['SENTRY_DSN', 'https://abc123@errors.example.com/1'],
  ])('is recognized and masked as %s=%s', (name, value) => {
    expect(mayHoldPassword('env', JSON.stringify({ [name]: value }))).toBe(true);
    expect(looksLikePassword(name, value)).toBe(true);
    expect(maskPasswords(value, { key: 'env', pointer: `/${name}` })).toBe('********');
  });

  it.each([
    ['CACHE_KEY', 'shop-sessions-v2-europe'],
    ['PARTITION_KEY', 'customerAccountNumber'],
    ['STRIPE_PUBLISHABLE_KEY', filler],
    ['TLS_KEY', `/etc/tls/${filler}.pem`],
    ['DB_DSN', 'postgres://shop@db/shop'],
  ])('is not suspected as %s=%s', (name, value) => expect(looksLikePassword(name, value)).toBe(false));
});

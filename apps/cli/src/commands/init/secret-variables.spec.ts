import { createHash } from 'node:crypto';
import { findEnvReferences, parseEnv, readEnv } from '@config-guardian/values/formats';
import { toVariables } from '../../files/env-variables';
import type { EnvFile } from './env-files';
import { chooseSecretNames, looksSecret } from './secret-variables';

const aFile = (text: string): EnvFile => ({
  path: '.env',
  environment: undefined,
  variables: toVariables(readEnv(text, true)),
  expanded: findEnvReferences(parseEnv(text)),
  locate: () => '.env',
});

describe('looksSecret', () => {
  it('knows the names of secrets, whatever their values are', () => {
    const names = `SECRET_KEY_BASE APP_KEY RAILS_MASTER_KEY STRIPE_KEY SENTRY_DSN SLACK_WEBHOOK_URL AUTH_SALT PGPASSWORD
      DB_PASS SMTPPASS APIKEY APP_KEYS STRIPE_KEY2 DB_PASSWORD_OLD NEXTAUTH_SECRET BASIC_AUTH DEVISE_PEPPER CARD_PIN
      MIN_IO_SECRET_KEY ADMIN_PASSCODE
      AZURE_STORAGE_CONNECTION_STRING stripeKey`.split(/\s+/);
    expect(names.filter((name) => !looksSecret(name, 'abc') || !looksSecret(name, '1234'))).toEqual([]);
  });

  it.each([
    'postgres://shop:pw@db/shop',
    'redis://:pw@cache:6379',
    'amqp://shop:$a/b@c@queue',
    'scott/tiger@db:1521/orcl',
    'https://token@git.example.com/shop',
    'shop:pw@tcp(db:3306)/shop',
    'https://maps.example.com/v1?key=abc',
    'Server=db;User Id=shop;Password=abc',
    '{"client_secret": "abc"}',
    'Bearer abc',
    '-Djavax.net.ssl.trustStorePassword=abc',
    '-----BEGIN PRIVATE KEY-----\nabc',
    'https://ping.example.com/3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2',
    'Zx81kQp7LmT4vB9w',
  ])('finds the secret in %s under any name', (text) => {
    expect(looksSecret('SETTING', text)).toBe(true);
  });

  it.each(['hex', 'base64', 'base64url'] as const)('finds over 99%% of random 192-bit values in %s', (encoding) => {
    const values = Array.from({ length: 2_000 }, (_, seed) =>
      createHash('sha256').update(String(seed)).digest().subarray(0, 24).toString(encoding),
    );
    expect(values.filter((text) => !looksSecret('SETTING', text)).length).toBeLessThan(20);
  });

  it('leaves ordinary settings readable', () => {
    const { variables } = aFile(`
      DJANGO_SETTINGS_MODULE=config.settings.production
      ALLOWED_HOSTS=shop.example.com,ec2-54-12-3-4.eu-west-1.compute.amazonaws.com
      STORAGE=storages.backends.s3boto3.S3Boto3Storage
      REDIS_URL=redis://cache:6379/0
      DATABASE_URL=postgres://shop@db/shop
      MAIL_FROM="Shop <hello@example.com>"
      REDIS_PASSWORD=null
      USE_TOKEN=False
      DB_PASSWORD=
      PASSWORD_MIN_LENGTH=12
      ACCESS_TOKEN_EXPIRE_MINUTES=30
      MAX_TOKENS=4096
      TLS_KEY_FILE=/etc/tls/shop.key
      KEYCLOAK_URL=https://sso.example.com
      AUTH_URL=https://shop.example.com/api/auth
      CACHE_BYPASS=admin
      LAUNCH=2026-12-24T18:00:00Z`);
    expect(Object.entries(variables).filter(([name, text]) => looksSecret(name, text))).toEqual([]);
  });
});

describe('chooseSecretNames', () => {
  const choose = (text: string, options = {}, storedNames: readonly string[] = []): readonly string[] =>
    [...chooseSecretNames([aFile(text)], storedNames, options)].toSorted();

  it('follows a secret into the values that expand or repeat it', () => {
    const text = 'DB_PASS=pw\nA=x$DB_PASS\nB=${A}y\nAPP_KEY=correct horse\nC=a correct horse\nD=pw';
    expect(choose(text)).toEqual(['A', 'APP_KEY', 'B', 'C', 'DB_PASS']);
  });

  it('keeps a variable secret that another environment has a secret for', () => {
    expect(choose('PARTNER=abc\nHOST=db', {}, ['PARTNER'])).toEqual(['PARTNER']);
  });

  it('adds --secrets to the rule, and prefers it to --plain', () => {
    const options = { secrets: 'partner, MAP_KEY', plain: 'MAP_*' };
    expect(choose('PARTNER=a\nMAP_KEY=b\nMAP_TOKEN=c\nAPP_KEY=d', options)).toEqual(['APP_KEY', 'MAP_KEY', 'PARTNER']);
  });

  it('rejects a pattern without a match', () => {
    expect(() => choose('PARTNER=a', { secrets: 'PARTNER,PARNTER' })).toThrow('No variable matches "PARNTER"');
  });
});

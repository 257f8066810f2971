import { createSecureContext } from 'node:tls';
import { parsePem } from './pem';
import { isCompleteChain } from '../tls/key-pair';
import { InvalidSettingError, optional, required, trueOrFalse, type ValuesOf } from './setting';

function parseRedisUrl(value: string): string | undefined {
  if (!/^rediss?:\/\//.test(value) || !URL.canParse(value)) return undefined;
  const { hostname, pathname, search, hash } = new URL(value);
  return hostname !== '' && /^(\/(\d{1,4})?)?$/.test(pathname) && search === '' && hash === '' ? value : undefined;
}

/** Settings for Redis, which is optional and may be unavailable at any time. */
export const redisSettings = {
  redisUrl: optional({
    name: 'REDIS_URL',
    expected: 'redis://user:password@host:6379/0, or rediss:// for TLS, without a query',
    parse: parseRedisUrl,
    secret: true,
    description:
      'A Redis server through which the nodes share rate limits. While it is unavailable, each node enforces the ' +
      'limits on its own.',
  }),
  redisTlsCa: optional({
    name: 'REDIS_TLS_CA',
    expected: 'one or more certificates in PEM format, inline or as a file path',
    parse: parsePem,
    description: 'The CA certificates used to verify Redis. Defaults to the CAs that Node.js trusts.',
  }),
  redisMirror: required({
    name: 'REDIS_MIRROR',
    fallback: 'false',
    ...trueOrFalse,
    description:
      'Whether to mirror configs to Redis, for software that reads them from there. Plaintext passwords in ' +
      'configs are mirrored too, but secret values are not.',
  }),
} as const;

/** Checks the Redis settings that depend on each other. */
export function validateRedisSettings({ redisUrl, redisTlsCa, redisMirror }: ValuesOf<typeof redisSettings>): void {
  if (redisMirror && redisUrl === null)
    throw new InvalidSettingError('REDIS_MIRROR', 'true without REDIS_URL', 'REDIS_URL to be set as well');
  if (redisTlsCa === null) return;
  if (!redisUrl?.startsWith('rediss:'))
    throw new InvalidSettingError('REDIS_TLS_CA', 'a value', 'no value unless REDIS_URL starts with rediss://');
  try {
    createSecureContext({ ca: redisTlsCa });
    // OpenSSL would accept a private key or a truncated certificate as a CA.
    if (!isCompleteChain(redisTlsCa)) throw new Error('the certificate is missing or truncated');
  } catch (error) {
    const [reason] = (error as Error).message.split('\n');
    throw new InvalidSettingError('REDIS_TLS_CA', `an unusable value (${reason})`, redisSettings.redisTlsCa.expected);
  }
}

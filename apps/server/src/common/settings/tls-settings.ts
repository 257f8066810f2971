import { InvalidSettingError, optional, required, trueOrFalse, type ValuesOf } from './setting';
import { findKeyPairProblem, type KeyPair } from '../tls/key-pair';
import { type Pem, pem } from './pem';
import { parseTrustProxy } from './trust-proxy';

/** Settings for HTTPS, client certificates and trusted proxies. */
export const tlsSettings = {
  tlsCert: optional({
    name: 'TLS_CERT',
    ...pem('a certificate chain'),
    description:
      'Enables HTTPS (TLS 1.2 or later). List the server certificate first, then any intermediates. Requires ' +
      'TLS_KEY. Files are reloaded when they change.',
  }),
  tlsKey: optional({
    name: 'TLS_KEY',
    ...pem('a private key'),
    secret: true,
    description: 'The private key for TLS_CERT.',
  }),
  adminTlsCa: optional({
    name: 'ADMIN_TLS_CA',
    ...pem('one or more certificates'),
    description:
      'Requires a client certificate from one of these CAs for logins and the admin API. Reads, watches, probes ' +
      'and metrics are exempt. Requires TLS_CERT, and cannot be combined with READ_WORKERS.',
  }),
  requireHttps: required({
    name: 'REQUIRE_HTTPS',
    fallback: 'false',
    ...trueOrFalse,
    description: 'Rejects requests sent over plain HTTP, except probes and metrics. Requires TRUST_PROXY or TLS_CERT.',
  }),
  trustProxy: required({
    name: 'TRUST_PROXY',
    fallback: 'false',
    expected:
      'false, true (the nearest proxy), a number of proxies, or a comma-separated list of addresses, networks ' +
      'such as 10.0.0.0/8, loopback, linklocal and uniquelocal',
    parse: parseTrustProxy,
    description: 'The proxies whose X-Forwarded-For and X-Forwarded-Proto headers are trusted.',
  }),
} as const;

type TlsSettings = ValuesOf<typeof tlsSettings>;

type KeyPairSources = { readonly [Part in keyof KeyPair]: Pem };

/** Aborts startup if the certificate, key and CA cannot be used together. */
export function requireUsableKeyPair(name: string, { cert, key, ca }: KeyPairSources, expected: string): void {
  const fault = findKeyPairProblem({ cert: cert.text, key: key.text, ...(ca && { ca: ca.text }) });
  if (fault !== undefined) throw new InvalidSettingError(name, `an unusable value (${fault})`, expected);
}

export function validateHttpsSettings(settings: TlsSettings & { readonly readWorkers: number }): void {
  const { tlsCert: cert, tlsKey: key, adminTlsCa, readWorkers, requireHttps, trustProxy } = settings;
  if (cert === null && key !== null)
    throw new InvalidSettingError('TLS_CERT', 'no value, but TLS_KEY is set', 'both or neither');
  if (cert !== null && key === null)
    throw new InvalidSettingError('TLS_KEY', 'no value, but TLS_CERT is set', 'both or neither');
  if (cert !== null && key !== null)
    requireUsableKeyPair('TLS_CERT', { cert, key }, 'a certificate that matches TLS_KEY');
  if (adminTlsCa !== null && (cert === null || readWorkers > 0))
    throw new InvalidSettingError(
      'ADMIN_TLS_CA',
      cert === null ? 'a value without TLS_CERT' : 'a value, but READ_WORKERS is set',
      'a CA only when the node itself serves HTTPS and has no read workers',
    );
  if (cert !== null && key !== null && adminTlsCa !== null)
    requireUsableKeyPair('ADMIN_TLS_CA', { cert, key, ca: adminTlsCa }, 'one or more CA certificates in PEM format');
  if (requireHttps && cert === null && trustProxy === false)
    throw new InvalidSettingError(
      'REQUIRE_HTTPS',
      '"true" without TLS_CERT or TRUST_PROXY',
      'true only when this node or a trusted proxy serves HTTPS',
    );
}

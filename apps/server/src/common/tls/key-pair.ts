import { X509Certificate } from 'node:crypto';
import { createSecureContext } from 'node:tls';

/** PEM text. `ca` is set if the peer must present a certificate too. */
export interface KeyPair {
  readonly cert: string;
  readonly key: string;
  readonly ca?: string;
}

const certificatePattern = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;
const serverAuth = '1.3.6.1.5.5.7.3.1';

export const parseCertificates = (pem: string): readonly X509Certificate[] =>
  (pem.match(certificatePattern) ?? []).map((text) => new X509Certificate(text));

const datesOf = (chain: string, date: 'validFrom' | 'validTo'): readonly number[] =>
  parseCertificates(chain).map((certificate) => Date.parse(certificate[date]));

/** Returns the earliest expiry time in a chain, in milliseconds since the epoch. */
export const expiryOf = (chain: string): number => Math.min(...datesOf(chain, 'validTo'));

/** Returns why the chain is not currently valid, or undefined if it is. */
export function findValidityProblem(chain: string): string | undefined {
  if (expiryOf(chain) <= Date.now()) return 'the certificate has expired';
  const validFrom = Math.max(...datesOf(chain, 'validFrom'));
  return validFrom > Date.now()
    ? `the certificate is not valid before ${new Date(validFrom).toISOString()}`
    : undefined;
}

/** Returns why the key pair is unusable, or undefined if it is usable. The message never contains key material. */
export function findKeyPairProblem({ cert, key, ca }: KeyPair): string | undefined {
  // OpenSSL ignores an empty key, and would then fail every handshake.
  if (key.trim() === '') return 'the key is empty';
  try {
    // OpenSSL checks that the key matches the certificate.
    createSecureContext({ cert, key, ...(ca !== undefined && { ca }) });
    return [cert, ca ?? cert].every(isCompleteChain) ? undefined : 'a certificate is missing or truncated';
  } catch (error) {
    const message = (error as Error).message.split('\n')[0];
    return message?.includes('key values mismatch') ? 'the key does not match the certificate' : message;
  }
}

/** Returns why clients would not accept the certificate from a server, or undefined if its key usage allows that. */
export function findServerUsageProblem(chain: string): string | undefined {
  // Node's `keyUsage` is the extended key usage. Without that extension, every purpose is allowed.
  const usages = new X509Certificate(chain).keyUsage as readonly string[] | undefined;
  return usages === undefined || usages.includes(serverAuth) ? undefined : 'its key usage does not allow serverAuth';
}

/** Whether every certificate in the chain can be parsed. OpenSSL silently stops at the first one that cannot. */
export const isCompleteChain = (chain: string): boolean =>
  Number.isFinite(expiryOf(chain)) &&
  chain.split('-----BEGIN CERTIFICATE').length - 1 === chain.match(certificatePattern)?.length;

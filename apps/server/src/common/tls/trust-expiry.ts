import type { X509Certificate } from 'node:crypto';
import { type KeyPair, parseCertificates } from './key-pair';

const expiryOf = ({ validToDate }: X509Certificate): number => validToDate.getTime();

const isSignedBy = (certificate: X509Certificate, issuer: X509Certificate): boolean =>
  certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);

const isRoot = (certificate: X509Certificate): boolean => isSignedBy(certificate, certificate);

/**
 * Returns when the CAs in `ca` stop verifying the certificate, in milliseconds since the epoch. Only the certificates
 * on its path to a root count, so an old CA that is still in the bundle has no effect.
 */
export function trustExpiryOf({ cert, ca = '' }: KeyPair): number {
  const [leaf, ...chain] = parseCertificates(cert);
  // A root in the chain is not trusted unless the bundle has it too.
  const intermediates = chain.filter((certificate) => !isRoot(certificate));
  return pathExpiryOf(leaf!, [...intermediates, ...parseCertificates(ca)]);
}

/** Returns when the last CA in the bundle expires. After that it verifies no certificate at all. */
export const bundleExpiryOf = (bundle: string): number => Math.max(...parseCertificates(bundle).map(expiryOf));

/** A renewed or cross-signed CA gives several paths, and the one that lasts longest counts. Returns 0 without a path. */
function pathExpiryOf(certificate: X509Certificate, candidates: readonly X509Certificate[]): number {
  if (isRoot(certificate)) return expiryOf(certificate);
  const issuers = candidates.filter((candidate) => isSignedBy(certificate, candidate));
  const others = candidates.filter((candidate) => !issuers.includes(candidate));
  const issuerExpiry = Math.max(0, ...issuers.map((issuer) => pathExpiryOf(issuer, others)));
  return Math.min(expiryOf(certificate), issuerExpiry);
}

import { X509Certificate } from 'node:crypto';

/**
 * Checks the validity period of the first certificate in a PEM string. Returns a description of the problem, such as
 * "expired on <date>", or undefined if the certificate is currently valid.
 */
export function checkCertificateDates(pem: string | Buffer): string | undefined {
  const { validFrom, validTo } = new X509Certificate(pem);
  if (Date.parse(validTo) <= Date.now()) return `expired on ${new Date(validTo).toISOString()}`;
  if (Date.parse(validFrom) > Date.now()) return `is not valid before ${new Date(validFrom).toISOString()}`;
  return undefined;
}

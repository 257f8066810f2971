import { X509Certificate } from 'node:crypto';

/**
 * Returns the reason, with the date, why the first certificate in a PEM string is not currently valid. Returns
 * undefined if it is.
 */
export function checkCertificateDates(pem: string | Buffer): string | undefined {
  const { validFrom, validTo } = new X509Certificate(pem);
  if (Date.parse(validTo) <= Date.now()) return `expired on ${new Date(validTo).toISOString()}`;
  if (Date.parse(validFrom) > Date.now()) return `is not valid before ${new Date(validFrom).toISOString()}`;
  return undefined;
}

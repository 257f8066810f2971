import { createHash, randomBytes } from 'node:crypto';

/**
 * A valid code is a multiple of this prime, so that the console can detect typos: one wrong digit or two swapped
 * digits never produce another multiple.
 */
const checksumModulus = 251n;

export interface DeviceCode {
  /** Known only to the process that is logging in. */
  readonly secret: string;
  /** Derived from the secret, and shown to the user who approves the login. */
  readonly code: string;
}

export function generateDeviceCode(): DeviceCode {
  for (;;) {
    const secret = randomBytes(32).toString('base64url');
    const code = createHash('sha256').update(secret).digest('hex').slice(0, 15);
    if (BigInt(`0x${code}`) % checksumModulus === 0n) return { secret, code };
  }
}

import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import type { SecureContextOptions } from 'node:tls';

/** An empty variable counts as unset. */
export const readVariable = (name: string): string | undefined => process.env[name] || undefined;

/** Returns a function for a key file, so that it is read again after a rotation. */
export function apiKeyFromEnvironment(): string | (() => Promise<string>) | undefined {
  const apiKey = readVariable('CG_API_KEY');
  const path = readVariable('CG_API_KEY_FILE');
  if (apiKey !== undefined || path === undefined) return apiKey;
  return () =>
    readFile(path, 'utf8').catch((error: NodeJS.ErrnoException) => {
      // The path is not printed, because the variable may hold the key itself by mistake.
      throw new Error(`Cannot read the file that CG_API_KEY_FILE names (${error.code})`);
    });
}

/** Returns a function that rereads the PEM files, so that they can be rotated. */
export function tlsFromEnvironment(): () => Pick<SecureContextOptions, 'ca' | 'cert' | 'key'> {
  const readCa = createPemReader('CG_CA');
  const readCert = createPemReader('CG_CERT');
  // One file may hold both the certificate and its key.
  const readKey = createPemReader('CG_CERT_KEY') ?? readCert;
  return () => ({
    ...(readCa && { ca: readCa() }),
    ...(readCert && readKey && { cert: readCert(), key: readKey() }),
  });
}

function createPemReader(variable: string): (() => string) | undefined {
  const name = readVariable(variable);
  if (name === undefined) return undefined;
  // The service may change its working directory later.
  const path = resolve(name);
  return () => {
    const text = readPemFile(variable, path);
    // Node ignores an empty value, and would trust its default CAs instead.
    if (text === '') throw new Error(`The file that ${variable} names is empty`);
    return text;
  };
}

function readPemFile(variable: string, path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    // The path is not printed, because the variable may hold a private key by mistake.
    throw new Error(`Cannot read the file that ${variable} names (${(error as NodeJS.ErrnoException).code})`);
  }
}

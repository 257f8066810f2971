import { readFile } from 'node:fs/promises';

/** An empty variable counts as unset. */
export const readVariable = (name: string): string | undefined => process.env[name] || undefined;

export function urlsFromEnvironment(): readonly string[] | undefined {
  const urls = readVariable('CG_URL')?.split(',');
  return urls?.map((url) => url.trim()).filter((url) => url !== '');
}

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

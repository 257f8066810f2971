import { envFile } from './env-file';
import type { FileFormat } from './file-format';
import { jsonFile } from './json-file';
import { yamlFile } from './yaml-file';

/** Formats by file extension. */
export const fileFormats = {
  json: jsonFile,
  jsonc: jsonFile,
  yaml: yamlFile,
  yml: yamlFile,
  env: envFile,
} as const satisfies Readonly<Record<string, FileFormat>>;

export type Extension = keyof typeof fileFormats;

export const isExtension = (name: string): name is Extension => Object.hasOwn(fileFormats, name);

/** Detects a file's format from its name, such as `.env.local` or `WEB.JSON`, or else from its content. */
export function detectFormat(name: string, text: string): Extension {
  const extension = /[^.]*$/.exec(name.toLowerCase())?.[0] ?? '';
  if (isExtension(extension)) return extension;
  if (/(?:^|[\\/])\.env[.]/i.test(name) || looksLikeEnvFile(text, keyValueFormats.has(extension))) return 'env';
  return /^\s*[{["]/.test(text) ? 'json' : 'yaml';
}

/** Formats whose files may consist only of NAME=value lines. */
const keyValueFormats: ReadonlySet<string> = new Set(['toml', 'ini', 'properties', 'cfg', 'conf']);

/**
 * Whether every line is NAME=value. A single such line could be a plain string, unless the extension suggests
 * otherwise. YAML would fold several such lines into one string, which is never intended.
 */
function looksLikeEnvFile(text: string, isKeyValueFormat: boolean): boolean {
  const lines = text.split('\n').filter((line) => !/^\s*(?:#|$)/.test(line));
  return (
    lines.length > (isKeyValueFormat ? 0 : 1) &&
    lines.every((line) => /^\s*(?:export\s+)?[A-Za-z_][\w.-]*\s*=/.test(line))
  );
}

import { formatOfFileName, maxFileMiB } from '@config-guardian/values';
import type { ImportedFile, ImportFormat } from './read-file';

const formatLabels: Readonly<Record<ImportFormat, string>> = {
  text: 'Text, byte for byte',
  json: 'JSON',
  yaml: 'YAML',
  toml: 'TOML',
  env: '.env',
  'env-expanded': '.env, expand ${NAME}',
  'env-literal': '.env, keep ${NAME}',
  properties: 'Java properties',
};

export const formatOptions = [
  { value: '', label: 'Select a format', disabled: true },
  ...Object.entries(formatLabels).map(([value, label]) => ({ value, label })),
];

export function impliedFormat(fileName: string): ImportFormat | undefined {
  const format = formatOfFileName(fileName);
  return format === 'yml' ? 'yaml' : format === 'jsonc' ? 'json' : format;
}

/** A text config keeps its extension, which selects its syntax highlighting. */
export function suggestKey(fileName: string): string {
  const name = fileName.replace(/(?<=.)\.(?:jsonc?|ya?ml|toml|env|properties)$/i, '');
  return name.replace(/[^\w.-]+/g, '-').replace(/^[._-]+|-+$/g, '');
}

export async function readChosenFile({ file, format }: { file: File; format: ImportFormat }): Promise<ImportedFile> {
  if (file.size > maxFileMiB * 1024 ** 2) throw new Error(`${file.name} is larger than ${maxFileMiB} MiB.`);
  // Loaded lazily, because the parsers are large.
  const { readFile } = await import('./read-file');
  return readFile(file.name, new Uint8Array(await file.arrayBuffer()), format);
}

// Writes content from the server to a directory, and keeps `.files.yaml` in step with it.
import { existsSync, lstatSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type JsonValue, hasTemplateConstructs, templateText, textOf } from '@config-guardian/values';
import type { Output } from '../shared/output';
import type { StoredConfig } from '../shared/stored-config';
import { FormatError } from '../../files/file-format';
import { renderConfigFile } from '../../files/file-formats';
import { makeFolder } from '../../files/make-folder';
import { replaceFile } from '../../files/replace-file';
import {
  type FileMapping,
  addMapping,
  mappingsFileName,
  parseConfigFileName,
  readMappings,
  removeMapping,
  setTemplate,
} from './file-mappings';
import { keepLineEndings } from './line-endings';
import { type LocalFile, parseConfigFile } from './local-configs';

/**
 * Writes the content to a config's file. With the file's current `bytes`, comments and unchanged lines are preserved.
 * Throws if the format cannot represent the content.
 */
export function updateFile(directory: string, file: LocalFile & { readonly bytes?: Buffer }, content: JsonValue): void {
  const { name, path, format } = file;
  const text = textOf(content);
  if (format === 'text' && text === undefined)
    throw new FormatError(
      `It is not text on the server. Remove ${path} and its entry in ${mappingsFileName}, and pull it with --force.`,
    );
  const bytes = renderConfigFile(format, format === 'text' ? (text ?? '') : content, file.bytes);
  // A template without placeholders is stored as plain text, so getting such text back keeps `template: true`.
  const staysTemplate = file.isTemplate && !hasTemplateConstructs(text ?? '');
  const isTemplate = format === 'text' && (templateText(content) !== undefined || staysTemplate);
  // Clear the flag before the write and set it afterwards, so that an interruption never marks plain text as a template.
  if (file.isTemplate && !isTemplate) setTemplate(directory, name, false);
  makeFolder(dirname(path));
  replaceFile(path, bytes);
  if (!file.isTemplate && isTemplate) setTemplate(directory, name, true);
  if (format === 'text' && (!file.bytes || bytes.includes('\r\n'))) keepLineEndings(directory, name);
}

export function removeFile(directory: string, { name, path, isMapped }: LocalFile): void {
  rmSync(path);
  if (isMapped) removeMapping(directory, name);
}

/**
 * Creates the file of a config that has none. Unless the user chose a `format`, templates become text files, and so do
 * multi-line strings if the directory has `.files.yaml`. Everything else is JSON, as pipelines of earlier releases expect.
 */
export function createFile(
  directory: string,
  stored: StoredConfig,
  format: 'json' | 'yaml' | undefined,
  out: Output,
): FileMapping {
  const { key, content } = stored;
  const textFile = format === undefined ? toTextFile(stored) : undefined;
  const mappings = readMappings(directory);
  if (textFile && !textFile.file.isTemplate && !existsSync(join(directory, mappingsFileName)))
    out.message(
      `${key} is text. For a plain file instead of ${key}.json, delete that, create ${mappingsFileName}, and pull with --force.`,
    );
  else if (textFile) {
    const { file, bytes } = textFile;
    const path = join(directory, file.name);
    const existing = lstatSync(path, { throwIfNoEntry: false });
    // An identical file is left over from an interrupted pull, or has lost its entry.
    const isPathAvailable = !existing || (existing.isFile() && readFileSync(path).equals(bytes));
    if (isPathAvailable && !mappings.has(file.name)) {
      replaceFile(path, bytes);
      addMapping(directory, file);
      keepLineEndings(directory, file.name);
      return file;
    }
    out.message(`${path} is not the file for ${key}, so the config is written to ${key}.json.`);
  }
  const name = `${key}.${format ?? 'json'}`;
  const path = join(directory, name);
  if (mappings.has(name))
    throw new FormatError(`${name} has another purpose in ${mappingsFileName}. Map a file to this key.`);
  if (existsSync(path)) throw new FormatError(`${name} collides with another config's file name on this file system.`);
  replaceFile(path, renderConfigFile(format ?? 'json', content));
  return { name, key, format: format ?? 'json', isTemplate: false, isMapped: false };
}

/** Returns undefined for content that is not text, or that a text file cannot hold exactly, such as a NUL character. */
function toTextFile(stored: StoredConfig): { readonly file: FileMapping; readonly bytes: Buffer } | undefined {
  const { key, content, hasTemplates } = stored;
  // Without `hasTemplates`, a `$template` field is ordinary data from a release that had no templates.
  const text = typeof content === 'string' || hasTemplates ? textOf(content) : undefined;
  const isTemplate = typeof content !== 'string';
  if (text === undefined || (!isTemplate && !text.includes('\n'))) return undefined;
  // Without its entry, a file named `values.yaml` would be read as the config `values`.
  const name = parseConfigFileName(key) ? `${key}.txt` : key;
  const file = { name, key, format: 'text', isTemplate, isMapped: true } as const;
  try {
    const bytes = renderConfigFile('text', text);
    return textOf(parseConfigFile(file, bytes).value) === text ? { file, bytes } : undefined;
  } catch (error) {
    if (error instanceof FormatError) return undefined;
    throw error;
  }
}

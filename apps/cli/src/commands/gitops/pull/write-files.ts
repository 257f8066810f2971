// Writes content from the server to a directory, and keeps `.files.yaml` in step with it.
import { existsSync, lstatSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type JsonValue, hasTemplateConstructs, templateText, textOf } from '@config-guardian/values';
import { withoutReferences } from '@config-guardian/values/formats';
import type { Output } from '../../shared/output';
import type { StoredConfig } from '../../shared/stored-config';
import { FormatError } from '../../../files/file-format';
import { isUntypedFormat, renderConfigFile } from '../../../files/file-formats';
import { makeFolder } from '../../../files/make-folder';
import { replaceFile } from '../../../files/replace-file';
import {
  type FileMapping,
  addMapping,
  mappingsFileName,
  parseConfigFileName,
  readMappings,
  removeMapping,
  setTemplate,
} from '../directory/file-mappings';
import { keepLineEndings } from '../git/line-endings';
import { type LocalFile, parseConfigFile } from '../directory/local-configs';

/**
 * Writes the content to a config's file. With the file's current `bytes`, comments and unchanged lines are preserved.
 * Throws if the format cannot represent the content.
 */
export function updateFile(directory: string, file: LocalFile & { readonly bytes?: Buffer }, content: JsonValue): void {
  const { name, path, format, isTemplate: wasTemplate, bytes: oldBytes } = file;
  const value = isUntypedFormat(format) ? withoutReferences(content) : content;
  if (format !== 'text') return writeFile(path, renderConfigFile(format, value, oldBytes, file.expand));
  const text = textOf(content);
  if (text === undefined)
    throw new FormatError(
      `It is not text on the server. Remove ${path} and its entry in ${mappingsFileName}, and pull it with --force.`,
    );
  const bytes = renderConfigFile('text', text, oldBytes);
  // cg sends a template without placeholders as plain text, so pulling such text must not clear `template: true`.
  const isTemplate = templateText(content) !== undefined || (wasTemplate && !hasTemplateConstructs(text));
  // Clear the flag before the write and set it afterwards, so that an interruption never marks plain text as a template.
  if (wasTemplate && !isTemplate) setTemplate(directory, name, false);
  writeFile(path, bytes);
  if (!wasTemplate && isTemplate) setTemplate(directory, name, true);
  // Text is stored byte for byte, so stop git from converting the line endings of a recreated file or one with CRLF.
  if (!oldBytes || bytes.includes('\r\n')) keepLineEndings(directory, name);
}

function writeFile(path: string, bytes: Buffer): void {
  makeFolder(dirname(path), { inheritsOwner: true });
  replaceFile(path, bytes);
}

export function removeFile(directory: string, { name, path, isMapped }: LocalFile): void {
  rmSync(path);
  if (isMapped) removeMapping(directory, name);
}

/**
 * Creates the file of a config that has none. Unless the user chose a format, templates become text files, and so do
 * multi-line strings if the directory has `.files.yaml`. Everything else is JSON.
 */
export function createFile(
  directory: string,
  remote: StoredConfig,
  chosenFormat: 'json' | 'yaml' | undefined,
  out: Output,
): FileMapping {
  const textFile = chosenFormat === undefined ? tryCreateTextFile(directory, remote, out) : undefined;
  if (textFile) return textFile;
  const { key, content } = remote;
  const format = chosenFormat ?? 'json';
  const name = `${key}.${format}`;
  const path = join(directory, name);
  if (readMappings(directory).has(name))
    throw new FormatError(`${name} has another purpose in ${mappingsFileName}. Map a file to this key.`);
  if (existsSync(path)) throw new FormatError(`${name} collides with another config's file name on this file system.`);
  replaceFile(path, renderConfigFile(format, content));
  return { name, key, format, isTemplate: false, isMapped: false };
}

/** Returns undefined if the config has to be written as JSON instead. */
function tryCreateTextFile(directory: string, remote: StoredConfig, out: Output): FileMapping | undefined {
  const textFile = toTextFile(remote);
  if (!textFile) return undefined;
  const { file, bytes } = textFile;
  const { key, name, isTemplate } = file;
  const mappings = readMappings(directory);
  if (!isTemplate && !existsSync(join(directory, mappingsFileName))) {
    out.message(
      `${key} is text. For a plain file instead of ${key}.json, delete that, create ${mappingsFileName}, and pull with --force.`,
    );
    return undefined;
  }
  const path = join(directory, name);
  const existing = lstatSync(path, { throwIfNoEntry: false });
  // An identical file can be reused: it is left over from an interrupted pull, or has lost its entry.
  const isPathAvailable = !existing || (existing.isFile() && readFileSync(path).equals(bytes));
  if (!isPathAvailable || mappings.has(name)) {
    out.message(`${path} is not the file for ${key}, so the config is written to ${key}.json.`);
    return undefined;
  }
  replaceFile(path, bytes);
  addMapping(directory, file);
  keepLineEndings(directory, name);
  return file;
}

/** Renders a template or multi-line string. Returns undefined for other content, or if the text would not read back. */
function toTextFile(remote: StoredConfig): { readonly file: FileMapping; readonly bytes: Buffer } | undefined {
  const { key, content, hasTemplates } = remote;
  // Without `hasTemplates`, a `$template` field is ordinary data from a release that had no templates.
  const text = typeof content === 'string' || hasTemplates ? textOf(content) : undefined;
  const isTemplate = typeof content !== 'string';
  if (text === undefined || (!isTemplate && !text.includes('\n'))) return undefined;
  // The key `values.yaml` gets `.txt` appended, or its file could be mistaken for the YAML config `values`.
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

// Turns the result of an importer into the files of a folder, in memory.
import { findSecretReferences, isSameJsonValue, templateText, textOf, inferSchema } from '@config-guardian/values';
import { FormatError } from '../../files/file-format';
import { renderConfigFile } from '../../files/file-formats';
import { type FileMapping, formatMappings, mappingsFileName } from '../gitops/directory/file-mappings';
import { parseConfigFile } from '../gitops/directory/local-configs';
import { importFolderName, proposedSchemaName } from '../gitops/plan/proposed-schemas';
import type { EarlierKeys } from './config-keys';
import { formsName } from './entry-forms';
import type { ImportedConfig, ImportNote, ImportResult } from './import-result';

export const reportName = `${importFolderName}/report.md`;

export interface FolderFiles {
  /** The command with the options that decide which configs there are, such as `cg import consul --depth 2`. */
  readonly command: string;
  /** By path inside the folder, with forward slashes. */
  readonly files: ReadonlyMap<string, Buffer>;
  readonly configFiles: readonly FileMapping[];
}

export const formatCommand = (importer: string, layoutFlags: readonly string[]): string =>
  ['cg import', importer, ...layoutFlags].join(' ');

export function toFolderFiles(
  importer: string,
  result: ImportResult,
  layoutFlags: readonly string[] = [],
): FolderFiles {
  const files = new Map<string, Buffer>();
  const configFiles = result.configs.map((config) => {
    const { file, bytes } = renderConfig(config);
    files.set(file.name, bytes);
    files.set(proposedSchemaName(config.key), renderConfigFile('json', config.schema ?? inferSchema(config.content)));
    return file;
  });
  const mappedFiles = configFiles.filter(({ isMapped }) => isMapped);
  if (mappedFiles.length > 0) files.set(mappingsFileName, Buffer.from(formatMappings(mappedFiles)));
  for (const [name, text] of Object.entries(result.extraFiles ?? {}))
    files.set(`${importFolderName}/${name}`, Buffer.from(text));
  if (result.entryForms) files.set(formsName, renderConfigFile('json', Object.fromEntries(result.entryForms)));
  files.set(reportName, Buffer.from(formatReport(importer, result, configFiles)));
  return { command: formatCommand(importer, layoutFlags), files, configFiles };
}

/** Uses the requested format only if `cg apply` will read the same content from the file. */
function renderConfig({ key, content, format, original }: ImportedConfig): { file: FileMapping; bytes: Buffer } {
  const isText = format === 'text';
  // Text files live in a subfolder, where a name such as `values.yaml` cannot collide with the file of another config.
  const name = isText ? `files/${key}` : `${key}.${format}`;
  const file = { name, key, format, isTemplate: isText && templateText(content) !== undefined, isMapped: isText };
  try {
    const value = isText ? (textOf(content) ?? content) : content;
    const bytes = original === undefined ? renderConfigFile(format, value) : Buffer.from(original);
    if (isSameJsonValue(parseConfigFile(file, bytes).value, content)) return { file, bytes };
  } catch (error) {
    if (!(error instanceof FormatError)) throw error;
  }
  return {
    file: { name: `${key}.json`, key, format: 'json', isTemplate: false, isMapped: false },
    bytes: renderConfigFile('json', content),
  };
}

const headings: Readonly<Record<ImportNote['kind'], string>> = {
  skipped: 'Not imported',
  warning: 'Warnings',
  decision: 'Decisions',
};

/** Names come from another system, so they may contain line breaks and backticks. */
const code = (text: string): string => `\`${JSON.stringify(text).slice(1, -1).replaceAll('`', '\\u0060')}\``;

function formatReport(importer: string, { configs, notes }: ImportResult, files: readonly FileMapping[]): string {
  const section = (heading: string, items: readonly string[]): readonly string[] =>
    items.length === 0 ? [] : ['', `## ${heading}`, '', ...items.map((item) => `- ${item}`)];
  const secrets = new Set(configs.flatMap(({ content }) => [...findSecretReferences(content)].map(({ name }) => name)));
  return [
    `# Report of cg import ${importer}`,
    ...Object.entries(headings).flatMap(([kind, heading]) =>
      section(
        heading,
        notes.filter((note) => note.kind === kind).map(({ subject, message }) => `${code(subject)}: ${message}`),
      ),
    ),
    ...section('Secrets that the project needs', [...secrets].sort().map(code)),
    ...section(
      'Configs',
      configs.map(({ key, source }, n) => `${code(key)} in ${code(files[n]?.name ?? '')}, from ${code(source)}`),
    ),
    '',
  ].join('\n');
}

/** Reads the section "Configs" of a report. */
export function keysInReport(report: string): EarlierKeys {
  const lines = [
    ...report.matchAll(/^- `([\w.-]+)` in `[^`]*`, from `((?:[^`"\\\p{Cc}]|\\["\\bfnrt]|\\u[\da-f]{4})*)`$/gmu),
  ];
  return new Map(lines.map(([, key = '', source = '']) => [JSON.parse(`"${source}"`) as string, key]));
}

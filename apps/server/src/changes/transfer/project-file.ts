import { TimeSlicer } from '../../common/time-slicer';
import { indentedChunks } from '@config-guardian/values';
import { isTooDeepToIndent } from './indentation';
import { type NamedJson, writeYamlEntries } from './yaml-jobs';

/** The contents of an export file, in order. */
export interface ProjectFile {
  readonly project: string;
  /** Sorted by name, as canonical JSON. */
  readonly schemas: readonly NamedJson[];
  readonly configs: Iterable<NamedJson>;
}

export const fileFormats = ['json', 'yaml'] as const;
export type FileFormat = (typeof fileFormats)[number];

const chunkChars = 64 * 1024;
const entryIndent = '    ';
const yamlEntryIndent = '  ';

/** Generates the JSON lazily, in chunks. The output is deterministic. */
export async function* jsonFile({ project, ...sections }: ProjectFile): AsyncGenerator<string, void> {
  const timeSlicer = new TimeSlicer();
  yield `{\n  "format": 1,\n  "project": ${JSON.stringify(project)}`;
  for (const [section, entries] of Object.entries(sections)) {
    let [text, isFirst] = [`,\n  "${section}": {`, true];
    for (const [name, value] of entries) {
      text += `${isFirst ? '' : ','}\n${entryIndent}${JSON.stringify(name)}: `;
      isFirst = false;
      for (const chunk of isTooDeepToIndent(value) ? [value] : indentedChunks(value, entryIndent)) {
        text += chunk;
        if (text.length < chunkChars) continue;
        yield text;
        text = '';
        await timeSlicer.next();
      }
    }
    yield `${text}${isFirst ? '' : '\n  '}}`;
  }
  yield '\n}\n';
}

export async function* yamlFile({ project, ...sections }: ProjectFile): AsyncGenerator<string, void> {
  const [head = ''] = await writeYamlEntries([['project', JSON.stringify(project)]]);
  yield `format: 1\n${head}`;
  for (const [section, entries] of Object.entries(sections)) {
    let [batch, characters, isEmpty] = [[] as NamedJson[], 0, true];
    for (const entry of entries) {
      if (isEmpty) yield `${section}:\n`;
      isEmpty = false;
      batch.push(entry);
      characters += entry[1].length;
      if (characters < chunkChars) continue;
      yield (await writeYamlEntries(batch, yamlEntryIndent)).join('');
      [batch, characters] = [[], 0];
    }
    if (isEmpty) yield `${section}: {}\n`;
    else yield (await writeYamlEntries(batch, yamlEntryIndent)).join('');
  }
}

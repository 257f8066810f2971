import { Slices } from '../common/slices';
import { indentedPieces } from '@config-guardian/values';
import { isTooDeepToIndent } from './indentation';
import type { YamlMember } from './yaml-messages';
import type { YamlThread } from './yaml-thread';

/** The contents of an export file, in order. */
export interface ProjectFile {
  readonly project: string;
  /** Sorted by name, as canonical JSON. */
  readonly schemas: readonly YamlMember[];
  readonly configs: Iterable<YamlMember>;
}

export const fileFormats = ['json', 'yaml'] as const;
export type FileFormat = (typeof fileFormats)[number];

const piece = 64 * 1024;
const margin = '    ';
const sectionMargin = '  ';

/** Generates the JSON lazily, in chunks. The output is deterministic. */
export async function* jsonFile({ project, ...sections }: ProjectFile): AsyncGenerator<string, void> {
  const slices = new Slices();
  yield `{\n  "format": 1,\n  "project": ${JSON.stringify(project)}`;
  for (const [section, members] of Object.entries(sections)) {
    let [text, isFirst] = [`,\n  "${section}": {`, true];
    for (const [name, value] of members) {
      text += `${isFirst ? '' : ','}\n${margin}${JSON.stringify(name)}: `;
      isFirst = false;
      for (const part of isTooDeepToIndent(value) ? [value] : indentedPieces(value, margin)) {
        text += part;
        if (text.length < piece) continue;
        yield text;
        text = '';
        await slices.next();
      }
    }
    yield `${text}${isFirst ? '' : '\n  '}}`;
  }
  yield '\n}\n';
}

export async function* yamlFile(
  { project, ...sections }: ProjectFile,
  thread: YamlThread,
): AsyncGenerator<string, void> {
  const [head = ''] = await thread.write([['project', JSON.stringify(project)]]);
  yield `format: 1\n${head}`;
  for (const [section, members] of Object.entries(sections)) {
    let [waiting, characters, isEmpty] = [[] as YamlMember[], 0, true];
    for (const member of members) {
      if (isEmpty) yield `${section}:\n`;
      isEmpty = false;
      waiting.push(member);
      characters += member[1].length;
      if (characters < piece) continue;
      yield (await thread.write(waiting, sectionMargin)).join('');
      [waiting, characters] = [[], 0];
    }
    if (isEmpty) yield `${section}: {}\n`;
    else yield (await thread.write(waiting, sectionMargin)).join('');
  }
}

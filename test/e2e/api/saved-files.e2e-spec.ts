import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { sharedWorld } from '../../support/shared-node';
import { expectProblem } from '../../support/problem';
import type { TestProject, World } from '../../support/world';
import { unique } from '../../support/world';

/** One real-world document for each schema from schemastore.org. */
const store = join(__dirname, '..', '..', 'schemastore');
const documents = readdirSync(store, { withFileTypes: true }).flatMap((folder) => {
  if (!folder.isDirectory()) return [];
  const valid = join(store, folder.name, 'valid');
  return [readFileSync(join(valid, readdirSync(valid)[0] ?? ''), 'utf8')];
});

const bom = '\ufeff';
const withCrLf = (text: string): string => text.replaceAll('\n', '\r\n');
const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');
/** Inserts a Windows-1252 é into the first field name. */
const cp1252 = (text: string): Buffer => Buffer.from(text.replace('"', '"\u00e9'), 'latin1');
const toCsvCell = (text: string): string => (/[",\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text);

type Save = (text: string) => string | Buffer;
const accepted: readonly (readonly [how: string, save: Save])[] = [
  ['Visual Studio, with a byte-order mark', (text) => bom + text],
  ['Notepad, with CRLF', withCrLf],
  ['Notepad, with both', (text) => bom + withCrLf(text)],
  ['classic Mac OS, with CR', (text) => text.replaceAll('\n', '\r')],
  ['an editor that indents with tabs', (text) => text.replaceAll('  ', '\t')],
  ['a program that escapes non-ASCII characters', (text) => text.replace(/[^ -~\s]/g, escapeUnicode)],
];
const rejected: readonly (readonly [how: string, save: Save, expectedDetail: string])[] = [
  ['PowerShell, in UTF-16', (text) => utf16(bom + text), 'The body is UTF-16, at least from line 1 on. Save the file'],
  ['PowerShell, in big-endian UTF-16', (text) => utf16(bom + text).swap16(), 'The body is UTF-16'],
  ['a program that writes UTF-16 without a byte order mark', utf16, 'UTF-16'],
  ['an old editor, in Windows-1252', cp1252, 'The body is not UTF-8: found 0xE9 at line'],
  ['a spreadsheet, in one cell', toCsvCell, 'Quotes are doubled here, as in a spreadsheet export'],
  [
    'a spreadsheet, one cell per line',
    (text) => text.split('\n').map(toCsvCell).join('\r\n'),
    'Quotes are doubled here',
  ],
  ['a spreadsheet, below a header', (text) => `config\r\n${toCsvCell(text)}`, 'This looks like CSV from a spreadsheet'],
  [
    'a word processor, with typographic quotes',
    (text) => text.replace(/"([^"]*)"/g, '“$1”'),
    'The typographic quote “',
  ],
  ['a web page, with non-breaking spaces', (text) => `\u00a0${text}`, 'Found the special space U+00A0'],
  ['a chat, in a Markdown fence', (text) => `\`\`\`json\n${text}\`\`\``, 'A Markdown fence (```) is not JSON'],
  ['VS Code, with a comment', (text) => `// ours\n${text}`, 'Comments are not JSON: remove them, at line 1'],
  ['VS Code, with a trailing comma', (text) => text.replace(/\s*([}\]])\s*$/, ',\n$1'), 'Trailing comma before '],
];

function escapeUnicode(char: string): string {
  return `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

describe('config content from real-world files', () => {
  let world: World;
  let project: TestProject;
  let path: string;
  beforeAll(async () => {
    world = await sharedWorld();
    project = await world.aProject();
    const { key } = await world.aConfig(project, await world.aSchema(true), unique('saved'), 0);
    path = `/v1/projects/${project.id}/configs/${key}`;
  });

  const put = (content: string | Buffer) =>
    world
      .asAdmin('put', path)
      .set('If-Match', '*')
      .type('application/json')
      .serialize((bytes: unknown) => bytes as string)
      .send(Buffer.concat([Buffer.from('{"content":'), Buffer.from(content as string), Buffer.from('}')]));

  it.each(accepted)('is accepted if saved by %s', async (_name, save) => {
    for (const text of documents) {
      await put('0').expect(200);
      const response = await put(save(text));
      expect([response.status, response.text]).toEqual([200, expect.any(String)]);
      const read = await world.http('get', `/v1/read/${project.apiKey}/${path.split('/').at(-1)}?raw=true`).expect(200);
      expect(read.text).toBe(JSON.stringify(JSON.parse(text)));
    }
  });

  it.each(rejected)('is rejected with the cause if saved by %s', async (_name, save, expectedDetail) => {
    for (const text of documents)
      expect(expectProblem(await put(save(text)), 400, 'malformed-json').detail).toContain(expectedDetail);
  });
});

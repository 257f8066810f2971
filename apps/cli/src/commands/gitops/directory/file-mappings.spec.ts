import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { addMapping, FileMappings, parseConfigFileName, removeMapping, setTemplate } from './file-mappings';

const parse = (text: string): FileMappings => FileMappings.parse(Buffer.from(text));

it.each([
  ['web.json', 'web', 'json'],
  ['web.v2.YML', 'web.v2', 'yml'],
])('reads %s without a mapping', (name, key, format) => {
  expect(parseConfigFileName(name)).toMatchObject({ key, format });
});

it.each(['.schemas.yaml', 'README.md', 'web.json.orig', 'app.toml', 'app.properties', 'notes.text'])(
  'does not read %s without a mapping',
  (name) => expect(parseConfigFileName(name)).toBeUndefined(),
);

it('takes the key and the format from the file name, unless the entry sets them', () => {
  const mappings = parse(
    'app.toml:\ncerts/ca.pem: {}\nchart.yaml: { key: helm, format: text, template: true }\npackage.json: ignore\n',
  );
  expect(mappings.configFiles(['chart.yaml', 'package.json', 'web.json'])).toMatchObject([
    { name: 'web.json', key: 'web', format: 'json', isMapped: false },
    { name: 'app.toml', key: 'app', format: 'toml', isTemplate: false },
    { name: 'certs/ca.pem', key: 'ca.pem', format: 'text', isTemplate: false },
    { name: 'chart.yaml', key: 'helm', format: 'text', isTemplate: true },
  ]);
});

it.each(['', '# none yet\n', '---\n', '{}'])('accepts %j as having no entries', (text) => {
  expect(parse(text)).toMatchObject({ files: [], errors: [] });
});

it.each([
  ...['../a.conf', 'a/../../b.conf', '/etc/a.conf', 'C:/a.conf', '..\\a.conf', '.git/a.conf', '.CG/a.conf'].map(
    (name) => [`${name}:`, 2, /inside the directory/] as const,
  ),
  ['motd:', 2, /Set the format of motd/],
  ['.env.production:', 2, /Set a valid key/],
  ['a.conf:\n  format: ini', 3, /one of: json/],
  ['a.conf:\n  key: a\n  templat: true', 4, /Unknown field "templat"/],
  ['a.conf:\n  template: "true"', 3, /true or false/],
  ['a.toml:\n  template: true', 3, /format: text/],
  ['a.conf: web', 2, /Expected the fields/],
  ['old/ok.conf:', 2, /old\/ok.conf and ok.conf both define the config ok.conf/],
  ['ok.conf:', 2, /Duplicate key/],
] as const)('rejects %j with its line', (entry, line, message) => {
  expect(parse(`ok.conf:\n${entry}\n`).errors).toMatchObject([{ line, message: expect.stringMatching(message) }]);
});

describe('editing', () => {
  let directory: string;
  beforeEach(() => void (directory = mkdtempSync(join(tmpdir(), 'cg-mappings-'))));
  afterEach(() => rmSync(directory, { recursive: true }));
  const path = (): string => join(directory, '.files.yaml');
  const motd = { name: 'motd', key: 'motd', format: 'text', isTemplate: false, isMapped: true } as const;

  it('preserves comments, line endings and the other entries', () => {
    const text = '# Ours\r\na.conf: # the proxy\nb.conf: { key: b } # short\r\n';
    writeFileSync(path(), text);
    addMapping(directory, motd);
    expect(readFileSync(path(), 'utf8')).toBe(`${text}motd:\r\n  format: text\r\n`);
    removeMapping(directory, 'motd');
    expect(readFileSync(path(), 'utf8')).toBe(text);
    for (const isTemplate of [true, false]) {
      for (const name of ['a.conf', 'b.conf']) setTemplate(directory, name, isTemplate);
      const edited = readFileSync(path(), 'utf8');
      expect(parse(edited).files).toMatchObject([{ isTemplate }, { key: 'b', isTemplate }]);
      expect(edited).toMatch(/# Ours[^]*# the proxy[^]*# short/);
    }
  });

  it('removes the file with its last entry, unless it has comments of the user', () => {
    addMapping(directory, motd);
    removeMapping(directory, 'motd');
    expect(existsSync(path())).toBe(false);
    writeFileSync(path(), '# Ours');
    addMapping(directory, motd);
    removeMapping(directory, 'motd');
    expect(readFileSync(path(), 'utf8')).toBe('# Ours\n');
  });
});

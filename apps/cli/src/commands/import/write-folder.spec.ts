import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { JsonValue } from '@config-guardian/values';
import { readDirectory } from '../gitops/directory/local-configs';
import { findSkippedFiles } from '../gitops/checks/skipped-files';
import { toFolderFiles } from './folder-files';
import { writeFolder } from './write-folder';

let parent: string;
let directory: string;

beforeEach(() => {
  parent = mkdtempSync(join(tmpdir(), 'cg-import-'));
  directory = join(parent, 'configs');
});
afterEach(() => rmSync(parent, { recursive: true }));

function write(contents: Readonly<Record<string, JsonValue>>, force = false) {
  const configs = Object.entries(contents).map(([key, content]) => ({
    key,
    content,
    format: typeof content === 'string' ? ('text' as const) : ('yaml' as const),
    source: key,
  }));
  return writeFolder(
    directory,
    toFolderFiles('test', { configs, notes: [], extraFiles: { 'agent.yaml': 'a: 1\n' } }),
    force,
  );
}

const contents = () => Object.fromEntries([...readDirectory(directory, [])].map(([key, { value }]) => [key, value]));
const edit = (name: string, text: string): void => writeFileSync(join(directory, name), text);

describe('writeFolder', () => {
  it('writes exactly the configs for cg apply, and nothing on a second run', () => {
    const configs = { web: { mode: 'off' }, 'web.yaml': '\ufeffa\r\n', nul: 'a\0' };
    write(configs);

    expect(contents()).toEqual(configs);
    expect(findSkippedFiles(directory)).toEqual(['.gitattributes']);
    expect(write(configs)).toEqual({ written: [], removed: [], kept: [], merged: [], keptSecrets: [] });
  });

  it('follows the source, and keeps an edit of a file whose source is unchanged', () => {
    write({ a: { n: 1 }, b: { n: 1 }, c: 'text' });
    edit('a.yaml', 'n1: 5\n');

    expect(write({ a: { n: 1 }, b: { n: 2 } }).kept).toEqual(['a.yaml']);
    expect(contents()).toEqual({ a: { n1: 5 }, b: { n: 2 } });
  });

  it('does not count line endings that git converted as an edit, except in a text config', () => {
    write({ a: { n: 1 }, b: { n: 1 }, c: 'text\n' });
    for (const name of ['a.yaml', 'b.yaml', 'files/c', '.files.yaml', '.import/report.md', '.import/checksums'])
      edit(name, readFileSync(join(directory, name), 'utf8').replaceAll('\n', '\r\n'));
    rmSync(join(directory, '.cg'), { recursive: true });

    expect(write({ a: { n: 2 }, b: { n: 1 }, c: 'text\n', d: 'new' }).kept).toEqual(['files/c']);
    expect(contents()).toEqual({ a: { n: 2 }, b: { n: 1 }, c: 'text\r\n', d: 'new' });
  });

  it('writes nothing if a file and its source both changed, and keeps a copy when forced', () => {
    write({ a: { x: 1 }, b: { x: 1 } });
    edit('b.yaml', 'x: 5\n');

    expect(() => write({ a: { x: 2 }, b: { x: 2 } })).toThrow(
      'b.yaml has changes that the import would overwrite: /x.',
    );
    expect(() => write({ a: { x: 2 } })).toThrow('b.yaml has changes');
    expect(contents()).toEqual({ a: { x: 1 }, b: { x: 5 } });
    write({ a: { x: 2 }, b: { x: 2 } }, true);
    expect(contents()).toEqual({ a: { x: 2 }, b: { x: 2 } });
    expect(readFileSync(join(directory, '.cg/replaced/b.yaml'), 'utf8')).toBe('x: 5\n');
  });

  it('merges edits with changes of the source, by fields and by lines, again and again', () => {
    write({ a: { port: 1, password: 'one' }, b: 'a\nb\nc\nd\n' });
    edit('a.yaml', '# Reviewed\nport: 1\npassword: { $secret: db }\n');
    edit('files/b', 'A\nb\nc\nd\n');

    expect(write({ a: { port: 2, password: 'one' }, b: 'a\nb\nc\nD\n' })).toMatchObject({
      merged: ['a.yaml', 'files/b'],
      keptSecrets: [],
    });
    expect(write({ a: { port: 3, password: 'two' }, b: 'a\nb\nc\nD\n' }).keptSecrets).toEqual([
      { file: 'a.yaml', pointer: '/password', name: 'db' },
    ]);
    expect(contents()).toEqual({ a: { port: 3, password: { $secret: 'db' } }, b: 'A\nb\nc\nD\n' });
    expect(readFileSync(join(directory, 'a.yaml'), 'utf8')).toContain('# Reviewed');
    expect(readFileSync(join(directory, '.cg/.gitignore'), 'utf8')).toBe('*\n');
  });

  it('does not merge in a fresh checkout, and keeps references to secrets when forced', () => {
    write({ a: { port: 1, db: { password: 'one' } } });
    edit('a.yaml', 'port: 1\nextra: 1\ndb: { password: { $secret: db } }\n');
    rmSync(join(directory, '.cg'), { recursive: true });
    const source = { a: { port: 2, db: { password: 'one' } } };

    expect(() => write(source)).toThrow('a.yaml has changes');
    expect(write(source, true).keptSecrets).toEqual([{ file: 'a.yaml', pointer: '/db/password', name: 'db' }]);
    expect(contents()).toEqual({ a: { port: 2, db: { password: { $secret: 'db' } } } });
  });

  describe('when forced', () => {
    const [a, b] = [{ $secret: 'a' }, { $secret: 'b' }];
    const url = { $template: 'db://u:{{secret a | url}}@host?ssl' };
    const user = (name: string, password: JsonValue) => ({ name, password });
    function reimport(local: JsonValue, source: JsonValue) {
      write({ app: {} });
      edit('app.yaml', JSON.stringify({ value: local, extra: 1 }));
      return write({ app: { value: source } }, true);
    }

    it.each<[string, JsonValue, JsonValue, JsonValue]>([
      ['keeps a template', url, 'db://u:pw@host?ssl', url],
      ['keeps the secrets of an unchanged list', [a, b, url], ['1', 2, 'db://u:pw@host?ssl'], [a, b, url]],
      [
        'moves secrets with their items',
        [user('x', a), user('y', b)],
        [user('y', '2'), user('z', '3'), user('x', '1')],
        [user('y', b), user('z', '3'), user('x', a)],
      ],
      ['removes an item that the source no longer has', [a, 'x'], ['x'], ['x']],
      ['follows the references of the source', [a, 'x'], ['y', b, a], ['y', b, a]],
    ])('%s', (_name, local, source, expected) => {
      reimport(local, source);
      expect(contents()).toEqual({ app: { value: expected } });
    });

    it.each<[string, JsonValue, JsonValue, string]>([
      ['a template no longer matches', url, 'db://u:pw@other?ssl', '/value'],
      ['a secret has several lines', { $template: 'key={{secret a}}\n' }, 'key=-----BEGIN KEY-----\nMII\n', '/value'],
      ['several items match a secret', [a], ['1', '2'], '/value/0'],
      ['several secrets match an item', [a, b], ['1'], '/value/1'],
      ['the item of a secret has changed', [user('x', a)], [user('y', '1')], '/value/0'],
    ])('writes nothing if %s', (_name, local, source, pointer) => {
      expect(() => reimport(local, source)).toThrow(`would overwrite: ${pointer}.`);
      expect(contents()).toEqual({ app: { value: local, extra: 1 } });
    });

    it('writes nothing if the value of a secret may have moved to another file', () => {
      reimport(a, 'pw');

      expect(() => write({ app: 'value: pw\n' }, true)).toThrow('would overwrite: /value.');
      expect(contents()).toEqual({ app: { value: a } });
      expect(write({}, true).removed).toContain('app.yaml');
    });

    it.each<[string, Record<string, JsonValue>]>([
      ['field', { app: { mail: { pw: 'pw' } }, other: {} }],
      ['level', { app: { pw: { main: 'pw' } }, other: {} }],
      ['existing file', { app: {}, other: { pw: 'pw' } }],
    ])('writes nothing if the value of a secret may have moved to another %s', (_name, moved) => {
      write({ app: { pw: 'pw' }, other: {} });
      edit('app.yaml', 'pw: { $secret: a }\n');

      expect(() => write(moved, true)).toThrow('would overwrite: /pw.');
      write({ app: {}, other: {} }, true);
      expect(contents()).toEqual({ app: {}, other: {} });
    });

    it("moves and removes the source's own references", () => {
      write({ app: { x: a, y: b } });
      edit('app.yaml', JSON.stringify({ x: a, y: b, extra: 1 }));
      write({ app: { moved: a, port: 1 } }, true);
      expect(contents()).toEqual({ app: { moved: a, port: 1 } });
    });

    it('keeps a text file a template, and takes its other lines from the source', () => {
      write({ site: 'port 1\npassword pw\n' });
      edit('files/site', 'port 5\npassword {{secret a}}\n');
      edit('.files.yaml', 'files/site: { format: text, template: true }\n');
      const source = { site: '# {{secret b}}\nport 2\npassword pw\n', motd: 'hi' };

      expect(write(source, true).keptSecrets).toEqual([{ file: 'files/site', pointer: '', name: 'a' }]);
      for (const force of [false, true]) {
        write(source, force);
        expect(contents()).toEqual({
          site: { $template: '# {{"{{secret"}} b}}\nport 2\npassword {{secret a}}\n' },
          motd: 'hi',
        });
      }
    });
  });

  it('replaces the import of another source or layout only when forced', () => {
    write({ a: { x: 1 } });
    const other = toFolderFiles('test', { configs: [], notes: [] }, ['--depth 2']);

    expect(() => writeFolder(directory, other, false)).toThrow('but this is "cg import test --depth 2"');
    expect(contents()).toEqual({ a: { x: 1 } });
    expect(writeFolder(directory, other, true).removed).toContain('a.yaml');
  });

  it('rejects a key that another file defines, and a link out of the directory', () => {
    mkdirSync(directory);
    edit('web.json', '{}');
    symlinkSync(parent, join(directory, 'files'));

    expect(() => write({ web: {} })).toThrow('already defines the config web');
    expect(() => write({ site: 'text' })).toThrow('leaves the directory');
    expect(existsSync(join(parent, 'site'))).toBe(false);
  });

  it('undoes its writes if one fails', () => {
    mkdirSync(directory);
    edit('files', 'a file where a folder is needed');

    expect(() => write({ a: { x: 1 }, b: 'text' })).toThrow('files');
    expect(readdirSync(directory)).toEqual(['files']);
  });
});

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
import { readDirectory } from '../gitops/local-configs';
import { findSkippedFiles } from '../gitops/skipped-files';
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
    expect(write(configs)).toEqual({ written: [], removed: [], kept: [] });
  });

  it('follows the source, and keeps an edit of a file whose source is unchanged', () => {
    write({ a: { n: 1 }, b: { n: 1 }, c: 'text' });
    edit('a.yaml', 'n1: 5\n');

    expect(write({ a: { n: 1 }, b: { n: 2 } }).kept).toEqual(['a.yaml']);
    expect(contents()).toEqual({ a: { n1: 5 }, b: { n: 2 } });
  });

  it('writes nothing if a file and its source both changed, and keeps a copy when forced', () => {
    write({ a: { x: 1 }, b: { x: 1 } });
    edit('b.yaml', 'x: 5\n');

    expect(() => write({ a: { x: 2 }, b: { x: 2 } })).toThrow('b.yaml has changes');
    expect(() => write({ a: { x: 2 } })).toThrow('b.yaml has changes');
    expect(contents()).toEqual({ a: { x: 1 }, b: { x: 5 } });
    write({ a: { x: 2 }, b: { x: 2 } }, true);
    expect(contents()).toEqual({ a: { x: 2 }, b: { x: 2 } });
    expect(readFileSync(join(directory, '.cg/replaced/b.yaml'), 'utf8')).toBe('x: 5\n');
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

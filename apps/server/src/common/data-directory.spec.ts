import {
  chownSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { itUnless, withoutRoot } from '../../../../test/support/runner/skip-reasons';
import { prepareDataDirectory } from './data-directory';
import { explainPermissionError, findNonRootOwner } from './directory-owner';
import { InvalidSettingError } from './settings/setting';

describe('prepareDataDirectory', () => {
  let parent: string;
  beforeEach(() => (parent = mkdtempSync(join(tmpdir(), 'data-directory-'))));
  afterEach(() => rmSync(parent, { recursive: true }));

  it('creates an empty, private directory and its parents', () => {
    const path = join(parent, 'a', 'b');
    prepareDataDirectory(path);
    prepareDataDirectory(path);
    expect(readdirSync(path)).toEqual([]);
    expect(statSync(path).mode & 0o777).toBe(0o700);
  });

  const invalidPaths: readonly (readonly [string, (parent: string) => string, string])[] = [
    ['a file', (path) => path, 'EEXIST'],
    ['below a file', (path) => join(path, 'data'), 'ENOTDIR'],
    ['a dangling symlink', (path) => `${path}-link`, 'ENOENT'],
  ];
  it.each(invalidPaths)('reports the reason when the path is %s', (_label, pathOf, code) => {
    const file = join(parent, 'file');
    writeFileSync(file, '');
    symlinkSync(join(parent, 'nowhere', 'at-all'), `${file}-link`);
    const path = pathOf(file);
    expect(() => prepareDataDirectory(path)).toThrow(InvalidSettingError);
    expect(() => prepareDataDirectory(path)).toThrow(
      new RegExp(`^DATA_DIR: got "${path}" \\(${code}: .*\\); expected a directory`),
    );
  });

  itUnless(withoutRoot, 'detects an owner who would be locked out if root created the node', () => {
    expect(findNonRootOwner(join(parent, 'below', 'data'))).toBeUndefined();
    chownSync(parent, 54_321, 54_321);
    expect(findNonRootOwner(join(parent, 'below', 'data'))).toBe('user 54321');
    expect(findNonRootOwner(parent, false)).toBeUndefined();
    const secret = join(parent, 'jwt-secret');
    const denied = Object.assign(new Error('EACCES: permission denied'), { code: 'EACCES', path: secret });
    expect(explainPermissionError(denied)).toMatch(/^\S+ belongs to user 54321\. .* owner of the node's files\.$/);
    // The directory already holds a node, so root may keep running it.
    mkdirSync(join(parent, 'log'));
    expect(findNonRootOwner(parent)).toBeUndefined();
  });

  it('fails immediately where no directory can be created, such as /proc', () => {
    if (!existsSync('/proc/self')) return console.warn('NOT CHECKED: DATA_DIR in /proc: this system has no /proc');
    expect(() => prepareDataDirectory('/proc/nope/data')).toThrow(/^DATA_DIR: got "\/proc\/nope\/data" \(ENOENT/);
    expect(() => prepareDataDirectory('/proc')).toThrow(/^DATA_DIR: got "\/proc"/);
  });
});

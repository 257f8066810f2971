import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { holdsNode, requireItsDatabase, requireNodeDirectory, requireRoomForNode } from './node-directory';

describe("a node's data directory", () => {
  let parent: string;
  const make = (...path: readonly string[]): void => {
    const file = join(parent, ...path);
    mkdirSync(join(file, '..'), { recursive: true });
    writeFileSync(file, '');
  };
  beforeEach(() => {
    parent = mkdtempSync(join(tmpdir(), 'node-directory-'));
    make('node', 'log', '0000000000000001.wal');
    make('var', 'log', 'syslog');
    make('file');
  });
  afterEach(() => rmSync(parent, { recursive: true }));

  it.each([
    ['missing', 'does not exist'],
    ['file', 'is not a directory'],
    ['var', 'contains no node log'],
    ['.', 'contains no node log'],
  ])('rejects %j and reports the absolute path', (name, reason) => {
    expect(() => requireNodeDirectory(join(parent, name))).toThrow(/^DATA_DIR: got /);
    expect(() => requireNodeDirectory(join(parent, name))).toThrow(`${join(parent, name)}`);
    expect(() => requireNodeDirectory(join(parent, name))).toThrow(reason);
  });

  it('is recognized by its log, or by log.next after an interrupted swap', () => {
    expect(requireNodeDirectory(join(parent, 'node'))).toBe(join(parent, 'node'));
    make('swapped', 'log.next', '0000000000000001.wal');
    expect(holdsNode(join(parent, 'swapped'))).toBe(true);
  });

  it('is not created where an unrelated log directory exists', () => {
    expect(() => requireRoomForNode(join(parent, 'var'))).toThrow('contains syslog');
    // Left behind by an interrupted start.
    make('begun', 'log', 'lock');
    make('prepared', 'admin-password');
    make('prepared', 'lost+found');
    make('mounted', 'log', 'lost+found');
    for (const name of ['begun', 'missing', 'node', 'prepared', 'mounted']) requireRoomForNode(join(parent, name));
  });

  it('must contain the embedded database unless DATABASE_URL is set', () => {
    const dataDir = join(parent, 'node');
    expect(() => requireItsDatabase({ dataDir, databaseUrl: null })).toThrow(/^DATABASE_URL: got no value/);
    requireItsDatabase({ dataDir, databaseUrl: 'postgres://localhost/configs' });
    requireItsDatabase({ dataDir: join(parent, 'missing'), databaseUrl: null });
    mkdirSync(join(dataDir, 'postgres'));
    requireItsDatabase({ dataDir, databaseUrl: null });
  });
});

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  containsNode,
  isDedicatedToNode,
  requireExistingDatabase,
  requireNodeDirectory,
  requireUsableForNode,
} from './node-directory';

describe("a node's data directory", () => {
  let parent: string;
  const touch = (...path: readonly string[]): void => {
    const file = join(parent, ...path);
    mkdirSync(join(file, '..'), { recursive: true });
    writeFileSync(file, '');
  };
  beforeEach(() => {
    parent = mkdtempSync(join(tmpdir(), 'node-directory-'));
    touch('node', 'log', '0000000000000001.wal');
    touch('var', 'log', 'syslog');
    touch('file');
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
    touch('swapped', 'log.next', '0000000000000001.wal');
    expect(containsNode(join(parent, 'swapped'))).toBe(true);
    expect(isDedicatedToNode(join(parent, 'swapped'))).toBe(true);
  });

  it('is not created where an unrelated log directory exists', () => {
    expect(() => requireUsableForNode(join(parent, 'var'))).toThrow('contains syslog');
    // Left behind by an interrupted start.
    touch('begun', 'log', 'lock');
    touch('prepared', 'admin-password');
    touch('prepared', 'lost+found');
    touch('mounted', 'log', 'lost+found');
    for (const name of ['begun', 'missing', 'node', 'prepared', 'mounted']) requireUsableForNode(join(parent, name));
  });

  it('must contain the embedded database unless DATABASE_URL is set', () => {
    const dataDir = join(parent, 'node');
    expect(() => requireExistingDatabase({ dataDir, databaseUrl: null })).toThrow(/^DATABASE_URL: got no value/);
    requireExistingDatabase({ dataDir, databaseUrl: 'postgres://localhost/configs' });
    requireExistingDatabase({ dataDir: join(parent, 'missing'), databaseUrl: null });
    mkdirSync(join(dataDir, 'postgres'));
    requireExistingDatabase({ dataDir, databaseUrl: null });
  });
});

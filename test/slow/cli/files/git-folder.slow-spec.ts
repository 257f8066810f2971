import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { GitFolder } from '../../../../apps/cli/src/commands/gitops/git/git-folder';

let root: string;
let failures: string[];
const onFailure = (reason: string): void => void failures.push(reason);
beforeEach(() => {
  failures = [];
  root = mkdtempSync(join(tmpdir(), 'cg-git-'));
  git('init', '--quiet');
  mkdirSync(join(root, 'configs'));
});
afterEach(() => rmSync(root, { recursive: true }));

/** Runs git without inherited GIT_* variables, which point at this project's repository when a hook runs the tests. */
const git = (...args: readonly string[]): string =>
  execFileSync('git', ['-c', 'user.name=Ada', '-c', 'user.email=ada@example.com', ...args], {
    cwd: root,
    env: { PATH: process.env['PATH'], HOME: root },
  }).toString();
const write = (path: string, text: string): void => writeFileSync(join(root, path), text);
const commit = (): string => {
  git('add', '--all');
  git('commit', '--quiet', '-m', 'configs');
  return git('rev-parse', 'HEAD').trim();
};
const openFolder = async (folder = 'configs'): Promise<GitFolder> => {
  const checkout = await GitFolder.open(join(root, folder), onFailure);
  if (typeof checkout === 'string') throw new Error(checkout);
  return checkout;
};
const valuesAt = async (folder: GitFolder, hash: string): Promise<object> =>
  Object.fromEntries([...(await folder.configsAt(hash))].map(([key, { value }]) => [key, value]));

it('reads the configs of a commit, skipping other and unreadable files', async () => {
  write('shared.json', '{"port": 3}');
  write('configs/web.json', '{"port": 1}');
  write('configs/mail.env', 'port=2\n');
  write('configs/broken.yaml', 'a: [\n');
  write('configs/web.json.orig', '{"port": 9}');
  symlinkSync('../shared.json', join(root, 'configs/linked.json'));
  symlinkSync('nowhere.json', join(root, 'configs/lost.json'));
  mkdirSync(join(root, 'configs/folder.json'));
  write('configs/folder.json/web.json', '{}');
  const hash = commit();
  const expected = { linked: { port: 3 }, mail: { port: '2' }, web: { port: 1 } };
  expect(await valuesAt(await openFolder(), hash)).toEqual(expected);
});

it('reads each commit with the mappings that it had', async () => {
  mkdirSync(join(root, 'configs/certs'));
  write('configs/certs/ca.pem', 'one\r\ntwo');
  write('configs/app.toml', 'port = 1\n');
  write('configs/.files.yaml', 'certs/ca.pem: { template: true }\nmissing.conf:\n../outside.conf:\n');
  write('outside.conf', 'no');
  const first = commit();
  write('configs/.files.yaml', 'app.toml:\n');
  const second = commit();
  const folder = await openFolder();
  expect(await valuesAt(folder, first)).toEqual({ 'ca.pem': { $template: 'one\r\ntwo' } });
  expect(await valuesAt(folder, second)).toEqual({ app: { port: 1 } });
});

it('finds the files whose line endings git converts', async () => {
  const names = ['committed-crlf', 'committed-lf', 'declared', 'exempt', 'new file'];
  write('configs/committed-crlf', 'a\r\n');
  write('configs/committed-lf', 'a\n');
  commit();
  for (const name of names) write(`configs/${name}`, 'a\r\n');
  write('configs/.gitattributes', '/declared text eol=crlf\n/exempt -text\n');
  const folder = await openFolder();
  git('config', 'core.autocrlf', 'false');
  expect(await folder.findConvertedFiles(names)).toEqual(['declared']);
  git('config', 'core.autocrlf', 'true');
  expect([...(await folder.findConvertedFiles(names))].sort()).toEqual(['committed-lf', 'declared', 'new file']);
});

it('finds the configs of a commit from before the directory was renamed', async () => {
  write('configs/web.json', '{"port": 1, "host": "example.com"}');
  write('configs/mail.json', '{"port": 2, "host": "mail.example.com"}');
  const before = commit();
  git('mv', 'configs', 'settings');
  write('settings/web.json', '{"port": 5, "host": "example.com"}');
  commit();
  expect(await valuesAt(await openFolder('settings'), before)).toMatchObject({ web: { port: 1 }, mail: { port: 2 } });
});

it('detects ancestors and unknown commits', async () => {
  write('configs/web.json', '1');
  const first = commit();
  write('configs/web.json', '2');
  const second = commit();
  const folder = await openFolder();
  expect(folder.head).toBe(second);
  expect(await folder.isAncestor(first, second)).toBe(true);
  expect(await folder.isAncestor(second, first)).toBe(false);
  expect(await folder.isAncestor('0123456789012345678901234567890123456789', second)).toBeUndefined();
  expect(await folder.findMergeBase('1'.repeat(40))).toBeUndefined();
  expect(await valuesAt(folder, '1'.repeat(40))).toEqual({});
  expect(failures).toEqual([]);
});

it('lists missing files that are ignored or excluded by a sparse checkout', async () => {
  for (const name of ['gone.json', 'own.env', 'far.json', 'web.json']) write(`configs/${name}`, 'a=1');
  commit();
  git('rm', '--quiet', '--cached', 'configs/own.env', 'configs/gone.json');
  write('.gitignore', '*.env\n');
  rmSync(join(root, 'configs/gone.json'));
  commit();
  git('update-index', '--skip-worktree', 'configs/far.json');
  const names = ['gone.json', 'own.env', 'far.json', 'other.env'];
  expect([...(await (await openFolder()).findExcludedFiles(names))].sort()).toEqual(['far.json', 'own.env']);
});

it('works inside a git hook, where GIT_DIR is set', async () => {
  write('configs/web.json', '1');
  const hash = commit();
  const before = process.env['GIT_DIR'];
  process.env['GIT_DIR'] = join(root, '.git');
  const checkout = await openFolder().finally(() => {
    if (before === undefined) delete process.env['GIT_DIR'];
    else process.env['GIT_DIR'] = before;
  });
  expect(await valuesAt(checkout, hash)).toEqual({ web: 1 });
});

it('reports no failure without a commit, a repository or git', async () => {
  expect(await GitFolder.open(root, onFailure)).toMatch(/no commit/);
  rmSync(join(root, '.git'), { recursive: true });
  expect(await GitFolder.open(root, onFailure)).toMatch(/not in a repository/);
  const variables = jest.replaceProperty(process, 'env', { PATH: root });
  expect(await GitFolder.open(root, onFailure).finally(() => variables.restore())).toMatch(/not installed/);
  expect(failures).toEqual([]);
});

it('does not depend on the settings of git log and git diff', async () => {
  write('configs/web.json', '1');
  write('configs/own.env', 'a=1');
  const first = commit();
  git('mv', 'configs', 'settings');
  commit();
  git('rm', '--quiet', '--cached', 'settings/own.env');
  write('.gitignore', '*.env\n');
  const signature = '\ngpgsig -----BEGIN SSH SIGNATURE-----\n AAAA\n -----END SSH SIGNATURE-----\n\n';
  write('signed', git('cat-file', 'commit', commit()).replace('\n\n', signature));
  git('update-ref', 'HEAD', git('hash-object', '-w', '-t', 'commit', 'signed').trim());
  for (const setting of ['log.showSignature', 'log.follow', 'diff.relative']) git('config', setting, 'true');
  const folder = await openFolder('settings');
  expect(await valuesAt(folder, first)).toEqual({ web: 1, own: { a: '1' } });
  expect([...(await folder.findExcludedFiles(['own.env']))]).toEqual(['own.env']);
  expect(await folder.authorsSince(first)).toEqual(['ada@example.com']);
  expect(failures).toEqual([]);
});

describe('in an incomplete repository', () => {
  let first: string;
  beforeEach(() => {
    [first = ''] = ['1', '2', '3'].map((value) => {
      write('configs/web.json', value);
      return commit();
    });
  });
  const removeObject = (name: string): void => {
    const hash = git('rev-parse', name).trim();
    rmSync(join(root, '.git/objects', hash.slice(0, 2), hash.slice(2)));
  };

  it.each(['blob:none', 'tree:0'])('stops if a clone with the filter %s cannot fetch', async (filter) => {
    git('config', 'uploadpack.allowFilter', 'true');
    git('clone', '--quiet', `--filter=${filter}`, `file://${root}`, 'clone');
    git('-C', 'clone', 'remote', 'set-url', 'origin', join(root, 'gone'));
    await expect(valuesAt(await openFolder('clone/configs'), first)).rejects.toThrow('Cannot read');
  });

  it('stops if the content of a file is missing', async () => {
    removeObject(`${first}:configs/web.json`);
    await expect(valuesAt(await openFolder(), first)).rejects.toThrow('configs/web.json is missing');
  });

  it('reports a HEAD that cannot be read', async () => {
    removeObject('HEAD');
    expect([await GitFolder.open(root, onFailure)]).toEqual(failures);
  });

  it.each<[string, (folder: GitFolder) => Promise<unknown>]>([
    ['isAncestor', (folder) => folder.isAncestor(first, folder.head)],
    ['findMergeBase', (folder) => folder.findMergeBase(first)],
    ['listCommitsAfter', (folder) => folder.listCommitsAfter(undefined)],
    ['authorsSince', (folder) => folder.authorsSince(undefined)],
    ['listUnmergedFiles', (folder) => folder.listUnmergedFiles()],
    ['findExcludedFiles', (folder) => folder.findExcludedFiles(['web.json'])],
    ['findConvertedFiles', (folder) => folder.findConvertedFiles(['web.json'])],
  ])('reports a failure of %s', async (_name, query) => {
    const folder = await openFolder();
    removeObject('HEAD~1');
    write('.git/index', 'damaged');
    await query(folder);
    expect(failures[0]).toMatch(/^git failed: /);
  });
});

it('identifies repository, branch and directory consistently across clones, without credentials', async () => {
  write('configs/web.json', '{"port": 1}');
  git('checkout', '--quiet', '-B', 'main');
  commit();
  expect(await (await openFolder()).sourceId()).toMatch(/^\/.* main configs$/);
  git('remote', 'add', 'origin', 'x');
  for (const address of ['https://ci:secret@example.com/shop/configs.git', 'git@example.com:shop/configs.git']) {
    git('remote', 'set-url', 'origin', address);
    expect(await (await openFolder()).sourceId()).toBe('example.com/shop/configs main configs');
  }
});

it('lists the authors and co-authors who changed the directory since a commit', async () => {
  write('configs/web.json', '{"port": 1}');
  const first = commit();
  write('readme.md', 'Not about configs.');
  git('add', '--all');
  git('commit', '--quiet', '-m', 'Readme', '--author=Cleo <cleo@example.com>');
  write('configs/web.json', '{"port": 2}');
  git('add', '--all');
  git('commit', '--quiet', '-m', 'Port\n\nCo-authored-by: Bob <Bob@example.com>');
  const folder = await openFolder();
  expect(await folder.authorsSince(first)).toEqual(['ada@example.com', 'bob@example.com']);
});

import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { GitFolder } from '../../../apps/cli/src/commands/gitops/git-folder';

let root: string;
beforeEach(() => {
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
  const checkout = await GitFolder.open(join(root, folder));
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

it('returns the reason if there is no checkout', async () => {
  expect(await GitFolder.open(join(root, 'configs'))).toMatch(/^git failed: /);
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

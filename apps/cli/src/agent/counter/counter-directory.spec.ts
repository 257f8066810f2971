import * as fs from 'node:fs';
import { dirname, join } from 'node:path';
import { itUnless, withoutRoot } from '../../../../../test/support/runner/skip-reasons';
import { AgentLog } from '../agent-log';
import { provideDirectory, writeFiles } from './counter-directory';
import { RequestCounter } from './request-counter';

const files = { 'node/preload.cjs': 'preload', 'python/package/module.py': 'module' };
let root: string;

function makeParent(name: string, mode = 0o755): string {
  fs.mkdirSync(join(root, name));
  fs.chmodSync(join(root, name), mode);
  return join(root, name);
}

function createCounter(parents: readonly string[], lines: string[] = []): RequestCounter {
  const log = new AgentLog('text', (line) => void lines.push(line));
  return new RequestCounter(files, { log, isRunning: () => true }, parents);
}

beforeEach(() => {
  root = fs.realpathSync(fs.mkdtempSync('/tmp/counter-'));
  fs.chmodSync(root, 0o755);
});
afterEach(() => fs.rmSync(root, { recursive: true }));

it('skips a parent that is missing, has a space in its path, or lets others replace files', () => {
  const sticky = makeParent('sticky', 0o1777);
  const parents = [join(root, 'missing'), makeParent('a b'), makeParent('open', 0o777), sticky];
  expect(dirname(provideDirectory(files, parents))).toBe(sticky);
});

it('does not use an existing directory that others can write to, or a link in its place', () => {
  const directory = provideDirectory(files, [root]);
  fs.chmodSync(directory, 0o777);
  expect(() => provideDirectory(files, [root])).toThrow('other users could replace files');
  fs.rmSync(directory, { recursive: true });
  fs.symlinkSync(makeParent('elsewhere'), directory);
  expect(() => provideDirectory(files, [root])).toThrow('other users could replace files');
});

itUnless(withoutRoot, 'as root, skips a private parent, and a directory of another user', () => {
  expect(() => provideDirectory(files, [makeParent('private', 0o700)])).toThrow('could not enter');
  fs.chownSync(provideDirectory(files, [root]), 65_534, 65_534);
  expect(() => provideDirectory(files, [root])).toThrow('other users could replace files');
});

it('renews files that are missing, damaged or old', () => {
  const directory = provideDirectory(files, [root]);
  const path = join(directory, 'node/preload.cjs');
  const damages = [
    () => fs.rmSync(directory, { recursive: true }),
    () => fs.writeFileSync(path, '\0'),
    () => fs.utimesSync(path, 0, 0),
  ];
  for (const damage of damages) {
    damage();
    writeFiles(files, directory);
    expect(fs.readFileSync(path, 'utf8')).toBe('preload');
    expect(fs.statSync(path).mtimeMs).toBeGreaterThan(0);
  }
});

it('keeps NODE_OPTIONS and PYTHONPATH, and leaves the files for processes that outlive the agent', () => {
  const counter = createCounter([root]);
  const environment = counter.prepareStart({ NODE_OPTIONS: '--require "/a b.js"', PYTHONPATH: '/app' });
  counter.close();
  const directory = dirname(environment['CG_COUNTER_SOCKET'] ?? '');
  expect(environment).toMatchObject({
    NODE_OPTIONS: `--require ${directory}/node/preload.cjs --require "/a b.js"`,
    PYTHONPATH: `${directory}/python:/app`,
  });
  expect(fs.readdirSync(directory)).toEqual(['node', 'python']);
});

it("injects nothing into a service that uses Node's permission model", () => {
  const environment = { NODE_OPTIONS: '--permission --allow-fs-read=/app' };
  expect(createCounter([root]).prepareStart(environment)).toEqual(environment);
});

it('injects nothing and warns if no directory is suitable', () => {
  const lines: string[] = [];
  expect(createCounter([join(root, 'missing')], lines).prepareStart({ PORT: '80' })).toEqual({ PORT: '80' });
  expect(lines).toEqual([expect.stringMatching(/starts without a counter.*no such file or directory.*Set TMPDIR/)]);
});

import { execFileSync } from 'node:child_process';
import {
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { itUnless, withoutMounts } from '../../../../../test/support/lacking';
import { AgentLog } from '../agent-log';
import type { AgentValues } from '../agent-values';
import { outputFormatOf } from './output-formats';
import { WrittenFile } from './written-file';
import { WrittenFolder } from './written-folder';

let folder: string;
let logged: string[];
const log = new AgentLog('text', (line) => void logged.push(line.replace(/^\S+ /, '').trimEnd()));
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'agent-files-'));
  logged = [];
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** Configs, each as the JSON text of its content. */
const having = (texts: Readonly<Record<string, string>>, version = 1, ageMs = 0): AgentValues => ({
  get: (key) => (Object.hasOwn(texts, key) ? { text: texts[key] ?? '', version } : undefined),
  keys: () => Object.keys(texts),
  status: { source: 'live', index: version, ageMs },
});

function aFile(name: string, { mode = 0o600, isReloaded = false } = {}): WrittenFile {
  const path = join(folder, name);
  return new WrittenFile({ key: 'app', path, format: outputFormatOf(path) ?? 'json' }, mode, isReloaded, log);
}

const read = (name: string): string => readFileSync(join(folder, name), 'utf8');

describe('a written file', () => {
  it.each([
    ['app.json', '{\n  "port": 80,\n  "id": 9223372036854775807\n}\n'],
    ['app.yaml', 'port: 80\nid: 9223372036854775807\n'],
    ['.env', 'port=80\nid=9223372036854775807\n'],
    ['app.properties', 'port=80\nid=9223372036854775807\n'],
  ])('%s: has the config in the format of its ending, for its owner only', async (name, text) => {
    expect(await aFile(`new/${name}`).write(having({ app: '{"port":80,"id":9223372036854775807}' }))).toBe('changed');
    expect(read(`new/${name}`)).toBe(text);
    expect(statSync(join(folder, 'new', name)).mode & 0o777).toBe(0o600);
    expect(readdirSync(join(folder, 'new'))).toEqual([name]);
    expect(logged).toEqual([`Wrote ${join(folder, 'new', name)}: app 1.`]);
  });

  it('is replaced in one step, and only when its text changes', async () => {
    const [file, path] = [aFile('app.json', { mode: 0o640 }), join(folder, 'app.json')];
    await file.write(having({ app: '1' }));
    const before = statSync(path).ino;
    expect(await file.write(having({ app: '1' }, 2))).toBe('same');
    expect(statSync(path).ino).toBe(before);
    expect(await file.write(having({ app: '2' }, 3))).toBe('changed');
    expect([statSync(path).ino === before, statSync(path).mode & 0o777, read('app.json')]).toEqual([
      false,
      0o640,
      '2\n',
    ]);
  });

  it('is missed when somebody removes it, until it is written again or cannot be', async () => {
    const file = aFile('app.json');
    expect(file.isGone).toBe(false);
    await file.write(having({ app: '1' }));
    expect(file.isGone).toBe(false);
    rmSync(join(folder, 'app.json'));
    expect([file.isGone, await file.write(having({ app: '1' })), file.isGone]).toEqual([true, 'changed', false]);
    rmSync(join(folder, 'app.json'));
    expect([await file.write(having({})), file.isGone]).toEqual(['missing', false]);
  });

  it('is missed too when somebody removes it as soon as it is there', async () => {
    const path = join(folder, 'app.json');
    const removing = new AgentLog('text', () => rmSync(path));
    const file = new WrittenFile({ key: 'app', path, format: 'json' }, 0o600, false, removing);
    expect([await file.write(having({ app: '1' })), file.isGone]).toEqual(['changed', true]);
  });

  it('stays behind the link that leads to it', async () => {
    writeFileSync(join(folder, 'real.json'), '');
    symlinkSync('real.json', join(folder, 'app.json'));
    await aFile('app.json').write(having({ app: '1' }));
    expect([readlinkSync(join(folder, 'app.json')), read('real.json')]).toEqual(['real.json', '1\n']);
  });

  it('stays when its config is deleted, and is awaited when there was none', async () => {
    const file = aFile('app.json');
    expect(await file.write(having({}))).toBe('missing');
    await file.write(having({ app: '1' }));
    expect([await file.write(having({})), await file.write(having({}))]).toEqual(['same', 'same']);
    expect(read('app.json')).toBe('1\n');
    expect(logged.filter((line) => line.startsWith('warning'))).toEqual([
      `warning: There is no config app yet: ${join(folder, 'app.json')} is written as soon as somebody makes it.`,
      `warning: There is no config app any more: ${join(folder, 'app.json')} stays as it is.`,
    ]);
  });

  it('does not report a config that cannot be decrypted as nonexistent, until it is deleted', async () => {
    const [file, none] = [aFile('app.json'), having({})];
    const unavailable = { ...none, status: { ...none.status, unavailable: ['app'] } };
    expect(await file.write(unavailable)).toBe('missing');
    writeFileSync(join(folder, 'app.json'), 'earlier');
    expect(await file.write(unavailable)).toBe('same');
    expect(logged).toEqual([]);
    await file.write(none);
    expect(logged).toEqual([expect.stringContaining('There is no config app any more')]);
  });

  it('stays while the nodes may know only older values than an earlier agent', async () => {
    writeFileSync(join(folder, 'app.json'), 'newer');
    const file = aFile('app.json');
    expect(await file.write(having({ app: '1' }, 1, 60_000))).toBe('kept');
    expect([read('app.json'), await file.write(having({ app: '2' }, 2)), read('app.json')]).toEqual([
      'newer',
      'changed',
      '2\n',
    ]);
    // From now on the values only get newer.
    expect(await file.write(having({ app: '3' }, 3, 60_000))).toBe('changed');
  });

  it('leaves a reminder of the reload before it changes', async () => {
    const file = aFile('app.json', { isReloaded: true });
    await file.write(having({ app: '1' }));
    expect([file.reminder.isSet, readdirSync(folder)]).toEqual([true, ['.app.json.not-reloaded', 'app.json']]);
    file.reminder.clear();
    await file.write(having({ app: '1' }, 2));
    expect(file.reminder.isSet).toBe(false);
  });

  it('says what its format cannot hold, without the value, and keeps what it had', async () => {
    writeFileSync(join(folder, 'app.env'), 'port=80\n');
    const path = join(folder, 'app.env');
    await expect(aFile('app.env').write(having({ app: '{"limits":{"secret":5}}' }))).rejects.toThrow(
      `app cannot be written to ${path}: /limits is nested, and NAME=value holds single values only. Files that end in .json hold everything.`,
    );
    expect(read('app.env')).toBe('port=80\n');
  });

  it('says why it cannot be written', async () => {
    writeFileSync(join(folder, 'file'), '');
    await expect(aFile('file/app.json').write(having({ app: '1' }))).rejects.toThrow('file/app.json');
    mkdirSync(join(folder, 'app.json'));
    await expect(aFile('app.json').write(having({ app: '1' }))).rejects.toThrow(
      `${join(folder, 'app.json')} cannot be read: illegal operation on a directory.`,
    );
  });

  itUnless(withoutMounts(), 'says what to do when it is a mount, and survives a full disk', async () => {
    const [path, disk] = [join(folder, 'app.json'), join(folder, 'disk')];
    writeFileSync(join(folder, 'outside.json'), 'old');
    writeFileSync(path, '');
    mkdirSync(disk);
    execFileSync('mount', ['--bind', join(folder, 'outside.json'), path]);
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=64k', 'none', disk]);
    try {
      await expect(aFile('app.json').write(having({ app: '1' }))).rejects.toThrow(
        `${path} is a mount of its own, so it cannot be replaced in one step. Mount its folder instead, or let --write-dir`,
      );
      expect(read('app.json')).toBe('old');
      const file = aFile('disk/app.json');
      await file.write(having({ app: '"small"' }));
      await expect(file.write(having({ app: JSON.stringify('x'.repeat(100_000)) }))).rejects.toThrow(
        `${join(disk, 'app.json')} cannot be written: no space left on device.`,
      );
      expect([read('disk/app.json'), readdirSync(disk)]).toEqual(['"small"\n', ['app.json']]);
    } finally {
      execFileSync('umount', [disk]);
      execFileSync('umount', [path]);
    }
  });
});

describe('a written folder', () => {
  const aFolder = (files?: Readonly<Record<string, string>>, app = 'shop'): WrittenFolder => {
    const named = files && Object.entries(files).map(([key, path]) => ({ key, path, format: outputFormatOf(path)! }));
    return new WrittenFolder({ path: join(folder, 'etc'), files: named }, app, 0o600, true, log);
  };
  const shown = (): readonly string[] => readdirSync(join(folder, 'etc')).filter((name) => !name.startsWith('.'));

  it('changes all files at once, by one link', async () => {
    const etc = aFolder();
    await etc.write(having({ a: '1', b: '1' }));
    const before = realpathSync(join(folder, 'etc', '..data'));
    expect(await etc.write(having({ a: '1', b: '1' }, 2))).toBe('same');
    expect(realpathSync(join(folder, 'etc', '..data'))).toBe(before);
    await etc.write(having({ a: '2', c: '2' }, 3));
    expect(shown()).toEqual(['a.json', 'c.json']);
    expect([read('etc/a.json'), read('etc/c.json')]).toEqual(['2\n', '2\n']);
    const inode = statSync(join(folder, 'etc', 'c.json')).ino;
    expect(lstatSync(join(folder, 'etc', 'a.json')).isSymbolicLink()).toBe(true);
    // Who has opened the generation before still finds all of it.
    expect(readFileSync(join(before, 'b.json'), 'utf8')).toBe('1\n');
    await etc.write(having({ a: '3', c: '2' }, 4));
    // What did not change is not written again.
    expect(statSync(join(folder, 'etc', 'c.json')).ino).toBe(inode);
    expect(existsSync(before)).toBe(false);
    await etc.write(having({ a: '4' }, 5));
    expect(logged.at(-1)).toBe(`Wrote ${join(folder, 'etc')}: a 5, c.json is gone.`);
  });

  it('misses each file that somebody removes, and is whole again', async () => {
    const etc = aFolder();
    await etc.write(having({ a: '1', b: '1' }));
    for (const name of ['a.json', join('..data', 'b.json'), '..data']) {
      expect(etc.isGone).toBe(false);
      rmSync(join(folder, 'etc', name));
      expect(etc.isGone).toBe(true);
      await etc.write(having({ a: '1', b: '1' }));
      expect([read('etc/a.json'), read('etc/b.json')]).toEqual(['1\n', '1\n']);
    }
  });

  it('has the named files, and keeps that of a deleted config', async () => {
    const etc = aFolder({ a: 'a.env', b: 'b.json' });
    expect(await etc.write(having({ a: '{"x":1}', other: '1' }))).toBe('changed');
    expect(shown()).toEqual(['a.env']);
    await etc.write(having({ b: '2' }));
    expect([shown(), read('etc/a.env'), read('etc/b.json')]).toEqual([['a.env', 'b.json'], 'x=1\n', '2\n']);
  });

  it('stays while the nodes may know only older values than an earlier agent', async () => {
    await aFolder().write(having({ a: '2' }));
    expect(await aFolder().write(having({ a: '1' }, 1, 60_000))).toBe('kept');
    expect([read('etc/a.json'), await aFolder().write(having({ a: '3' }))]).toEqual(['2\n', 'changed']);
  });

  it('is whole while two agents of a service write it, as during a restart', async () => {
    const agents = [aFolder(), aFolder()];
    for (let n = 1; n < 9; n += 1) {
      await agents[n % 2]?.write(having({ a: String(n), same: '0' }, n));
      expect([shown(), read('etc/a.json'), read('etc/same.json')]).toEqual([['a.json', 'same.json'], `${n}\n`, '0\n']);
    }
  });

  it('is left alone if somebody else writes there', async () => {
    await aFolder().write(having({ a: '1' }));
    await expect(aFolder(undefined, 'mail').write(having({ a: '1' }))).rejects.toThrow(
      'Give each agent a folder of its own',
    );
    rmSync(join(folder, 'etc', 'a.json'));
    writeFileSync(join(folder, 'etc', 'a.json'), 'mine');
    await expect(aFolder().write(having({ a: '2' }))).rejects.toThrow(
      'a.json is there already, and not from the agent',
    );
    expect(read('etc/a.json')).toBe('mine');
  });

  it('has the old files or the new ones when one of them cannot be written', async () => {
    const etc = aFolder({ a: 'a.json', b: 'b.env' });
    await etc.write(having({ a: '1', b: '{"x":1}' }));
    await expect(etc.write(having({ a: '2', b: '{"x":{}}' }))).rejects.toThrow('/x is nested');
    expect(read('etc/a.json')).toBe('1\n');
  });
});

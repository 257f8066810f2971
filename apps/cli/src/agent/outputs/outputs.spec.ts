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
import { type FileHandle, open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { itUnless, withoutMounts } from '../../../../../test/support/runner/skip-reasons';
import { AgentLog } from '../agent-log';
import type { AgentValues } from '../agent-values';
import { outputFormatOf } from '../../files/output-formats';
import { EditCheck } from './edit-check';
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

/** Builds agent values from the JSON text of each config. */
const valuesOf = (texts: Readonly<Record<string, string>>, version = 1, ageMs = 0): AgentValues => ({
  get: (key) => (Object.hasOwn(texts, key) ? { text: texts[key] ?? '', version } : undefined),
  keys: () => Object.keys(texts),
  status: { source: 'live', index: version, ageMs },
});

function createFile(name: string, { mode = 0o600, needsReload = false } = {}): WrittenFile {
  const path = join(folder, name);
  return new WrittenFile({ key: 'app', path, format: outputFormatOf(path) }, mode, needsReload, log);
}

const read = (name: string): string => readFileSync(join(folder, name), 'utf8');

describe('WrittenFile', () => {
  it.each([
    ['app.json', '{\n  "port": 80,\n  "id": 9223372036854775807\n}\n'],
    ['app.yaml', 'port: 80\nid: 9223372036854775807\n'],
    ['.env', 'port=80\nid=9223372036854775807\n'],
    ['.env.production', 'port=80\nid=9223372036854775807\n'],
    ['app.toml', 'port = 80\nid = 9223372036854775807\n'],
    ['app.properties', 'port=80\nid=9223372036854775807\n'],
  ])('writes %s in the format of its extension, readable only by its owner', async (name, text) => {
    expect(await createFile(`new/${name}`).write(valuesOf({ app: '{"port":80,"id":9223372036854775807}' }))).toBe(
      'changed',
    );
    expect(read(`new/${name}`)).toBe(text);
    expect(statSync(join(folder, 'new', name)).mode & 0o777).toBe(0o600);
    expect(readdirSync(join(folder, 'new'))).toEqual([name]);
    expect(logged).toEqual([`Wrote ${join(folder, 'new', name)}: app 1.`]);
  });

  it('replaces the file atomically, and only when its content changes', async () => {
    const [file, path] = [createFile('app.json', { mode: 0o640 }), join(folder, 'app.json')];
    await file.write(valuesOf({ app: '1' }));
    const before = statSync(path).ino;
    expect(await file.write(valuesOf({ app: '1' }, 2))).toBe('same');
    expect(statSync(path).ino).toBe(before);
    expect(await file.write(valuesOf({ app: '2' }, 3))).toBe('changed');
    expect([statSync(path).ino === before, statSync(path).mode & 0o777, read('app.json')]).toEqual([
      false,
      0o640,
      '2\n',
    ]);
  });

  it('expects its file to exist after a write, even if it is deleted immediately, unless the config is missing', async () => {
    const path = join(folder, 'app.json');
    const deletingLog = new AgentLog('text', () => rmSync(path, { force: true }));
    const file = new WrittenFile({ key: 'app', path, format: 'json' }, 0o600, false, deletingLog);
    expect([await file.write(valuesOf({ app: '1' })), file.paths]).toEqual(['changed', [path]]);
    expect([await file.write(valuesOf({})), file.paths]).toEqual(['missing', []]);
  });

  it('names :text if a text config is written in another format', async () => {
    const values = valuesOf({ app: '"port: 80\\n"' });
    for (const name of ['app.yaml', 'app.json', 'app.conf']) await createFile(name).write(values);
    expect(logged.join().match(/app\.\w+:text/g)).toEqual(['app.yaml:text', 'app.json:text']);
    await expect(createFile('app.toml').write(values)).rejects.toThrow('app.toml:text');
  });

  it('writes through a symlink', async () => {
    writeFileSync(join(folder, 'real.json'), '');
    symlinkSync('real.json', join(folder, 'app.json'));
    await createFile('app.json').write(valuesOf({ app: '1' }));
    expect([readlinkSync(join(folder, 'app.json')), read('real.json')]).toEqual(['real.json', '1\n']);
  });

  it('keeps the file of a deleted config, and waits for a config that does not exist yet', async () => {
    const file = createFile('app.json');
    expect(await file.write(valuesOf({}))).toBe('missing');
    await file.write(valuesOf({ app: '1' }));
    expect([await file.write(valuesOf({})), await file.write(valuesOf({}))]).toEqual(['same', 'same']);
    expect(read('app.json')).toBe('1\n');
    expect(logged.filter((line) => line.startsWith('warning'))).toEqual([
      `warning: Config app does not exist yet or is not permitted. ${join(folder, 'app.json')} will be written once it is created.`,
      `warning: Config app does not exist or is not permitted. Keeping ${join(folder, 'app.json')}.`,
    ]);
  });

  it('does not report a config that cannot be decrypted as nonexistent, until it is deleted', async () => {
    const [file, noValues] = [createFile('app.json'), valuesOf({})];
    const unavailable = { ...noValues, status: { ...noValues.status, unavailable: ['app'] } };
    expect(await file.write(unavailable)).toBe('missing');
    writeFileSync(join(folder, 'app.json'), 'earlier');
    expect(await file.write(unavailable)).toBe('same');
    expect(logged).toEqual([]);
    await file.write(noValues);
    expect(logged).toEqual([expect.stringContaining('Config app does not exist')]);
  });

  it('keeps the output of an earlier run while the values may be stale', async () => {
    writeFileSync(join(folder, 'app.json'), 'newer');
    const file = createFile('app.json');
    expect(await file.write(valuesOf({ app: '1' }, 1, 60_000))).toBe('kept');
    expect([read('app.json'), await file.write(valuesOf({ app: '2' }, 2)), read('app.json')]).toEqual([
      'newer',
      'changed',
      '2\n',
    ]);
    // After the first write, the agent no longer checks for stale values, because its values can only get newer.
    expect(await file.write(valuesOf({ app: '3' }, 3, 60_000))).toBe('changed');
  });

  it('sets the reload marker before changing the file', async () => {
    const file = createFile('app.json', { needsReload: true });
    await file.write(valuesOf({ app: '1' }));
    expect([file.reloadMarker.isSet, readdirSync(folder)]).toEqual([true, ['.app.json.not-reloaded', 'app.json']]);
    file.reloadMarker.clear();
    await file.write(valuesOf({ app: '1' }, 2));
    expect(file.reloadMarker.isSet).toBe(false);
  });

  it('keeps the file and names the field, but not the value, if the format cannot represent it', async () => {
    writeFileSync(join(folder, 'app.env'), 'port=80\n');
    const path = join(folder, 'app.env');
    await expect(createFile('app.env').write(valuesOf({ app: '{"limits":"secret\\u0000"}' }))).rejects.toThrow(
      `Cannot write app to ${path}: /limits contains a NUL character, which no variable can hold.`,
    );
    expect(read('app.env')).toBe('port=80\n');
  });

  it('writes a nested field to a .env file as JSON', async () => {
    const file = createFile('app.env');
    await file.write(valuesOf({ app: '{"port":80,"limits":{"burst":5}}' }));
    expect(read('app.env')).toBe(`port=80\nlimits='{"burst":5}'\n`);
  });

  it('writes one value of a config, and keeps the file if that value is missing or not a string', async () => {
    const path = join(folder, 'tls.key');
    const file = new WrittenFile({ key: 'tls', tokens: ['key'], path, format: 'text' }, 0o600, false, log);
    await file.write(valuesOf({ tls: '{"key":"\\ufeffa\\r\\nb"}' }));
    expect(await file.write(valuesOf({ tls: '{"key":"\\ufeffa\\r\\nb","other":1}' }))).toBe('same');
    await expect(file.write(valuesOf({ tls: '{}' }))).rejects.toThrow(
      `tls#/key to ${path}: the config has no such value`,
    );
    await expect(file.write(valuesOf({ tls: '{"key":1}' }))).rejects.toThrow('Only a string can be written as text');
    expect(read('tls.key')).toBe('\ufeffa\r\nb');
  });

  it('omits unsafe variables from the selected value in every dialect', async () => {
    const path = join(folder, 'vars');
    const settings = { key: 'app', tokens: ['env'], path, format: 'docker' } as const;
    await new WrittenFile(settings, 0o600, false, log).write(valuesOf({ app: '{"env":{"A":"b c","PATH":"."}}' }));
    expect([read('vars'), logged[0]]).toEqual(['A=b c\n', expect.stringContaining('app#/env/PATH')]);
  });

  it('restores the exact bytes of a file that is not UTF-8', async () => {
    const [file, bytes] = [createFile('app.conf'), Buffer.from('# café\n', 'latin1')];
    writeFileSync(join(folder, 'app.conf'), bytes);
    await file.write(valuesOf({ app: '"broken"' }), true);
    await file.undo();
    expect(readFileSync(join(folder, 'app.conf'))).toEqual(bytes);
  });

  it('reports why the file cannot be written', async () => {
    writeFileSync(join(folder, 'file'), '');
    await expect(createFile('file/app.json').write(valuesOf({ app: '1' }))).rejects.toThrow('file/app.json');
    mkdirSync(join(folder, 'app.json'));
    await expect(createFile('app.json').write(valuesOf({ app: '1' }))).rejects.toThrow(
      `Cannot read ${join(folder, 'app.json')}: illegal operation on a directory.`,
    );
  });

  itUnless(withoutMounts(), 'explains how to fix a bind-mounted file, and survives a full disk', async () => {
    const [path, disk] = [join(folder, 'app.json'), join(folder, 'disk')];
    writeFileSync(join(folder, 'outside.json'), 'old');
    writeFileSync(path, '');
    mkdirSync(disk);
    execFileSync('mount', ['--bind', join(folder, 'outside.json'), path]);
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=64k', 'none', disk]);
    try {
      await expect(createFile('app.json').write(valuesOf({ app: '1' }))).rejects.toThrow(
        `Cannot replace ${path} atomically because it is a mount point. Mount its directory instead, or use --write-dir`,
      );
      expect(read('app.json')).toBe('old');
      const file = createFile('disk/app.json');
      await file.write(valuesOf({ app: '"small"' }));
      await expect(file.write(valuesOf({ app: JSON.stringify('x'.repeat(100_000)) }))).rejects.toThrow(
        `Cannot write ${join(disk, 'app.json')}: no space left on device.`,
      );
      expect([read('disk/app.json'), readdirSync(disk)]).toEqual(['"small"\n', ['app.json']]);
    } finally {
      execFileSync('umount', [disk]);
      execFileSync('umount', [path]);
    }
  });
});

describe('WrittenFolder', () => {
  const createFolder = (files?: Readonly<Record<string, string>>, app = 'shop'): WrittenFolder => {
    const fileSettings =
      files && Object.entries(files).map(([key, path]) => ({ key, path, format: outputFormatOf(path)! }));
    return new WrittenFolder({ path: join(folder, 'etc'), files: fileSettings }, app, 0o600, true, log);
  };
  const visibleFiles = (): readonly string[] =>
    readdirSync(join(folder, 'etc')).filter((name) => !name.startsWith('.'));

  it('switches all files atomically with one symlink', async () => {
    const output = createFolder();
    await output.write(valuesOf({ a: '1', b: '1' }));
    const before = realpathSync(join(folder, 'etc', '..data'));
    expect(await output.write(valuesOf({ a: '1', b: '1' }, 2))).toBe('same');
    expect(realpathSync(join(folder, 'etc', '..data'))).toBe(before);
    await output.write(valuesOf({ a: '2', c: '2' }, 3));
    expect(visibleFiles()).toEqual(['a.json', 'c.json']);
    expect([read('etc/a.json'), read('etc/c.json')]).toEqual(['2\n', '2\n']);
    const inode = statSync(join(folder, 'etc', 'c.json')).ino;
    expect(lstatSync(join(folder, 'etc', 'a.json')).isSymbolicLink()).toBe(true);
    // A reader that resolved the previous generation still finds all of its files.
    expect(readFileSync(join(before, 'b.json'), 'utf8')).toBe('1\n');
    await output.write(valuesOf({ a: '3', c: '2' }, 4));
    // Unchanged files are not rewritten.
    expect(statSync(join(folder, 'etc', 'c.json')).ino).toBe(inode);
    expect(existsSync(before)).toBe(false);
    await output.write(valuesOf({ a: '4' }, 5));
    expect(logged.at(-1)).toBe(`Wrote ${join(folder, 'etc')}: a 5, c.json removed.`);
  });

  it('removes no file because of a misspelled key, but still that of a deleted config', async () => {
    const withKeys = (...keys: string[]): WrittenFolder =>
      new WrittenFolder({ path: join(folder, 'etc'), files: undefined, keys }, 'shop', 0o600, true, log);
    await createFolder().write(valuesOf({ a: '1', b: '1', c: '1' }));
    await withKeys('a', 'bb', 'c').write(valuesOf({ a: '2' }));
    expect([visibleFiles(), read('etc/a.json')]).toEqual([['a.json', 'b.json'], '2\n']);
    await withKeys('a').write(valuesOf({ a: '2' }));
    expect(visibleFiles()).toEqual(['a.json']);
  });

  it('does not take over the directory of an app whose name starts with its own', async () => {
    await createFolder(undefined, 'shop.eu').write(valuesOf({ a: '1' }));
    await expect(createFolder().write(valuesOf({ b: '1' }))).rejects.toThrow('managed by another agent');
  });

  it('detects and restores any deleted file', async () => {
    const output = createFolder();
    await output.write(valuesOf({ a: '1', b: '1' }));
    for (const name of ['a.json', join('..data', 'b.json'), '..data']) {
      const edits = new EditCheck(log);
      edits.watch(output.paths);
      expect(edits.needsRepair()).toBe(false);
      rmSync(join(folder, 'etc', name));
      expect(edits.needsRepair()).toBe(true);
      await output.write(valuesOf({ a: '1', b: '1' }));
      expect([read('etc/a.json'), read('etc/b.json')]).toEqual(['1\n', '1\n']);
    }
  });

  it('writes only the listed files, and keeps the file of a deleted config', async () => {
    const output = createFolder({ a: 'a.env', b: 'b.json' });
    expect(await output.write(valuesOf({ a: '{"x":1}', other: '1' }))).toBe('changed');
    expect(visibleFiles()).toEqual(['a.env']);
    await output.write(valuesOf({ b: '2' }));
    expect([visibleFiles(), read('etc/a.env'), read('etc/b.json')]).toEqual([['a.env', 'b.json'], 'x=1\n', '2\n']);
  });

  it('keeps the output of an earlier run while the values may be stale', async () => {
    await createFolder().write(valuesOf({ a: '2' }));
    expect(await createFolder().write(valuesOf({ a: '1' }, 1, 60_000))).toBe('kept');
    expect([read('etc/a.json'), await createFolder().write(valuesOf({ a: '3' }))]).toEqual(['2\n', 'changed']);
  });

  it('stays consistent while two agents of one service write to it, as during a restart', async () => {
    const agents = [createFolder(), createFolder()];
    for (let n = 1; n < 9; n += 1) {
      await agents[n % 2]?.write(valuesOf({ a: String(n), same: '0' }, n));
      expect([visibleFiles(), read('etc/a.json'), read('etc/same.json')]).toEqual([
        ['a.json', 'same.json'],
        `${n}\n`,
        '0\n',
      ]);
    }
  });

  it('does not overwrite files that belong to another agent or program', async () => {
    await createFolder().write(valuesOf({ a: '1' }));
    await expect(createFolder(undefined, 'mail').write(valuesOf({ a: '1' }))).rejects.toThrow(
      'Give each agent its own directory',
    );
    rmSync(join(folder, 'etc', 'a.json'));
    writeFileSync(join(folder, 'etc', 'a.json'), 'mine');
    await expect(createFolder().write(valuesOf({ a: '2' }))).rejects.toThrow(
      'a.json already exists and was not created by the agent',
    );
    expect(read('etc/a.json')).toBe('mine');
  });

  it('keeps the files readable if the disk fails right after the switch', async () => {
    const output = createFolder();
    await output.write(valuesOf({ a: '1' }));
    const handle = await open(folder, 'r');
    await handle.close();
    const sync = jest.spyOn(Object.getPrototypeOf(handle) as FileHandle, 'sync').mockImplementation(async () => {
      if (read('etc/a.json') === '2\n') throw Object.assign(new Error('i/o error'), { code: 'EIO' });
    });
    try {
      await expect(output.write(valuesOf({ a: '2' }))).rejects.toThrow(join(folder, 'etc'));
    } finally {
      sync.mockRestore();
    }
    expect(read('etc/a.json')).toBe('2\n');
  });

  it('keeps all old files if one of the new ones cannot be written', async () => {
    const output = createFolder({ a: 'a.json', b: 'b.env' });
    await output.write(valuesOf({ a: '1', b: '{"x":1}' }));
    await expect(output.write(valuesOf({ a: '2', b: '[]' }))).rejects.toThrow('Only an object');
    expect(read('etc/a.json')).toBe('1\n');
  });
});

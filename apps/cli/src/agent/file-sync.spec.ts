import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { AgentLog } from './agent-log';
import type { AgentValues } from './agent-values';
import { FileSync } from './file-sync';

let root: string;
let logged: string;
beforeEach(() => void (logged = ''));
beforeEach(() => void (root = mkdtempSync(join(tmpdir(), 'file-sync-'))));
afterEach(() => rmSync(root, { recursive: true }));

function valuesOf(contents: Readonly<Record<string, number>>, candidate?: string, ageMs = 0): AgentValues {
  return {
    get: (key) =>
      key in contents
        ? {
            text: String(contents[key]),
            version: 1,
            ...(key === candidate && { isCandidate: true, publishedText: '1' }),
          }
        : undefined,
    keys: () => Object.keys(contents),
    status: { source: 'live', index: 1, ageMs },
  };
}
const read = (): readonly (number | undefined)[] =>
  ['a.json', 'b.json']
    .map((name) => join(root, name))
    .map((path) => (existsSync(path) ? Number(readFileSync(path, 'utf8')) : undefined));
const validate = (): Promise<void> => (read().includes(0) ? Promise.reject(new Error('zero')) : Promise.resolve());

describe.each(['files', 'a directory', 'a directory with listed files'])('writing %s', (kind) => {
  function startAgent(needsReload = true): FileSync {
    const files = ['a', 'b'].map((key) => ({ key, path: join(root, `${key}.json`), format: 'json' as const }));
    const listed = kind === 'a directory' ? undefined : files.map((file) => ({ ...file, path: `${file.key}.json` }));
    const outputs =
      kind === 'files' ? { files, folder: undefined } : { files: [], folder: { path: root, files: listed } };
    return new FileSync(
      { ...outputs, app: 'shop', fileMode: 0o600 },
      needsReload,
      new AgentLog('text', (line) => void (logged += line)),
    );
  }

  it('restores all files of a change that fails validation, and needs no reload', async () => {
    const sync = startAgent();
    expect(await sync.write(valuesOf({ a: 1, b: 0 }), validate)).toMatchObject({ hasMissingConfig: true });
    expect(read()).toEqual([undefined, undefined]);
    await sync.write(valuesOf({ a: 1, b: 1 }), validate);
    sync.clearPendingReload();
    const result = await sync.write(valuesOf({ a: 2, b: 0 }), validate);
    expect(result).toMatchObject({ hasChanged: false, validationError: expect.stringContaining('zero') as string });
    expect([read(), sync.hasPendingReload, sync.hasMarkedFile]).toEqual([[1, 1], false, false]);
  });

  it.each([false, true])('writes a later change without the rejected one (restarted: %p)', async (isRestarted) => {
    const first = startAgent();
    await first.write(valuesOf({ a: 1, b: 1 }), validate);
    const sync = isRestarted ? startAgent() : first;
    await sync.write(valuesOf({ a: 0, b: 1 }), validate);
    const result = await sync.write(valuesOf({ a: 0, b: 2 }), validate);
    expect([read(), result.hasChanged, result.rejectedKeys, sync.hasMarkedFile]).toEqual([[1, 2], true, ['a'], false]);
    expect(logged).not.toContain('exist');
  });

  it('writes a rejected change once a later one completes it', async () => {
    const requirePair = async (): Promise<void> => expect(read()[0]).toBe(read()[1]);
    const sync = startAgent();
    await sync.write(valuesOf({ a: 1, b: 1 }), requirePair);
    await sync.write(valuesOf({ a: 2, b: 1 }), requirePair);
    await sync.write(valuesOf({ a: 2, b: 2 }), requirePair);
    expect([read(), sync.lastValidConfigs.size]).toEqual([[2, 2], 0]);
  });

  it.each(['edited', 'replaced'])('repairs a file that was %s, but not in an endless loop', async (how) => {
    const [sync, path] = [startAgent(), join(root, 'a.json')];
    await sync.write(valuesOf({ a: 1, b: 1 }), validate);
    expect(sync.checkForDamage()).toBe(false);
    if (how === 'replaced') rmSync(path);
    writeFileSync(path, '777');
    expect([sync.checkForDamage(), logged]).toEqual([true, expect.stringContaining(`modified ${path}`)]);
    await sync.write(valuesOf({ a: 1, b: 0 }), validate);
    expect([read(), sync.checkForDamage()]).toEqual([[1, 1], false]);
    writeFileSync(path, '777');
    expect([sync.checkForDamage(), logged]).toEqual([false, expect.stringContaining('until the next change')]);
  });

  it('restores the valid files at the next start if the agent was killed during validation', async () => {
    const sync = startAgent();
    await sync.write(valuesOf({ a: 1, b: 1 }), validate);
    await new Promise((resolve) => void sync.write(valuesOf({ a: 2, b: 0 }), () => new Promise(() => resolve(true))));
    expect(read()).toEqual([2, 0]);
    const next = startAgent();
    expect([read(), next.hasMarkedFile]).toEqual([[1, 1], false]);
    expect(await next.write(valuesOf({ a: 2, b: 0 }), validate)).toMatchObject({ hasChanged: false });
    expect(read()).toEqual([1, 1]);
  });

  it.each([0, 2])('leaves no backup after validating the value %d', async (b) => {
    const sync = startAgent();
    await sync.write(valuesOf({ a: 1, b: 1 }), validate);
    await sync.write(valuesOf({ a: 1, b }), validate);
    expect(readdirSync(root).filter((name) => name.endsWith('previous'))).toEqual([]);
  });

  it('replaces a candidate at the next start, even with values from an old cache', async () => {
    await startAgent().write(valuesOf({ a: 2, b: 1 }, 'a'));
    const next = startAgent();
    expect(next.hasMarkedFile).toBe(true);
    await next.write(valuesOf({ a: 1, b: 1 }, undefined, 3_600_000));
    expect([read(), next.hasMarkedFile]).toEqual([[1, 1], false]);
  });

  it.each([undefined, validate])('removes a candidate whose config is deleted (validation: %p)', async (check) => {
    const sync = startAgent();
    await sync.write(valuesOf({ a: 2, b: 1 }, 'a'), check);
    expect(await sync.write(valuesOf({ b: 1 }), check)).toMatchObject({ hasChanged: true });
    expect([read(), sync.hasMarkedFile]).toEqual([[kind === 'a directory' ? undefined : 1, 1], false]);
  });

  it('keeps the marker and warns if it cannot replace the candidate of a killed agent', async () => {
    await startAgent().write(valuesOf({ a: 2, b: 1 }, 'a'));
    const next = startAgent();
    await next.write(valuesOf({ b: 1 }));
    const isKept = kind !== 'a directory';
    expect([next.hasMarkedFile, logged.includes('The file of a may hold the candidate')]).toEqual([isKept, isKept]);
    await next.write(valuesOf({ a: 3, b: 1 }));
    expect([read(), next.hasMarkedFile]).toEqual([[3, 1], false]);
  });

  it('does not restore the candidate of a killed agent when validation fails, and reloads once it passes', async () => {
    await startAgent().write(valuesOf({ a: 2, b: 1 }, 'a'));
    const next = startAgent();
    const values = valuesOf({ a: 1, b: 1 });
    expect(await next.write(values, () => Promise.reject(new Error('no DNS')))).toMatchObject({ hasChanged: false });
    expect(read()).toEqual([1, 1]);
    expect(await next.write(values, validate)).toMatchObject({ hasChanged: true });
    expect(next.hasMarkedFile).toBe(false);
  });

  describe('after a rollout has finished without a write', () => {
    const finished = (values: AgentValues, version = 2): AgentValues => ({
      ...values,
      finishedCandidate: (key) => (key === 'a' ? { text: '2', version } : undefined),
    });
    let sync: FileSync;
    beforeEach(async () => {
      sync = startAgent();
      await sync.write(valuesOf({ a: 1, b: 1 }), validate);
      await sync.write(valuesOf({ a: 2, b: 1 }, 'a'), validate);
    });

    it.each([undefined, 'a'])('keeps its value if the next one is invalid (candidate: %p)', async (candidate) => {
      const result = await sync.write(finished(valuesOf({ a: 0, b: 1 }, candidate)), validate);
      expect([result.hasChanged, read(), sync.hasMarkedFile]).toEqual([false, [2, 1], false]);
    });

    it('returns to its value if the next rollout halts while another config is invalid', async () => {
      await sync.write(finished(valuesOf({ a: 3, b: 1 }, 'a')), validate);
      await sync.write(finished(valuesOf({ a: 2, b: 0 })), validate);
      expect(read()).toEqual([2, 1]);
    });

    it('keeps its value if the config is deleted', async () => {
      await sync.write(finished(valuesOf({ b: 1 })), validate);
      expect(read()).toEqual([kind === 'a directory' ? undefined : 2, 1]);
    });

    it('does not mistake an earlier rollout of the same value for it', async () => {
      await sync.write(finished(valuesOf({ a: 0, b: 1 }), 1), validate);
      expect(read()).toEqual([1, 1]);
    });
  });

  it.each([
    ['removes a halted', 1],
    ['keeps a published', 2],
  ])('%s candidate while another config is invalid', async (_, a) => {
    const sync = startAgent();
    await sync.write(valuesOf({ a: 1, b: 1 }), validate);
    await sync.write(valuesOf({ a: 2, b: 1 }, 'a'), validate);
    expect(await sync.write(valuesOf({ a, b: 0 }), validate)).toMatchObject({ hasChanged: a === 1 });
    expect([read(), sync.hasMarkedFile]).toEqual([[a, 1], false]);
  });
});

import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { AgentLog } from './agent-log';
import type { AgentValues } from './agent-values';
import { FileSync } from './file-sync';

let root: string;
beforeEach(() => void (root = mkdtempSync(join(tmpdir(), 'file-sync-'))));
afterEach(() => rmSync(root, { recursive: true }));

function valuesOf(contents: Readonly<Record<string, number>>, candidate?: string, ageMs = 0): AgentValues {
  return {
    get: (key) => ({ text: String(contents[key]), version: 1, ...(key === candidate && { isCandidate: true }) }),
    keys: () => Object.keys(contents),
    status: { source: 'live', index: 1, ageMs },
  };
}
const read = (): readonly (number | undefined)[] =>
  ['a.json', 'b.json']
    .map((name) => join(root, name))
    .map((path) => (existsSync(path) ? Number(readFileSync(path, 'utf8')) : undefined));
const validate = (): Promise<void> => (read().includes(0) ? Promise.reject(new Error('zero')) : Promise.resolve());

describe.each(['files', 'a directory'])('writing %s', (kind) => {
  function startAgent(): FileSync {
    const files = ['a', 'b'].map((key) => ({ key, path: join(root, `${key}.json`), format: 'json' as const }));
    const outputs =
      kind === 'files' ? { files, folder: undefined } : { files: [], folder: { path: root, files: undefined } };
    return new FileSync(
      { ...outputs, app: 'shop', mode: 0o600, safeEnv: false },
      true,
      new AgentLog('text', () => undefined),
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

  it('replaces a candidate at the next start, even with values from an old cache', async () => {
    await startAgent().write(valuesOf({ a: 2, b: 1 }, 'a'));
    const next = startAgent();
    expect(next.hasMarkedFile).toBe(true);
    await next.write(valuesOf({ a: 1, b: 1 }, undefined, 3_600_000));
    expect([read(), next.hasMarkedFile]).toEqual([[1, 1], false]);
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

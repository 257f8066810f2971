import { mkdtempSync, renameSync, rmSync, unlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { aCertificateAuthority } from '../../../../../libs/raft-node/test/test-certificates';
import { eventually } from '../../../../../test/support/common/eventually';
import type { KeyPair } from './key-pair';
import { apiUse, peerUse } from './key-pair-uses';
import { ReloadingKeyPair } from './reloading-key-pair';

const authority = aCertificateAuthority('the cluster');
const nextAuthority = aCertificateAuthority('the next one');
const host = '127.0.0.1';
const firstHalf = (text: string): string => text.slice(0, text.length / 2);

describe('ReloadingKeyPair', () => {
  const first = authority.issue(host);
  const next = authority.issue(host);
  let directory: string;
  let keyPair: ReloadingKeyPair;
  let logged: string[];
  let loadedPairs: KeyPair[];

  const replaceFile = (part: string, text: string): void => {
    writeFileSync(join(directory, `.${part}`), text);
    renameSync(join(directory, `.${part}`), join(directory, part));
  };
  const replaceFiles = (pair: Partial<KeyPair>): void =>
    Object.entries(pair).forEach(([part, text]) => replaceFile(part, text));

  function createKeyPair(missingGraceMs?: number, use = peerUse(`${host}:7400`), initial = first): ReloadingKeyPair {
    const part = (name: keyof KeyPair) => ({ text: initial[name], file: join(directory, name) });
    const parts = { cert: part('cert'), key: part('key'), ca: part('ca') };
    const logAt = (level: string) => (text: string) => void logged.push(`${level} ${text}`);
    const pair = new ReloadingKeyPair(use, parts, { info: logAt('info'), error: logAt('error') }, missingGraceMs);
    pair.onChange((loaded) => loadedPairs.push(loaded));
    return pair;
  }

  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), 'key-pair-'));
    [logged, loadedPairs] = [[], []];
    replaceFiles(first);
    keyPair = createKeyPair();
  });

  afterEach(() => {
    keyPair.stop();
    rmSync(directory, { recursive: true });
  });

  it('loads a replaced certificate, and logs nothing while it is unchanged', async () => {
    await keyPair.reload();
    expect([logged, loadedPairs]).toEqual([[], []]);
    replaceFiles(authority.issue(host, { until: '20980101000000Z' }));
    await keyPair.reload();
    expect(loadedPairs).toHaveLength(1);
    expect(keyPair.current).toBe(loadedPairs[0]);
    expect(keyPair.expiresAt).toBe(Date.parse('2098-01-01T00:00:00Z'));
    expect(logged).toEqual(['info RAFT_TLS_CERT: loaded a new certificate, valid until 2098-01-01T00:00:00.000Z']);
  });

  describe('when the CA changes', () => {
    const rotated = nextAuthority.issue(host);
    const bothCas = first.ca + rotated.ca;

    it('loads each of the three steps', async () => {
      const steps = [{ ...first, ca: bothCas }, { ...rotated, ca: bothCas }, rotated];
      for (const step of steps) {
        replaceFiles(step);
        await keyPair.reload();
      }
      expect(loadedPairs).toEqual(steps);
    });

    it.each([
      ['all steps', first, rotated],
      ['steps 1 and 2', first, { ...rotated, ca: bothCas }],
      ['steps 2 and 3', { ...first, ca: bothCas }, rotated],
    ])('rejects %s at once, and names the steps', async (_label, initial, pair) => {
      keyPair = createKeyPair(undefined, undefined, initial);
      replaceFiles(pair);
      await keyPair.reload();
      expect([keyPair.current, keyPair.isRejected]).toEqual([initial, true]);
      expect(logged).toEqual([expect.stringMatching(/^error .*still use the current CA.*was rejected.*three steps/)]);
    });

    it.each([
      ['certificate', authority.issue(host, { until: '20210101000000Z' })],
      ['CA', { ...first, ca: authority.renew({ until: '20210101000000Z' }) }],
    ])('loads all steps at once if the current %s has expired', async (_label, expired) => {
      keyPair = createKeyPair(undefined, undefined, expired);
      replaceFiles(rotated);
      await keyPair.reload();
      expect(loadedPairs).toEqual([rotated]);
    });
  });

  it.each<[string, Partial<KeyPair>]>([
    ['an expired certificate', authority.issue(host, { until: '20210101000000Z' })],
    ['a certificate that is not yet valid', authority.issue(host, { from: '20980101000000Z' })],
    ['a certificate without clientAuth', authority.issue(host, { usages: ['serverAuth'] })],
    ['a certificate from another CA', { ...aCertificateAuthority('x').issue(host), ca: first.ca }],
    ['a CA bundle without its CA', { ca: aCertificateAuthority('x').ca }],
    ['a certificate without its key', { cert: next.cert }],
    ['a key without its certificate', { key: next.key }],
    ['an empty certificate', { cert: '' }],
    ['an empty key', { key: '' }],
    ['an empty CA', { ca: '' }],
    ['a key that is only a newline', { key: '\n' }],
    ['half a certificate', { cert: firstHalf(next.cert), key: next.key }],
    ['half a key', { cert: next.cert, key: firstHalf(next.key) }],
    ['half a CA certificate', { ca: firstHalf(aCertificateAuthority('x').ca) }],
    ['a CA bundle with a truncated certificate', { ca: first.ca + firstHalf(aCertificateAuthority('x').ca) }],
    ['a truncated chain', { cert: first.cert + firstHalf(authority.ca) }],
    ['data that is not PEM', { cert: '{"no": "certificate"}', key: 'nor key' }],
  ])('keeps the current pair and logs one error when it is replaced by %s', async (_label, pair) => {
    const before = keyPair.current;
    replaceFiles(pair);
    await keyPair.reload();
    await keyPair.reload();
    expect(keyPair.current).toBe(before);
    expect([loadedPairs, keyPair.isRejected]).toEqual([[], true]);
    expect(logged).toEqual([
      expect.stringMatching(/^error RAFT_TLS_CERT: .+ cannot be used \(.+\); keeping the current ones$/),
    ]);
    expect(logged.join()).not.toMatch(/BEGIN|no": "cert/);
    // Complete the partial update.
    replaceFiles(next);
    await keyPair.reload();
    expect([keyPair.current, keyPair.isRejected]).toEqual([next, false]);
    expect(logged[1]).toMatch(/^info /);
  });

  it('keeps the API certificate if the new one is not for servers', async () => {
    keyPair = createKeyPair(undefined, apiUse);
    replaceFiles(authority.issue(host, { usages: ['clientAuth'] }));
    await keyPair.reload();
    expect([loadedPairs, keyPair.isRejected]).toEqual([[], true]);
    expect(logged).toEqual([expect.stringMatching(/^error TLS_CERT: .*does not allow serverAuth/)]);
    replaceFiles(authority.issue(host, { usages: ['serverAuth'] }));
    await keyPair.reload();
    expect([loadedPairs.length, keyPair.isRejected]).toEqual([1, false]);
  });

  it('loads a certificate once it becomes valid', async () => {
    // The test connection of a peer certificate uses OpenSSL's clock, which a test cannot set.
    keyPair = createKeyPair(undefined, apiUse);
    const notYetValid = authority.issue(host, { from: '20980101000000Z' });
    replaceFiles(notYetValid);
    await keyPair.reload();
    expect([loadedPairs, keyPair.isRejected]).toEqual([[], true]);
    const clock = jest.spyOn(Date, 'now').mockReturnValue(Date.parse('2098-01-01T00:00:01Z'));
    await keyPair.reload();
    clock.mockRestore();
    expect([keyPair.current, keyPair.isRejected]).toEqual([notYetValid, false]);
  });

  it('clears the error when the old files return, and logs it again when the bad ones do', async () => {
    for (const key of [next.key, first.key, next.key]) {
      replaceFile('key', key);
      await keyPair.reload();
      expect(keyPair.isRejected).toBe(key === next.key);
    }
    expect(logged).toHaveLength(2);
    expect(loadedPairs).toEqual([]);
  });

  it('tolerates a briefly missing file, and logs an error if it stays missing', async () => {
    unlinkSync(join(directory, 'key'));
    await keyPair.reload();
    await keyPair.reload();
    expect([logged, keyPair.isRejected]).toEqual([[], false]);
    keyPair = createKeyPair(0);
    await keyPair.reload();
    await keyPair.reload();
    expect(keyPair.isRejected).toBe(true);
    expect(logged).toEqual([expect.stringMatching(/^error .*\(ENOENT .*key\); keeping the current ones$/)]);
    replaceFile('key', first.key);
    await keyPair.reload();
    expect(keyPair.isRejected).toBe(false);
  });

  it('detects changes automatically', async () => {
    keyPair.start();
    replaceFiles(next);
    await eventually('the new pair is used', () => loadedPairs.length > 0);
    expect(keyPair.current).toEqual(next);
  });
});

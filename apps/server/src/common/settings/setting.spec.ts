import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { aCertificateAuthority } from '../../../../../libs/raft-node/test/test-certificates';
import { parseSettings } from './settings';

describe('a secret from NAME_FILE', () => {
  const directory = mkdtempSync(join(tmpdir(), 'setting-'));
  afterAll(() => rmSync(directory, { recursive: true }));

  it.each([
    ['a trailing newline', 'a secret of the cluster\n'],
    ['a trailing CRLF', 'a secret of the cluster\r\n'],
    ['a byte-order mark', '\ufeffa secret of the cluster'],
  ])('ignores %s', (_label, text) => {
    const file = join(directory, 'secret');
    writeFileSync(file, text);
    expect(parseSettings({ CLUSTER_SECRET_FILE: file }).clusterSecrets).toEqual(['a secret of the cluster']);
  });

  it('rejects a file that is not UTF-8', () => {
    const file = join(directory, 'secret');
    writeFileSync(file, '\ufeffa secret of the cluster', 'utf16le');
    expect(() => parseSettings({ CLUSTER_SECRET_FILE: file })).toThrow(/^CLUSTER_SECRET_FILE: .*UTF-8 file/);
  });
});

describe('CORS_ORIGINS', () => {
  it.each(['https://*.example.com', 'https://console.example.com/', 'console.example.com', 'null'])(
    'rejects %s, which no browser would send',
    (origin) => {
      expect(() => parseSettings({ CORS_ORIGINS: origin })).toThrow(/^CORS_ORIGINS: got .*; expected/);
    },
  );

  it('accepts origins in the form that browsers send', () => {
    expect(parseSettings({ CORS_ORIGINS: 'https://a.example.com, http://b:8080' }).corsOrigins).toEqual([
      'https://a.example.com',
      'http://b:8080',
    ]);
  });
});

describe('REDIS_TLS_CA', () => {
  const REDIS_URL = 'rediss://127.0.0.1:6379';
  const { ca, issue } = aCertificateAuthority('redis');

  it('accepts only complete certificates', () => {
    expect(parseSettings({ REDIS_URL, REDIS_TLS_CA: ca }).redisTlsCa).toBe(ca);
    for (const invalid of [issue('redis').key, ca + ca.slice(0, 100)])
      expect(() => parseSettings({ REDIS_URL, REDIS_TLS_CA: invalid })).toThrow(/^REDIS_TLS_CA: got an unusable value/);
  });
});

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { aCertificateAuthority } from '../../../../libs/raft-node/test/test-certificates';
import type { PemFile } from './settings/agent-settings';
import { createTlsReader, type PemTexts } from './tls-files';

const folder = mkdtempSync(join(tmpdir(), 'tls-files-'));
afterAll(() => rmSync(folder, { recursive: true }));

const previous = aCertificateAuthority('previous').issue('agent');
const next = aCertificateAuthority('next').issue('agent');

function write(name: string, text: string): PemFile {
  const path = join(folder, name);
  writeFileSync(path, text);
  return { path, textAtStart: text };
}

const writeAll = ({ ca, cert, key }: Required<PemTexts>) => ({
  ca: write('ca', ca),
  cert: write('cert', cert),
  key: write('key', key),
});

it.each([
  ['a file is missing', () => rmSync(join(folder, 'ca'))],
  ['a file is empty', () => write('key', '')],
  ['the CA is truncated', () => write('ca', next.ca.slice(0, 100))],
  ['the key does not match', () => write('cert', next.cert)],
])('keeps the previous certificates while %s, and then uses the new ones', (_problem, beginRotation) => {
  const warnIfNew = jest.fn();
  const readTls = createTlsReader(writeAll(previous), { warnIfNew });
  beginRotation();
  expect(readTls()).toEqual(previous);
  expect(warnIfNew).toHaveBeenLastCalledWith('tls', [expect.stringContaining(`Cannot reload ${folder}`)]);
  writeAll(next);
  expect(readTls()).toEqual(next);
});

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { release } from '../../../apps/server/src/common/release';

const npmFiles = ['cli', 'client', 'nestjs', 'openfeature'].map((name) => `config-guardian-${name}.tgz`);
const sourceArchives = ['config-guardian-go.tgz', 'config-guardian-java.tgz'];
const files = [...npmFiles, `config_guardian-${release}+node-py3-none-any.whl`, ...sourceArchives];
const hashOf = (bytes: Buffer): string => createHash('sha256').update(bytes).digest('hex');

/** Expects the node's index to link to every client package, with the same bytes as in this checkout's build. */
export async function expectDownloads(url: string): Promise<void> {
  const index = await fetch(`${url}/downloads`);
  expect((await index.text()).match(/(?<=href=")[^"]+/g)).toEqual(files);
  for (const file of files) {
    const response = await fetch(new URL(file, index.url));
    expect([file, response.status, response.headers.get('cache-control')]).toEqual([file, 200, 'no-store']);
    expect(hashOf(Buffer.from(await response.arrayBuffer()))).toBe(hashOf(readFileSync(`dist/downloads/${file}`)));
  }
}

import { createHash } from 'node:crypto';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { Response } from 'supertest';
import type { RemoteWorld, Session } from './remote-world';

export interface Backup {
  readonly bytes: Buffer;
  readonly index: number;
  readonly stateHash: string;
}

export const binaryParser = (response: Response, done: (error: Error | null, body: Buffer) => void): void => {
  const chunks: Buffer[] = [];
  const stream = response as unknown as NodeJS.ReadableStream;
  stream.on('data', (chunk: Buffer) => chunks.push(chunk));
  stream.on('end', () => done(null, Buffer.concat(chunks)));
};

export async function takeBackup(world: RemoteWorld, session: Session = world.admin): Promise<Backup> {
  const response = await world.as(session, 'get', '/v1/cluster/backup').buffer(true).parse(binaryParser).expect(200);
  expect(response.headers['content-disposition']).toMatch(/^attachment; filename="config-guardian-.*\.backup\.gz"$/);
  const { 'x-config-index': index, 'x-state-hash': stateHash } = response.headers as Record<string, string>;
  return { bytes: response.body as Buffer, index: Number(index), stateHash: stateHash ?? '' };
}

/** Replaces text in the backup and recomputes its checksum. */
export function replaceInBackup({ bytes }: Backup, from: string, to: string): Buffer {
  const lines = gunzipSync(bytes).toString('utf8').replaceAll(from, to).trimEnd().split('\n');
  const footer = JSON.parse(lines.pop() ?? '') as object;
  const body = lines.map((line) => `${line}\n`).join('');
  const sha256 = createHash('sha256').update(body).digest('hex');
  return gzipSync(`${body}${JSON.stringify({ ...footer, sha256 })}\n`);
}

export function flipByte(bytes: Buffer): Buffer {
  const changed = Buffer.from(bytes);
  const middle = Math.floor(bytes.length / 2);
  changed[middle] = (changed[middle] ?? 0) ^ 0xff;
  return changed;
}

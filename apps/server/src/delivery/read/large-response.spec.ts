import { gunzipSync } from 'node:zlib';
import type { ConfigEntity } from '../../content/configs/tables/config.entity';
import { LargeResponse } from './large-response';

const kibibyte = 1024;
const rowsOf = (count: number, content: (n: number) => string): readonly ConfigEntity[] =>
  Array.from({ length: count }, (_, n) => ({ key: `key-${n}`, version: n + 1, content: content(n) }) as ConfigEntity);
const textOf = (rows: readonly ConfigEntity[]): string =>
  `{"index":7,"items":[${rows.map(({ key, version, content }) => `{"key":"${key}","version":${version},"content":${content}}`).join()}]}`;
const aResponse = (rows: readonly ConfigEntity[], maxCachedBytes?: number) =>
  new LargeResponse('"7"', { index: 7 }, rows, () => undefined, maxCachedBytes);

async function collect(chunks: AsyncIterable<Buffer> | Iterable<Buffer>): Promise<readonly Buffer[]> {
  const all: Buffer[] = [];
  for await (const chunk of chunks) all.push(chunk);
  return all;
}

const small = rowsOf(5_000, (n) => `{"text":"ü😀 ${n}"}`);
const formats = {
  text: { unpack: (bytes: Buffer) => bytes, pieces: 5 },
  // The gzip header and trailer are chunks too.
  gzip: { unpack: gunzipSync, pieces: 7 },
} as const;

it('builds the chunks of a large response lazily', () => {
  let contentReads = 0;
  const rows = small.map(({ content, ...row }) => ({
    ...row,
    get content() {
      contentReads++;
      return content;
    },
  })) as ConfigEntity[];
  const chunks = aResponse(rows).text();
  chunks.next();
  expect(contentReads).toBeLessThan(rows.length / 2);
  for (const chunk of chunks) expect(chunk.length).toBeGreaterThan(0);
  expect(contentReads).toBe(rows.length);
});

describe.each(['text', 'gzip'] as const)('a large response as %s', (format) => {
  const { unpack, pieces } = formats[format];

  it('is split into chunks of about 64 KiB, however small the configs are', async () => {
    const all = await collect(aResponse(small)[format]());
    expect(String(unpack(Buffer.concat(all)))).toBe(textOf(small));
    expect(all).toHaveLength(pieces);
  });

  it('uses one chunk per config if the configs are larger than that', async () => {
    const rows = rowsOf(3, (n) => JSON.stringify(String(n).repeat(100 * kibibyte)));
    const all = await collect(aResponse(rows)[format]());
    expect(String(unpack(Buffer.concat(all)))).toBe(textOf(rows));
    expect(all.length).toBe(format === 'text' ? 3 : 5);
  });

  it('shares its chunks between clients', async () => {
    const response = aResponse(small);
    const [first, second] = await Promise.all([collect(response[format]()), collect(response[format]())]);
    const third = await collect(response[format]());
    for (const [i, chunk] of first.slice(0, 5).entries()) {
      expect(second[i]).toBe(chunk);
      expect(third[i]).toBe(chunk);
    }
  });

  it('stays within its cache limit and sends the same bytes to every client', async () => {
    const response = aResponse(small, 140 * kibibyte);
    const [first, second] = [await collect(response[format]()), await collect(response[format]())];
    expect(Buffer.concat(second)).toEqual(Buffer.concat(first));
    const cachedBytes = second.filter((chunk) => first.includes(chunk)).reduce((sum, { length }) => sum + length, 0);
    expect(cachedBytes).toBeGreaterThan(0);
    expect(cachedBytes).toBeLessThanOrEqual(140 * kibibyte);
  });

  it('is valid JSON even with no configs', async () => {
    expect(String(unpack(Buffer.concat(await collect(aResponse([])[format]()))))).toBe('{"index":7,"items":[]}');
  });
});

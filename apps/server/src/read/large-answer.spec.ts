import { gunzipSync } from 'node:zlib';
import type { ConfigEntity } from '../configs/config.entity';
import { LargeAnswer } from './large-answer';

const kibibyte = 1024;
const rowsOf = (count: number, content: (n: number) => string): readonly ConfigEntity[] =>
  Array.from({ length: count }, (_, n) => ({ key: `key-${n}`, version: n + 1, content: content(n) }) as ConfigEntity);
const textOf = (rows: readonly ConfigEntity[]): string =>
  `{"index":7,"items":[${rows.map(({ key, version, content }) => `{"key":"${key}","version":${version},"content":${content}}`).join()}]}`;
const anAnswer = (rows: readonly ConfigEntity[], kept?: number) =>
  new LargeAnswer('"7"', { index: 7 }, rows, () => undefined, kept);

async function taken(pieces: AsyncIterable<Buffer> | Iterable<Buffer>): Promise<readonly Buffer[]> {
  const all: Buffer[] = [];
  for await (const piece of pieces) all.push(piece);
  return all;
}

const small = rowsOf(5_000, (n) => `{"text":"ü😀 ${n}"}`);
const forms = {
  text: { unpack: (bytes: Buffer) => bytes, pieces: 5 },
  // The gzip header and trailer are chunks too.
  gzip: { unpack: gunzipSync, pieces: 7 },
} as const;

it('builds the chunks of a large response lazily', () => {
  let read = 0;
  const rows = small.map(({ content, ...row }) => ({
    ...row,
    get content() {
      read++;
      return content;
    },
  })) as ConfigEntity[];
  const pieces = anAnswer(rows).text();
  pieces.next();
  expect(read).toBeLessThan(rows.length / 2);
  for (const piece of pieces) expect(piece.length).toBeGreaterThan(0);
  expect(read).toBe(rows.length);
});

describe.each(['text', 'gzip'] as const)('a large response as %s', (form) => {
  const { unpack, pieces } = forms[form];

  it('is split into chunks of about 64 KiB, however small the configs are', async () => {
    const all = await taken(anAnswer(small)[form]());
    expect(String(unpack(Buffer.concat(all)))).toBe(textOf(small));
    expect(all).toHaveLength(pieces);
  });

  it('uses one chunk per config if the configs are larger than that', async () => {
    const rows = rowsOf(3, (n) => JSON.stringify(String(n).repeat(100 * kibibyte)));
    const all = await taken(anAnswer(rows)[form]());
    expect(String(unpack(Buffer.concat(all)))).toBe(textOf(rows));
    expect(all.length).toBe(form === 'text' ? 3 : 5);
  });

  it('shares its chunks between clients', async () => {
    const answer = anAnswer(small);
    const [first, second] = await Promise.all([taken(answer[form]()), taken(answer[form]())]);
    const third = await taken(answer[form]());
    for (const [place, piece] of first.slice(0, 5).entries()) {
      expect(second[place]).toBe(piece);
      expect(third[place]).toBe(piece);
    }
  });

  it('stays within its cache limit and sends the same bytes to every client', async () => {
    const answer = anAnswer(small, 140 * kibibyte);
    const [first, second] = [await taken(answer[form]()), await taken(answer[form]())];
    expect(Buffer.concat(second)).toEqual(Buffer.concat(first));
    const kept = second.filter((piece) => first.includes(piece)).reduce((sum, { length }) => sum + length, 0);
    expect(kept).toBeGreaterThan(0);
    expect(kept).toBeLessThanOrEqual(140 * kibibyte);
  });

  it('is valid JSON even with no configs', async () => {
    expect(String(unpack(Buffer.concat(await taken(anAnswer([])[form]()))))).toBe('{"index":7,"items":[]}');
  });
});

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
  // Its head and its end are pieces too.
  gzip: { unpack: gunzipSync, pieces: 7 },
} as const;

it('makes no piece of a large answer before somebody takes it', () => {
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

describe.each(['text', 'gzip'] as const)('an answer that is too large for one body, as %s', (form) => {
  const { unpack, pieces } = forms[form];

  it('comes in pieces of about 64 KiB, however small its configs are', async () => {
    const all = await taken(anAnswer(small)[form]());
    expect(String(unpack(Buffer.concat(all)))).toBe(textOf(small));
    expect(all).toHaveLength(pieces);
  });

  it('comes in a piece for each config where these are larger', async () => {
    const rows = rowsOf(3, (n) => JSON.stringify(String(n).repeat(100 * kibibyte)));
    const all = await taken(anAnswer(rows)[form]());
    expect(String(unpack(Buffer.concat(all)))).toBe(textOf(rows));
    expect(all.length).toBe(form === 'text' ? 3 : 5);
  });

  it('is made once for all who take it', async () => {
    const answer = anAnswer(small);
    const [first, second] = await Promise.all([taken(answer[form]()), taken(answer[form]())]);
    const third = await taken(answer[form]());
    for (const [place, piece] of first.slice(0, 5).entries()) {
      expect(second[place]).toBe(piece);
      expect(third[place]).toBe(piece);
    }
  });

  it('keeps no more than it may, and is the same to everybody', async () => {
    const answer = anAnswer(small, 140 * kibibyte);
    const [first, second] = [await taken(answer[form]()), await taken(answer[form]())];
    expect(Buffer.concat(second)).toEqual(Buffer.concat(first));
    const kept = second.filter((piece) => first.includes(piece)).reduce((sum, { length }) => sum + length, 0);
    expect(kept).toBeGreaterThan(0);
    expect(kept).toBeLessThanOrEqual(140 * kibibyte);
  });

  it('of no configs is a text as well', async () => {
    expect(String(unpack(Buffer.concat(await taken(anAnswer([])[form]()))))).toBe('{"index":7,"items":[]}');
  });
});

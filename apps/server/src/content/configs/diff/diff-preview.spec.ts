import { stopJobThreads } from '../../../common/threads/jobs';
import { previewChanges } from './text-diff';

afterAll(stopJobThreads);

async function changesOf(...values: readonly unknown[]) {
  const [before = null, after = null] = values.map((value) => (value === undefined ? null : JSON.stringify(value)));
  return (await previewChanges({ before, after, limit: 5 })).changes;
}

const long = Array.from({ length: 90_000 }, (_, n) => `line ${n}\n`).join('');

it.each([
  ['text', (text: string) => text],
  ['template', ($template: string) => ({ $template })],
])('shows the changed lines of a large %s instead of its values', async (_, toContent) => {
  const lines = [' line 89997\n', ' line 89998\n', ' line 89999\n', '+end'];
  expect(await changesOf(toContent(long), toContent(`${long}end`))).toEqual([
    { pointer: '', kind: 'changed', isCut: true, hunks: [{ beforeLine: 89_998, afterLine: 89_998, lines }] },
  ]);
});

it('limits the number and the length of lines', async () => {
  const [change] = await changesOf(undefined, `${'x'.repeat(500)}\n${long}`);
  expect(change?.hunks).toMatchObject([{ isCut: true, lines: { length: 40, 0: `+${'x'.repeat(197)}…\n` } }]);
});

it('has hunks only for strings with several lines', async () => {
  const changes = await changesOf({ a: 'x', b: 'x\n', c: 1 }, { a: 'y', b: 'y\n', c: 'y\n' });
  expect(changes.map(({ hunks }) => hunks?.[0]?.lines)).toEqual([undefined, ['-x\n', '+y\n'], undefined]);
});

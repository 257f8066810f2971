import { applyMerge, merge, type Resolution } from './json-merge';
import { type JsonNode, parseJson } from './json-tree';

const parse = (value: unknown): JsonNode => parseJson(JSON.stringify(value)).root as JsonNode;

function merged(base: unknown, mine: unknown, theirs: unknown, ...choices: readonly Resolution[]): unknown {
  const outcome = merge({ base: parse(base), mine: parse(mine), theirs: parse(theirs) });
  expect(outcome.conflicts).toHaveLength(choices.length);
  const resolutions = new Map(outcome.conflicts.map((conflict, position) => [conflict, choices[position] ?? 'mine']));
  return JSON.parse(applyMerge(JSON.stringify(theirs), outcome, resolutions));
}

describe.each<[string, (text: string) => unknown]>([
  ['a text config', (text) => text],
  ['a template', (text) => ({ $template: text })],
])('merging %s', (_name, wrap) => {
  it('combines edits of different lines', () => {
    expect(merged(wrap('a\r\nb\nc'), wrap('A\r\nb\nc'), wrap('a\r\nb\nC'))).toEqual(wrap('A\r\nb\nC'));
  });

  it('resolves each conflict separately, and keeps the other edits of both sides', () => {
    const sides = ['a\n-\nb\n-\nc\n-\nd', '-\nB\n-\nc\n-\nmine', 'a2\na3\n-\nb\n-\nC\n-\ntheirs'].map(wrap);
    expect(merged(sides[0], sides[1], sides[2], 'theirs', 'mine')).toEqual(wrap('a2\na3\n-\nB\n-\nC\n-\nmine'));
    expect(merged(sides[0], sides[1], sides[2], 'mine', 'both')).toEqual(wrap('-\nB\n-\nC\n-\ntheirs\nmine'));
  });
});

it("does not merge plain lines into the other side's template", () => {
  const mine = 'a\nb\n{{secret db}}\n';
  expect(merged('a\nb\n', mine, { $template: 'A\nb\n' }, 'mine')).toBe(mine);
});

it.each<[string, (text: string) => unknown]>([
  ['a field', (text) => ({ ca: text })],
  ['a template in a field', (text) => ({ ca: { $template: text } })],
  ['a list entry', (text) => ({ sites: [{ id: 1, text }] })],
])('never blends two edits of a multi-line string in %s', (_name, wrap) => {
  const [base, mine, theirs] = ['a\nb\nc\n', 'A\nb\nc\n', 'a\nb\nC\n'].map(wrap);
  expect(merged(base, mine, theirs, 'mine')).toEqual(mine);
  expect(merged(base, mine, theirs, 'theirs')).toEqual(theirs);
});

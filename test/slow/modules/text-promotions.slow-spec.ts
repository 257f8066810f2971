// Promotes random edits of texts with distinct lines, and compares the result with that of `git merge-file`.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mergeTexts, type TextMode } from '../../../apps/server/src/changes/environments/merge/merge-texts';
import { Random } from '../../sim/random';
import { cases } from '../../support/runner/cases';

type Lines = readonly string[];
type Sides<Value> = Readonly<Record<'ancestor' | 'current' | 'incoming', Value>>;

interface Case {
  readonly seed: number;
  readonly lines: Sides<Lines>;
  readonly texts: Sides<string>;
}

/** Removes, replaces and inserts blocks. New lines start with `author`. */
function edit(random: Random, original: Lines, author: string): Lines {
  const lines = [...original];
  for (let round = random.between(1, 2); round > 0; round--) {
    const added = Array.from({ length: random.below(3) }, (_, n) => `${author} ${round}.${n}`);
    lines.splice(random.between(0, lines.length), random.between(added.length > 0 ? 0 : 1, 2), ...added);
  }
  return lines;
}

function generate(seed: number): Case {
  const random = new Random(seed);
  const ancestor = Array.from({ length: random.between(10, 16) }, (_, n) => `old ${n}`);
  const shared = random.happens(0.2) ? edit(random, ancestor, 'both') : ancestor;
  const current = edit(random, shared, 'target');
  const incoming = edit(random, shared, 'base');
  const render = (lines: Lines): string => {
    const ending = random.happens(0.1) ? '\r\n' : '\n';
    return lines.join(ending) + (random.happens(0.2) ? '' : ending);
  };
  const texts = { ancestor: render(ancestor), current: render(current), incoming: render(incoming) };
  return { seed, lines: { ancestor, current, incoming }, texts };
}

const generateMany = (count: number): readonly Case[] =>
  Array.from({ length: cases(count) }, (_, seed) => generate(seed));

function promote({ ancestor, current, incoming }: Sides<string>, textMode: TextMode) {
  const { content, unmerged, keptOverrides } = mergeTexts({
    ancestor: JSON.stringify(ancestor),
    current: JSON.stringify(current),
    incoming: JSON.stringify(incoming),
    textMode,
  });
  const text: string = JSON.parse(content!);
  const lines: Lines = text.match(/[^\r\n]+/g) ?? [];
  return { text, lines, hasConflict: unmerged !== undefined || keptOverrides.length > 0 };
}

let folder: string;
beforeAll(() => void (folder = mkdtempSync(join(tmpdir(), 'text-promotions-'))));
afterAll(() => rmSync(folder, { recursive: true }));

/** Returns undefined for a conflict. */
function mergeWithGit(texts: Sides<string>): string | undefined {
  for (const [name, text] of Object.entries(texts)) writeFileSync(join(folder, name), text);
  const args = ['merge-file', '--stdout', 'current', 'ancestor', 'incoming'];
  const { error, status, stdout } = spawnSync('git', args, { cwd: folder, encoding: 'utf8' });
  if (error) throw error;
  return status === 0 ? stdout : undefined;
}

it('gives the same bytes as git wherever git merges cleanly', () => {
  const generated = generateMany(200);
  let cleanCount = 0;
  for (const { seed, texts } of generated) {
    const text = mergeWithGit(texts);
    if (text === undefined) continue;
    cleanCount += 1;
    for (const mode of ['merge', 'keep-conflicts'] as const)
      expect({ seed, ...promote(texts, mode) }).toMatchObject({ seed, text, hasConflict: false });
  }
  expect(cleanCount).toBeGreaterThan(generated.length / 5);
});

const common = (lines: Lines, others: Lines): Lines => lines.filter((line) => others.includes(line));
const without = (lines: Lines, others: Lines): Lines => lines.filter((line) => !others.includes(line));

it('loses or reorders no added line without reporting a conflict', () => {
  for (const { seed, lines, texts } of generateMany(1_000)) {
    const merged = promote(texts, 'keep-conflicts');
    for (const side of merged.hasConflict ? [lines.current] : [lines.current, lines.incoming]) {
      const lost = without(without(side, lines.ancestor), merged.lines);
      expect({ seed, lost }).toEqual({ seed, lost: [] });
      if (merged.hasConflict) continue;
      // If the sides replace different lines with the same new one, each replacement stays, so it appears twice.
      const ordered = side.filter((line) => !line.startsWith('both'));
      expect({ seed, order: common(merged.lines, ordered) }).toEqual({ seed, order: common(ordered, merged.lines) });
    }
  }
});

it('never moves an appended line out of a block that the other side removed', () => {
  for (const { seed, lines } of generateMany(200)) {
    const random = new Random(seed);
    const end = random.between(3, lines.ancestor.length);
    const removing = lines.ancestor.toSpliced(end - 2, 2);
    const appending = lines.ancestor.toSpliced(end, 0, 'appended');
    const [current = '', incoming = ''] = random.shuffle([removing, appending]).map((side) => side.join('\n'));
    const merged = promote({ ancestor: lines.ancestor.join('\n'), current, incoming }, 'keep-conflicts');
    expect({ seed, ...merged }).toMatchObject({ seed, text: current, hasConflict: true });
  }
});

it('merges the same lines whatever their endings are', () => {
  for (const { seed, lines, texts } of generateMany(1_000)) {
    const render = (side: Lines): string => `${side.join('\n')}\n`;
    const plain = {
      ancestor: render(lines.ancestor),
      current: render(lines.current),
      incoming: render(lines.incoming),
    };
    const expected = promote(plain, 'keep-conflicts').lines;
    expect({ seed, lines: promote(texts, 'keep-conflicts').lines }).toEqual({ seed, lines: expected });
  }
});

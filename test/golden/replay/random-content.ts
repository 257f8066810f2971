/** Random contents and edits of them, with the repetitions and sizes at which the diffs take different paths. */
import type { Pick } from '../../properties/pick';

export interface Edit {
  readonly content: unknown;
  /** The paths that a patch for this edit could name. */
  readonly paths: readonly string[];
}

/** These numbers keep their spelling when they are stored. `contentText` removes the `#` and the quotes. */
const exactNumbers = ['#1.0', '#1E2', '#-0', '#9007199254740993', '#0.10', '#1e400', '#1e-400', '#0.0000001'];
const secretUses = [{ $secret: 'one' }, { $template: 'a {{secret one}}' }, { $template: '{{secret one | json}}\n' }];
const scalars = [
  0,
  1,
  -2,
  2.5,
  1e21,
  true,
  false,
  null,
  'a',
  'b',
  '',
  'é "😀" \\',
  'a\nb',
  ...exactNumbers,
  ...secretUses,
];
const fieldNames = ['a', 'b', 'c', '0', '7', '10', 'a/b', '~', 'é', 'constructor'];
const commonLines = ['a', 'b', 'c', '}', '', '  é 😀', '{{secret one}}', '-----BEGIN KEY-----', '-----END KEY-----'];

export const contentText = (content: unknown): string => JSON.stringify(content).replaceAll(/"#([^"]+)"/g, '$1');

const repeat = <Item>(count: number, make: (position: number) => Item): Item[] =>
  Array.from({ length: count }, (_, position) => make(position));

/** Mostly small, but also around the size guard's minimum, and beyond the budgets of the diffs. */
const pickLength = (pick: Pick): number =>
  pick.chance(0.93) ? pick.of([0, 1, 2, 3, 4, 5, 6, 9, 10, 11, 20]) : pick.of([300, 600, 600, 1_200, 3_100]);

function randomValue(pick: Pick, depth: number): unknown {
  if (depth === 0 || pick.chance(0.4)) return pick.of(scalars);
  const values = repeat(pick.of([0, 1, 2, 3, 4, 10]), () => randomValue(pick, depth - 1));
  return pick.chance(0.5) ? values : Object.fromEntries(values.map((value, n) => [fieldNames.at(-n), value]));
}

const randomLine = (pick: Pick): string => (pick.chance(0.6) ? pick.of(commonLines) : String(pick.below(1_000)));

export function randomContent(pick: Pick): unknown {
  const uniqueShare = pick.of([0, 0.5, 0.9, 1]);
  const items = repeat(pickLength(pick), (n) => (pick.chance(uniqueShare) ? String(n) : pick.of(commonLines)));
  const text = items.join('\n') + pick.of(['', '\n']);
  const objects = items.slice(0, 20).map((id) => ({ id, a: randomValue(pick, 1) }));
  const document = { a: randomValue(pick, 2), b: randomValue(pick, 2), 7: randomValue(pick, 1) };
  return pick.of([text, text, text, { $template: text }, items, objects, document, { ...document, c: items, 0: text }]);
}

function editList<Item>(pick: Pick, list: readonly Item[], newItem: () => Item): Item[] {
  const edited = [...list];
  const editCount = list.length > 100 ? pick.of([1, 3, 20, 100, list.length >> 1]) : pick.of([1, 1, 1, 2, 3]);
  for (let edit = 0; edit < editCount; edit++) {
    const [position, count] = [pick.below(edited.length + 1), pick.of([1, 1, 1, 2, 3])];
    pick.of<() => unknown>([
      () => edited.splice(position, count),
      () => edited.splice(position, 0, ...repeat(count, newItem)),
      () => edited.splice(position, count, ...repeat(pick.of([1, count]), newItem)),
      () => edited.splice(pick.below(edited.length), 0, ...edited.splice(position, count)),
      () => edited.splice(position, 0, ...edited.slice(position, position + count)),
    ])();
  }
  if (pick.chance(0.9)) return edited;
  const half = list.length >> 1;
  return pick.of([[], list.slice(0, half), list.slice(half + 1), [...list, ...list], list.toReversed()]);
}

function editText(pick: Pick, text: string): Edit & { readonly content: string } {
  const lines = text.split('\n');
  const first = pick.below(lines.length);
  const offsetOf = (line: number): number => lines.slice(0, line).reduce((sum, { length }) => sum + length + 1, 0);
  const edited = pick.chance(0.1) ? lines : editList(pick, lines, () => randomLine(pick));
  return { content: edited.join('\n'), paths: [`/${offsetOf(first)}-${offsetOf(first + 1 + pick.below(2))}`] };
}

function editEntry(pick: Pick, name: string | number, value: unknown): Edit {
  const { content, paths } = editContent(pick, value);
  const token = String(name).replace('~', '~0').replace('/', '~1');
  return { content, paths: paths.map((path) => `/${token}${typeof value === 'string' ? '' : path}`) };
}

export function editContent(pick: Pick, value: unknown): Edit {
  if (pick.chance(0.05)) return { content: pick.of([value, randomValue(pick, 1)]), paths: [''] };
  if (typeof value === 'string' && value.includes('\n')) return editText(pick, value);
  if (typeof value !== 'object' || value === null || '$secret' in value)
    return { content: randomValue(pick, 1), paths: [''] };
  if ('$template' in value) {
    const { content, paths } = editText(pick, value.$template as string);
    return { content: { $template: content }, paths };
  }
  if (Array.isArray(value)) {
    const position = pick.below(value.length);
    if (value.length === 0 || pick.chance(0.7)) {
      const content = editList<unknown>(pick, value, () =>
        pick.chance(0.7) ? randomLine(pick) : randomValue(pick, 1),
      );
      return { content, paths: [`/${position}`] };
    }
    const { content, paths } = editEntry(pick, position, value[position]);
    return { content: value.with(position, content), paths };
  }
  const fields = new Map<string, unknown>(pick.chance(0.1) ? Object.entries(value).reverse() : Object.entries(value));
  const name = pick.of([...fields.keys(), pick.of(fieldNames)]);
  const { content, paths } = editEntry(pick, name, fields.get(name));
  if (pick.chance(0.15)) fields.delete(name);
  else fields.set(name, content);
  return { content: Object.fromEntries(fields), paths };
}

import * as fc from 'fast-check';
import { applyEdits, insertItem, removeValue, setValue, swapItems } from '../../apps/console/src/json/json-edits';
import { compact, parseJson, type Path, pretty } from '../../apps/console/src/json/json-tree';
import { cases } from '../support/runner/cases';

type Value = null | boolean | number | string | readonly Value[] | { readonly [name: string]: Value };
type Container = Value[] | Record<string, Value>;

/** The whitespace style of a JSON text. */
interface Formatting {
  readonly lineBreak: '' | '\n' | '\r\n';
  readonly indent: string;
  readonly afterColon: string;
  readonly afterComma: string;
  /** Whitespace at the end of a line that has no comma. */
  readonly trailing: string;
  readonly inBrackets: string;
}

const names = fc.constantFrom('a', 'b', 'ports', '0', '', 'a/b', '~', '"', '__proto__', 'é', '// no comment');
const scalars = fc.oneof(
  fc.constantFrom<Value>(null, true, false, '', '[1, 2]', '{', '",', '/* text */', 'a\nb', '\u2028'),
  fc.integer(),
  fc.double({ noNaN: true, noDefaultInfinity: true }).map((value) => (Object.is(value, -0) ? 0 : value)),
  fc.string({ unit: 'binary' }),
);
const { value: values } = fc.letrec<{ value: Value }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 4, withCrossShrink: true },
    scalars,
    fc.array(tie('value'), { maxLength: 4 }),
    fc.array(fc.tuple(names, tie('value')), { maxLength: 4 }).map((fields) => objectOf(fields)),
  ),
}));
const objectOf = (fields: readonly (readonly [string, Value])[]): { [name: string]: Value } =>
  // Uses `JSON.parse`, because assigning to `__proto__` does not create a field.
  JSON.parse(`{${fields.map(([name, value]) => `${JSON.stringify(name)}:${JSON.stringify(value)}`).join()}}`);

const blanks = fc.constantFrom('', ' ', '\t', '   ');
const shapes: fc.Arbitrary<Formatting> = fc.record({
  lineBreak: fc.constantFrom('', '\n', '\r\n'),
  indent: fc.constantFrom('', ' ', '  ', '    ', '\t'),
  afterColon: blanks,
  afterComma: blanks,
  trailing: fc.constantFrom('', '', ' ', '\t'),
  inBrackets: blanks,
});

function write(value: Value, shape: Formatting, depth = 0): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const { lineBreak, indent, afterColon, afterComma, trailing, inBrackets } = shape;
  const parts = Array.isArray(value)
    ? value.map((item: Value) => write(item, shape, depth + 1))
    : Object.entries(value).map(
        ([name, child]) => `${JSON.stringify(name)}:${afterColon}${write(child, shape, depth + 1)}`,
      );
  const [open, close] = Array.isArray(value) ? ['[', ']'] : ['{', '}'];
  const line = (level: number): string => (lineBreak ? lineBreak + indent.repeat(level) : inBrackets);
  if (parts.length === 0) return open + inBrackets + close;
  return `${open}${line(depth + 1)}${parts.join(`,${afterComma}${lineBreak && line(depth + 1)}`)}${trailing}${line(depth)}${close}`;
}

/** Lists every path in a value, including the root. */
const pathsIn = (value: Value, path: Path = []): readonly Path[] => [
  path,
  ...(typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([name, child]) =>
        pathsIn(child, [...path, Array.isArray(value) ? Number(name) : name]),
      )
    : []),
];

/** Applies the equivalent of a text edit to a copy of the value. */
function changeAtPath(value: Value, path: Path, change: (container: Container) => Container): Value {
  const copy = structuredClone(value) as Container;
  const [segment, ...inner] = path;
  if (segment === undefined) return change(copy);
  return mapChildren(copy, (name, child) => (name === String(segment) ? changeAtPath(child, inner, change) : child));
}
const mapChildren = (container: Container, next: (name: string, child: Value) => Value): Value =>
  Array.isArray(container)
    ? container.map((item, segment) => next(String(segment), item))
    : objectOf(Object.entries(container).map(([name, child]) => [name, next(name, child)]));

interface Edit {
  readonly text: string;
  readonly expected: Value;
}

/** Builds one edit of each kind that is possible at this path. */
function editsOf(text: string, value: Value, path: Path, added: Value, shape: Formatting): readonly Edit[] {
  const parentPath = path.slice(0, -1);
  const segment = path.at(-1);
  const current = path.reduce<Value>((child, part) => (child as Record<string | number, Value>)[part] ?? null, value);
  const addedText = write(added, shape);
  const apply = (edits: ReturnType<typeof setValue>): string => applyEdits(text, edits);
  const inParent = (change: (container: Container) => Container): Value => changeAtPath(value, parentPath, change);
  const edits: Edit[] = [];
  const replaced = (container: Container): Container =>
    mapChildren(container, (name, child) => (name === String(segment) ? added : child)) as Container;
  edits.push({
    text: apply(setValue(text, path, addedText)),
    expected: segment === undefined ? added : inParent(replaced),
  });
  if (segment !== undefined) {
    const without = (container: Container): Container =>
      Array.isArray(container)
        ? container.toSpliced(Number(segment), 1)
        : objectOf(Object.entries(container).filter(([name]) => name !== segment));
    edits.push({ text: apply(removeValue(text, path)), expected: inParent(without) });
  }
  if (Array.isArray(current)) {
    for (const at of new Set([0, current.length])) {
      const withInsertedItem = (container: Container): Container => (container as Value[]).toSpliced(at, 0, added);
      edits.push({
        text: apply(insertItem(text, [...path, at], addedText)),
        expected: changeAtPath(value, path, withInsertedItem),
      });
    }
    if (current.length > 1) {
      const swapped = (container: Container): Container => {
        const [first, second, ...rest] = container as Value[];
        return [second ?? null, first ?? null, ...rest];
      };
      edits.push({ text: apply(swapItems(text, path, [0, 1])), expected: changeAtPath(value, path, swapped) });
    }
  } else if (typeof current === 'object' && current !== null) {
    const withNewField = (container: Container): Container => objectOf([...Object.entries(container), ['new', added]]);
    edits.push({
      text: apply(setValue(text, [...path, 'new'], addedText)),
      expected: changeAtPath(value, path, withNewField),
    });
    const withNestedField = (container: Container): Container =>
      objectOf([...Object.entries(container), ['new', { in: [added] }]]);
    edits.push({
      text: apply(setValue(text, [...path, 'new', 'in', 0], addedText)),
      expected: changeAtPath(value, path, withNestedField),
    });
  }
  return edits;
}

const numRuns = cases(150);

describe('editing JSON text with any formatting', () => {
  it('produces the intended value', async () => {
    let edits = 0;
    const property = fc.property(values, values, shapes, fc.nat(), (value, added, shape, seed) => {
      const text = write(value, shape);
      const paths = pathsIn(value);
      const path = paths[seed % paths.length] ?? [];
      for (const edit of editsOf(text, value, path, added, shape)) {
        edits++;
        const actual = JSON.stringify(JSON.parse(edit.text));
        if (actual !== JSON.stringify(edit.expected))
          throw new Error(`${text} became ${edit.text} at /${path.join('/')}`);
      }
    });
    await fc.assert(property, { numRuns });
    expect(edits).toBeGreaterThan(2 * numRuns);
  });

  it('reformats without changing any value', async () => {
    const property = fc.property(values, shapes, (value, shape) => {
      const text = write(value, shape);
      expect(compact(pretty(text))).toBe(JSON.stringify(value));
      expect(parseJson(pretty(text)).syntaxErrors).toEqual([]);
    });
    await fc.assert(property, { numRuns });
  });

  it('leaves text with comments unchanged, because it is not JSON', async () => {
    const property = fc.property(values, shapes, fc.constantFrom('// why\n', '/* why */'), (value, shape, comment) => {
      const text = comment + write([value], shape);
      expect(editsOf(text, [value], [0], 1, shape).map((edit) => edit.text)).toEqual(expect.arrayContaining([text]));
      expect(new Set(editsOf(text, [value], [0], 1, shape).map((edit) => edit.text))).toEqual(new Set([text]));
    });
    await fc.assert(property, { numRuns: cases(20) });
  });
});

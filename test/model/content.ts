// The model stores a config as a flat record of cells, so that comparing, owning and reversing values needs no tree walk.

export type Value = string | number | boolean | undefined;

/**
 * Maps a JSON Pointer to its scalar. The cell `/tags/NAME` is true while the list has that entry, in list order.
 * `/password` holds the name of a secret, and `schema` the name of the config's schema.
 */
export type Content = Readonly<Record<string, Value>>;

/** Undefined if the config does not exist. */
export type MaybeContent = Content | undefined;

/** Values to write, by cell. Undefined removes a cell. The cell '' holds a whole config, to create or delete it. */
export type Cells = Readonly<Record<string, Value>>;

export const isTag = (cell: string): boolean => cell.startsWith('/tags/');
export const tagsOf = (content: MaybeContent): string[] => Object.keys(content ?? {}).filter(isTag);

export const valueAt = (content: MaybeContent, cell: string): Value =>
  cell === '' ? content && JSON.stringify(content) : content?.[cell];

export function changedCells(one: MaybeContent, other: MaybeContent): string[] {
  if (!one || !other) return one === other ? [] : [''];
  return Object.keys({ ...one, ...other }).filter((cell) => one[cell] !== other[cell]);
}

export const isSame = (one: MaybeContent, other: MaybeContent): boolean =>
  changedCells(one, other).length === 0 && tagsOf(one).join() === tagsOf(other).join();

/** Ignores the schema. */
export const hasSameValues = (one: MaybeContent, other: MaybeContent): boolean =>
  isSame(one && { ...one, schema: '' }, other && { ...other, schema: '' });

export const pick = (content: MaybeContent, cells: readonly string[]): Cells =>
  Object.fromEntries(cells.map((cell) => [cell, valueAt(content, cell)]));

export const filterCells = (cells: Cells, keep: (cell: string) => boolean): Cells =>
  Object.fromEntries(Object.entries(cells).filter(([cell]) => keep(cell)));

export function withCells(content: MaybeContent, cells: Cells): MaybeContent {
  if ('' in cells) return cells[''] === undefined ? undefined : (JSON.parse(String(cells[''])) as Content);
  const merged = { ...content, ...cells };
  return content && filterCells(merged, (cell) => merged[cell] !== undefined);
}

/** Puts list entries in the order in which they were first added, which their names tell. */
export function withTagsByAge(content: MaybeContent): MaybeContent {
  const tags = tagsOf(content).sort((one, other) => one.localeCompare(other, 'en', { numeric: true }));
  return content && { ...filterCells(content, (cell) => !isTag(cell)), ...pick(content, tags) };
}

/**
 * Returns the list entries that form one value with `tag`, if it stands where `originals` would restore other entries.
 * Runs of equal length are paired entry by entry.
 */
export function replacementOf(content: MaybeContent, originals: Cells, tag: string): string[] {
  if (!isTag(tag) || !(tag in originals) || originals[tag]) return [];
  const [current, original] = [tagsOf(content), tagsOf(withTagsByAge(withCells(content, originals)))];
  const anchorOf = (list: string[], entry: string): string | undefined =>
    list.slice(0, list.indexOf(entry)).findLast((other) => !(other in originals));
  const runIn = (list: string[]): string[] =>
    list.filter((entry) => entry in originals && anchorOf(list, entry) === anchorOf(current, tag));
  const [added, removed] = [runIn(current), runIn(original)];
  if (removed.length === 0) return [];
  return added.length === removed.length ? [tag, removed[added.indexOf(tag)]!] : [...added, ...removed];
}

/** Overrides and promotions treat the list as one value. */
export const pathOf = (cell: string): string => (isTag(cell) ? '/tags' : cell);

export function changedPaths(one: Content, other: Content): string[] {
  const paths = changedCells(one, other).filter((cell) => !isTag(cell));
  return tagsOf(one).join() === tagsOf(other).join() ? paths : [...paths, '/tags'];
}

export function withPaths(content: Content, source: Content, paths: readonly string[]): Content {
  const isCopied = (cell: string): boolean => paths.includes(pathOf(cell));
  return { ...filterCells(content, (cell) => !isCopied(cell)), ...filterCells(source, isCopied) };
}

/** Returns what stands in a document for the secret with this name: a reference, or the value that services read. */
type SecretForm = (name: string) => unknown;

export function toDocument(content: Content, formOf: SecretForm) {
  const delay = content['/retry/delay'];
  return {
    limit: content['/limit'],
    host: content['/host'],
    password: formOf(String(content['/password'])),
    retry: { count: content['/retry/count'], ...(delay !== undefined && { delay }) },
    tags: tagsOf(content).map((cell) => cell.slice('/tags/'.length)),
    // A patch appends this field, and the node compares texts, so a document has it last too.
    ...('/token' in content && { token: content['/token'] }),
  };
}

/** Builds the JSON Patch that writes the cells. It may remove at most one list entry. */
export function toPatch(content: MaybeContent, cells: Cells, formOf: SecretForm): object[] {
  return Object.entries(cells).map(([path, value]) => {
    if (isTag(path))
      return value
        ? { op: 'add', path: '/tags/-', value: path.slice('/tags/'.length) }
        : { op: 'remove', path: `/tags/${tagsOf(content).indexOf(path)}` };
    if (value === undefined) return { op: 'remove', path };
    return {
      op: path === '/retry/delay' || path === '/token' ? 'add' : 'replace',
      path,
      value: path === '/password' ? formOf(String(value)) : value,
    };
  });
}

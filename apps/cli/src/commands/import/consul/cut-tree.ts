// Cuts Consul's tree into configs, with a map from which the agent serves the same keys again.
// A folder at `depth` becomes one config, whose fields are the keys below it (the form `leaves`). A key that holds a
// document, or that lies above that depth, becomes a config by itself.
import { compareConsulKeys, type ConsulMap, type ConsulMapping, ownsKey } from '@config-guardian/protocols';
import { jsonText, type JsonValue } from '@config-guardian/values';
import { guessType } from '@config-guardian/values/formats';
import { ConfigKeys, type EarlierKeys } from '../config-keys';
import { asText, recognizeDocument } from '../documents';
import type { EntryForm, EntryForms } from '../entry-forms';
import { isExcluded, toText } from '../export-file';
import type { ImportedConfig, ImportNote } from '../import-result';
import { untypedSchema } from '../untyped-schema';
import type { ConsulPair } from './consul-export';

export interface CutOptions {
  /** The number of leading folders that name a config. */
  readonly depth: number;
  readonly keepText?: true | undefined;
  readonly prefix?: string | undefined;
  readonly exclude?: readonly string[] | undefined;
}

export const isSelected = (key: string, { prefix = '', exclude }: CutOptions): boolean =>
  key.startsWith(prefix) && !isExcluded(key, exclude);

export interface CutTree {
  readonly configs: readonly ImportedConfig[];
  readonly notes: readonly ImportNote[];
  readonly map: ConsulMap;
  readonly entryForms: EntryForms;
}

type Folder = Map<string, Folder | string>;

/** A key that becomes a config by itself. */
interface SingleKey extends Omit<ConsulMapping, 'config'> {
  readonly file: Omit<ImportedConfig, 'key'>;
}

interface GroupedKeys {
  readonly folders: ReadonlyMap<string, Folder>;
  readonly singleKeys: readonly SingleKey[];
  /** Keys that end with a slash and have no value. */
  readonly folderKeys: readonly string[];
  readonly entryForms: EntryForms;
}

type AddNote = (kind: ImportNote['kind'], subject: string, message: string) => void;

/** Deeper folders stay in the field name. A schema needs two levels for each, and the server allows 100 by default. */
const maxNesting = 40;
/** The default of `MAX_CONTENT_BYTES`. */
const maxContentBytes = 1024 ** 2;

export function cutTree(
  pairs: readonly ConsulPair[],
  options: CutOptions,
  earlierKeys?: EarlierKeys,
  earlierForms?: EntryForms,
): CutTree {
  const notes: ImportNote[] = [];
  const note: AddNote = (kind, subject, message) => notes.push({ kind, subject, message });
  const values = selectValues(pairs, options, note);
  const grouped = groupKeys(values, options, earlierForms, note);
  const { configs, map } = toConfigs(grouped, new ConfigKeys(notes, earlierKeys), note);
  for (const { key } of pairs.filter((pair) => !values.has(pair.key))) {
    const owner = map.find((mapping) => ownsKey(mapping, key));
    if (owner) note('warning', key, describeHiddenKey(owner));
  }
  return { configs, notes, map, entryForms: grouped.entryForms };
}

const describeHiddenKey = (owner: ConsulMapping): string =>
  `Is not imported, but belongs to the folder of ${owner.config}, where the agent hides Consul's keys and rejects ` +
  'writes. Move the key, or import with a greater --depth.';

function groupKeys(
  values: ReadonlyMap<string, string>,
  { depth, keepText }: CutOptions,
  earlierForms: EntryForms | undefined,
  note: AddNote,
): GroupedKeys {
  const parents = new Set([...values.keys()].flatMap(parentsOf));
  const folders = new Map<string, Folder>();
  const entryForms = new Map<string, EntryForm>();
  const folderKeys: string[] = [];
  const singleKeys: SingleKey[] = [];
  for (const [key, text] of values) {
    if (key.endsWith('/') && text === '') {
      folderKeys.push(key);
      continue;
    }
    const parts = key.split('/');
    if (parents.has(key)) note('warning', key, 'Is both a value and a folder. Both are imported and served.');
    if (key.endsWith('/')) note('warning', key, 'Is a folder key with a value. It is imported and served.');
    // As a document, the value of a folder key would have the same source as the folder's config.
    const requiredForm = key.endsWith('/') && parts.length > depth ? 'value' : earlierForms?.get(key);
    const document = parts.some((part) => part === '$secret' || part === '$template')
      ? asText(text, 'a field with this name would be a reference to a secret')
      : recognizeDocument(key, text, keepText === true, requiredForm);
    entryForms.set(key, document?.form ?? 'value');
    if (document) {
      note('decision', key, document.decision);
      singleKeys.push({ path: key, form: document.form, file: { ...document.file, source: key } });
    } else if (parts.length > depth) {
      const folderPath = [...parts.slice(0, depth), ''].join('/');
      const folder: Folder = folders.get(folderPath) ?? new Map();
      folders.set(folderPath, insert(folder, parts.slice(depth), text));
    } else {
      note('decision', key, `Is not inside a folder at depth ${depth}, so it is a config with a single value.`);
      const type = requiredForm ?? typeof guessType(text);
      // Only `leaves` serves a number or a boolean, but it also claims the folder of the same name.
      const isString = type === 'string' || parents.has(key);
      if (isString) entryForms.set(key, 'string');
      singleKeys.push(isString ? stringKey(key, text) : typedKey(key, guessType(text)));
    }
  }
  return { folders, singleKeys, folderKeys, entryForms };
}

function stringKey(source: string, content: string): SingleKey {
  return { path: source, form: 'text', file: { content, schema: { type: 'string' }, format: 'yaml', source } };
}

function typedKey(source: string, content: JsonValue): SingleKey {
  const schema = untypedSchema(content);
  return { path: `${source}/`, form: 'leaves', file: { content, schema, format: 'yaml', source } };
}

function toConfigs(grouped: GroupedKeys, keys: ConfigKeys, note: AddNote): Pick<CutTree, 'configs' | 'map'> {
  const { folders, singleKeys, folderKeys } = grouped;
  const configs: ImportedConfig[] = [];
  const map: ConsulMapping[] = [];
  for (const [path, folder] of folders) {
    const config = keys.claim(path || 'consul', path || '/');
    const content = toContent(folder);
    if (Buffer.byteLength(jsonText(content)) > maxContentBytes)
      note('warning', config, 'Exceeds the default size limit of 1 MiB. Import with a greater --depth.');
    configs.push({ key: config, content, schema: untypedSchema(content), format: 'yaml', source: path || '/' });
    map.push({ path, config, form: 'leaves' });
  }
  for (const { path, form, file } of singleKeys) {
    const config = keys.claim(file.source, file.source);
    configs.push({ key: config, ...file });
    map.push({ path, config, form });
  }
  if (folderKeys.length > 0) {
    // All folder keys share one empty config, so that the other configs need no fields with empty names.
    const config = keys.claim('consul-folder', 'folder keys');
    configs.push({ key: config, content: '', format: 'yaml', source: 'folder keys' });
    for (const path of folderKeys) {
      note('decision', path, `Is a folder key without a value. It is served from the empty config ${config}.`);
      map.push({ path, config, form: 'text' });
    }
  }
  return { configs, map };
}

/** Returns the values that a config can hold, in Consul's order, and reports the others. */
function selectValues(pairs: readonly ConsulPair[], options: CutOptions, note: AddNote): ReadonlyMap<string, string> {
  const values = new Map<string, string>();
  for (const { key, value, flags, isLock } of pairs.toSorted((a, b) => compareConsulKeys(a.key, b.key))) {
    const text = toText(value);
    if (!isSelected(key, options)) note('decision', key, 'Left out by --prefix or --exclude.');
    else if (isLock) note('skipped', key, 'It is a lock or a semaphore. Keep it in Consul.');
    else if (text === undefined) note('skipped', key, 'Its value is binary. Keep it in Consul, or store it as Base64.');
    else if (key.startsWith('/')) note('skipped', key, 'The agent cannot serve a key that starts with a slash.');
    else {
      values.set(key, text);
      if (flags !== '0') note('warning', key, `Has the flags ${flags}, but is served with 0.`);
    }
  }
  return values;
}

const parentsOf = (key: string): readonly string[] => [...key.matchAll(/\//g)].map(({ index }) => key.slice(0, index));

/** Keys arrive in order, so a value `a` is there before `a/b`, which then becomes the field `a/b` next to it. */
function insert(root: Folder, parts: readonly string[], text: string): Folder {
  let [folder, level] = [root, 0];
  for (; level < Math.min(parts.length - 1, maxNesting); level++) {
    const name = parts[level] ?? '';
    const child = folder.get(name) ?? new Map<string, Folder | string>();
    if (typeof child === 'string') break;
    folder.set(name, child);
    folder = child;
  }
  folder.set(parts.slice(level).join('/'), text);
  return root;
}

/** A folder with exactly the keys 0 to N is a list, which the agent serves under the same keys. */
function toContent(node: Folder | string): JsonValue {
  if (typeof node === 'string') return guessType(node);
  const items = Array.from({ length: node.size }, (_, index) => node.get(String(index)));
  if (items.every((item) => item !== undefined)) return items.map(toContent);
  return Object.fromEntries([...node].map(([name, child]) => [name, toContent(child)]));
}

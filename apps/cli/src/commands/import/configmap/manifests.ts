import { type Document, isNode, isScalar, parseAllDocuments, visit as visitNodes } from 'yaml';
import { FormatError, lineAt } from '../../../files/file-format';
import { decodeBase64 } from '../export-file';

/** A Kubernetes object. Only a ConfigMap has entries, so the data of a Secret goes no further than this file. */
export interface Manifest {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  /** The entries of `data` and `binaryData`. */
  readonly entries: ReadonlyMap<string, string | Buffer>;
}

type Path = readonly (string | number)[];
type Fields = Readonly<Record<string, unknown>>;
type Fail = (path: Path, message: string) => never;

const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Reads every scalar but null as a string. kubectl does not quote strings that overflow Go's numbers, such as 1e999. */
const parseOptions: Parameters<typeof parseAllDocuments>[1] = {
  schema: 'failsafe',
  customTags: ['null'],
  merge: true,
  stringKeys: true,
  // The parser's check takes quadratic time.
  uniqueKeys: false,
  prettyErrors: false,
};

const validName = /^[\w.-]+$/;

/** Parses objects and lists of them, in YAML or JSON documents. Throws `FormatError`, without quoting values. */
export function parseManifests(source: string, defaultNamespace: string): readonly Manifest[] {
  // `jq` prints JSON documents one after another. The separator goes on the same line, to keep the line numbers.
  const text = /^\s*\{/.test(source) ? source.replace(/(?<=\}[ \t]*\n+)\{(?<=\n\{)/g, '--- {') : source;
  const ids = new Set<string>();
  return parseAllDocuments(text, parseOptions).flatMap((document) => {
    const fail: Fail = (path, message) => {
      throw new FormatError(message, lineAt(text, offsetOf(document, path)));
    };
    const visit = (object: unknown, path: Path, impliedKind?: string): readonly Manifest[] => {
      if (Array.isArray(object)) return object.flatMap((item, index) => visit(item, [...path, index], impliedKind));
      const kind = isFields(object) ? (object['kind'] ?? impliedKind) : undefined;
      if (!isFields(object) || typeof kind !== 'string')
        return fail(
          path,
          'Expected a Kubernetes object with a kind, as kubectl get configmaps -o yaml prints it. Is the file complete?',
        );
      // The API, unlike kubectl, omits the kind from the items of a ConfigMapList.
      if (kind.endsWith('List') && 'items' in object)
        return visit(object['items'] ?? [], [...path, 'items'], kind.slice(0, -'List'.length) || undefined);
      const manifest = toManifest(kind, object, defaultNamespace, (at, message) => fail([...path, ...at], message));
      const id = `${manifest.namespace}/${manifest.name}`;
      if (kind !== 'ConfigMap') return [manifest];
      if (ids.has(id)) fail(path, `The ConfigMap ${id} appears twice. Remove one of the two.`);
      ids.add(id);
      return [manifest];
    };
    const value = toValue(document, text);
    return value === null ? [] : visit(value, []);
  });
}

function toValue(document: Document.Parsed, text: string): unknown {
  const [error] = document.errors;
  // The parser's messages may quote the input, which may be a Secret. Its codes do not.
  if (error) {
    const [offset] = error.pos;
    const column = offset - text.slice(0, offset).lastIndexOf('\n');
    const reason = error.code.toLowerCase().replaceAll('_', ' ');
    throw new FormatError(`Invalid YAML or JSON at column ${column}: ${reason}.`, lineAt(text, offset));
  }
  requireUniqueKeys(document, text);
  try {
    return document.toJS();
  } catch {
    throw new FormatError(
      'This document has an alias or a merge that cannot be resolved.',
      lineAt(text, document.range[0]),
    );
  }
}

function requireUniqueKeys(document: Document.Parsed, text: string): void {
  visitNodes(document, {
    Map(_position, { items }) {
      const names = new Set<unknown>();
      for (const { value, range } of items.map(({ key }) => key).filter(isScalar)) {
        if (names.has(value))
          throw new FormatError('This is a duplicate key. Remove one of the two.', lineAt(text, range?.[0] ?? 0));
        names.add(value);
      }
    },
  });
}

function offsetOf(document: Document.Parsed, path: Path): number {
  const node: unknown = document.getIn(path, true);
  if (isNode(node) && node.range) return node.range[0];
  return path.length === 0 ? document.range[0] : offsetOf(document, path.slice(0, -1));
}

function toManifest(kind: string, object: Fields, defaultNamespace: string, fail: Fail): Manifest {
  const metadata = isFields(object['metadata']) ? object['metadata'] : {};
  const [name, namespace] = [metadata['name'], metadata['namespace'] || defaultNamespace];
  if (typeof namespace !== 'string' || !validName.test(namespace))
    return fail(['metadata', 'namespace'], 'metadata.namespace is not a valid name.');
  if (kind !== 'ConfigMap')
    return { kind, namespace, name: typeof name === 'string' ? name : '(unnamed)', entries: new Map() };
  if (typeof name !== 'string' || name === '' || name.includes('/'))
    return fail(['metadata', 'name'], 'A ConfigMap needs a valid metadata.name.');
  return { kind, namespace, name, entries: readEntries(name, object, fail) };
}

/** Returns the strings in `data` of the ConfigMap `name`, and the decoded bytes in its `binaryData`. */
function readEntries(name: string, object: Fields, fail: Fail): Manifest['entries'] {
  const entries = new Map<string, string | Buffer>();
  for (const section of ['data', 'binaryData']) {
    const fields = object[section] ?? {};
    if (!isFields(fields)) return fail([section], `${section} of ${name} must map names to strings.`);
    for (const [entry, field] of Object.entries(fields)) {
      const reject = (problem: string): never => fail([section, entry], `${section}.${entry} of ${name} ${problem}`);
      const text = field ?? '';
      if (!validName.test(entry))
        return fail(
          [section, entry],
          `A name in ${section} of ${name} has characters other than letters, digits, ".", "_" and "-".`,
        );
      if (typeof text !== 'string')
        return reject('must be a string. For the content of a file, write | after the colon.');
      if (!text.isWellFormed()) return reject('has an unpaired surrogate.');
      if (entries.has(entry)) return reject('is also in data. Remove one of the two.');
      entries.set(entry, section === 'data' ? text : (decodeBase64(text) ?? reject('is not Base64.')));
    }
  }
  return entries;
}

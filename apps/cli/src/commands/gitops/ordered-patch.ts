// A change request holds an edit as a JSON Patch, which can only append a new field to its object. Field order matters
// to some services, so an object that gets a new field in another position is replaced as a whole.
import { type JsonValue, isJsonObject, isSameJsonValue, pointerOf, tokensOf, valueAt } from '@config-guardian/values';
import type { ChangesetItem } from '../change-requests/open-request';
import { patchForEdit } from '../configs/config-patch';
import type { Step } from './plan';

type Patch = NonNullable<ChangesetItem['patch']>;

interface OrderedPatch {
  /** Undefined if the step cannot be sent as a patch. */
  readonly item?: ChangesetItem | undefined;
  /** The objects that are replaced only to keep their field order, as `KEY` or `KEY#POINTER`. */
  readonly replacedPaths?: readonly string[];
}

export function toOrderedPatch(projectId: string, step: Step): OrderedPatch {
  if (step.kind !== 'update') return {};
  const { key, content, permanentContent = content, version: expectedVersion } = step.stored;
  const { value } = step.local;
  const item = patchForEdit(content, { projectId, key, content: value, expectedVersion });
  const paths = findMisorderedObjects(item?.patch ?? [], value);
  if (!item?.patch || paths.length === 0) return { item };
  // A patch overwrites the temporary values in an object that it replaces, whereas a full update leaves them alone.
  const hasTemporaryValue = (path: string): boolean =>
    !isSameJsonValue(valueAtPath(content, path), valueAtPath(permanentContent, path));
  if (paths.includes('') || paths.some(hasTemporaryValue)) return { replacedPaths: [key] };
  return {
    item: { ...item, patch: replaceObjects(item.patch, paths, value) },
    replacedPaths: paths.map((path) => `${key}#${path}`),
  };
}

/** Returns the paths of the outermost objects whose field order after the patch would differ from that in `content`. */
function findMisorderedObjects(patch: Patch, content: JsonValue): readonly string[] {
  const addedNamesByObject = new Map<string, Set<string>>();
  for (const { path } of patch.filter(({ op }) => op === 'add')) {
    const tokens = tokensOf(path) ?? [];
    const objectPath = pointerOf(tokens.slice(0, -1));
    const addedNames = addedNamesByObject.get(objectPath) ?? new Set<string>();
    addedNamesByObject.set(objectPath, addedNames.add(tokens.at(-1) ?? ''));
  }
  const paths: string[] = [];
  for (const [path, addedNames] of addedNamesByObject) {
    const object = valueAtPath(content, path);
    if (!isJsonObject(object)) continue;
    const fileOrder = Object.keys(object);
    const oldNames = fileOrder.filter((name) => !addedNames.has(name));
    // Build a real object, because JavaScript puts integer names first, here as on the server.
    const patchedOrder = Object.keys(Object.fromEntries([...oldNames, ...addedNames].map((name) => [name, null])));
    if (patchedOrder.some((name, index) => name !== fileOrder[index])) paths.push(path);
  }
  return paths.filter((path) => !paths.some((other) => isBelow(path, other)));
}

/** Replaces the operations below each path with one that sets the whole object. */
function replaceObjects(patch: Patch, paths: readonly string[], content: JsonValue): Patch {
  const replacedPaths = new Set<string>();
  return patch.flatMap((operation): Patch => {
    const path = paths.find((parent) => isBelow(operation.path, parent));
    if (path === undefined) return [operation];
    if (replacedPaths.has(path)) return [];
    replacedPaths.add(path);
    return [{ op: 'replace', path, value: valueAtPath(content, path) }];
  });
}

const valueAtPath = (content: JsonValue, path: string): JsonValue => valueAt(content, tokensOf(path) ?? []) ?? null;

const isBelow = (path: string, parent: string): boolean => path.startsWith(`${parent}/`);

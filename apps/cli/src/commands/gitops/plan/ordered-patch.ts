// A change request holds an edit as a JSON Patch, which can only append a new field to its object. Field order matters
// to some services, so an object that gets a new field in another position is replaced as a whole.
// For example, {a, c} to {a, c, b} adds b, but {a, c} to {a, b, c} replaces the object.
import { type JsonValue, isJsonObject, isSameJsonValue, pointerOf, tokensOf, valueAt } from '@config-guardian/values';
import type { ChangesetItem } from '../../change-requests/open-request';
import { patchForEdit } from '../../configs/config-patch';
import type { Step } from './plan';

type Patch = NonNullable<ChangesetItem['patch']>;

/** `replacedPaths` names the objects that are replaced only to keep their field order, as `KEY` or `KEY#POINTER`. */
type OrderedPatch =
  | { readonly sendAs: 'patch'; readonly item: ChangesetItem; readonly replacedPaths: readonly string[] }
  | { readonly sendAs: 'whole-config'; readonly replacedPaths: readonly string[] };

const rootPath = '';

export function toOrderedPatch(projectId: string, step: Step): OrderedPatch {
  if (step.kind !== 'update') return { sendAs: 'whole-config', replacedPaths: [] };
  const { key, content: serverContent, permanentContent = serverContent, version: expectedVersion } = step.remote;
  const fileContent = step.local.value;
  const item = patchForEdit(serverContent, { projectId, key, content: fileContent, expectedVersion });
  if (!item?.patch) return { sendAs: 'whole-config', replacedPaths: [] };
  const paths = findMisorderedObjects(item.patch, fileContent);
  // `permanentContent` is the server's content without temporary (expiring) values. Replacing an object in a patch
  // would overwrite those values, whereas the server leaves them alone when it gets the whole config.
  const hasTemporaryValue = (path: string): boolean =>
    !isSameJsonValue(valueAtPath(serverContent, path), valueAtPath(permanentContent, path));
  if (paths.includes(rootPath) || paths.some(hasTemporaryValue))
    return { sendAs: 'whole-config', replacedPaths: [key] };
  const patch = replaceObjects(item.patch, paths, fileContent);
  return { sendAs: 'patch', item: { ...item, patch }, replacedPaths: paths.map((path) => `${key}#${path}`) };
}

/** Returns the paths of the outermost objects whose field order after the patch would differ from the file's. */
function findMisorderedObjects(patch: Patch, fileContent: JsonValue): readonly string[] {
  const addedNamesByObject = new Map<string, Set<string>>();
  for (const { path } of patch.filter(({ op }) => op === 'add')) {
    const tokens = tokensOf(path) ?? [];
    const objectPath = pointerOf(tokens.slice(0, -1));
    const addedNames = addedNamesByObject.get(objectPath) ?? new Set<string>();
    addedNamesByObject.set(objectPath, addedNames.add(tokens.at(-1) ?? ''));
  }
  const paths: string[] = [];
  for (const [path, addedNames] of addedNamesByObject) {
    const object = valueAtPath(fileContent, path);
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
function replaceObjects(patch: Patch, paths: readonly string[], fileContent: JsonValue): Patch {
  const replacedPaths = new Set<string>();
  return patch.flatMap((operation): Patch => {
    const path = paths.find((parent) => isBelow(operation.path, parent));
    if (path === undefined) return [operation];
    if (replacedPaths.has(path)) return [];
    replacedPaths.add(path);
    return [{ op: 'replace', path, value: valueAtPath(fileContent, path) }];
  });
}

const valueAtPath = (content: JsonValue, path: string): JsonValue => valueAt(content, tokensOf(path) ?? []) ?? null;

const isBelow = (path: string, parent: string): boolean => path.startsWith(`${parent}/`);

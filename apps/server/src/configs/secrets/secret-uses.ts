import { reject } from '../../common/problems/rejected';
import type { StateView } from '../../consensus/state/state';
import { closureOf } from '../../schemas/schema.rules';
import { usesSecret, versionsIn } from '../../secrets/secret.rules';
import type { ConfigEntity } from '../config.entity';
import { configs } from '../configs.table';
import { Slices } from '../../common/slices';

/** Limits the configs that reference one secret, because a rotation updates all of them in one log entry. */
const mostUses = 1_000;
/** Concurrent writes can exceed `maxReferences`, and the secret must still be rotatable. */
const mostChangedTogether = 2 * mostUses;
/** Limits the total characters of those configs, whose contents the rotation rewrites. */
const mostSize = 16 * 1024 ** 2;
/** Contents up to this size always fit, so most writes can skip scanning the other configs. */
const smallSize = mostSize / mostUses;
/** Leaves room for the maximum number of small configs on top of the large ones, and for concurrent writes. */
const mostSizeTogether = 4 * mostSize;

/** Returns the configs that reference the secret, sorted by key. */
export function usesOf(state: StateView, projectId: string, name: string): readonly ConfigEntity[] {
  const using: ConfigEntity[] = [];
  for (const { row } of state.of(configs).walk('byProject', [projectId])) if (usesSecret(row, name)) using.push(row);
  return using;
}

/**
 * Rejects a config if it would push a secret over the limit on the number or total size of referencing configs. `size`
 * is the length of its new content.
 */
export async function requireRoomForUse(
  state: StateView,
  { projectId, key }: { readonly projectId: string; readonly key: string },
  names: readonly string[],
  size: number,
): Promise<void> {
  const held = state.of(configs).get(projectId, key);
  const known = versionsIn(held ?? {});
  const isNew = (name: string): boolean => !Object.hasOwn(known, name);
  const isLarger = (name: string): boolean => size > smallSize && (isNew(name) || size > (held?.content.length ?? 0));
  const growing = names.filter((name) => isNew(name) || isLarger(name));
  if (growing.length === 0) return;
  for (const [name, { count, large }] of await usageByOthers(state, { projectId, key }, growing)) {
    if (isNew(name) && count >= mostUses)
      reject('too-many-secrets', `${mostUses} configs refer to the secret ${name} already: ${wayOut}`);
    if (isLarger(name) && large > 0 && large + size > mostSize)
      reject(
        'too-many-secrets',
        `The configs that refer to the secret ${name} would have ${large + size} characters, and a new value changes ${mostSize} together: ${wayOut}`,
      );
  }
}

interface Usage {
  count: number;
  /** Total characters of the configs larger than `smallContentChars`. */
  large: number;
}

/** Computes the usage of all given secrets in one pass over the project's other configs. */
async function usageByOthers(
  state: StateView,
  { projectId, key }: { readonly projectId: string; readonly key: string },
  names: readonly string[],
): Promise<ReadonlyMap<string, Usage>> {
  const usages = new Map(names.map((name) => [name, { count: 0, large: 0 }]));
  const others: ConfigEntity[] = [];
  for (const { row } of state.of(configs).walk('byProject', [projectId]))
    if (row.secrets && row.key !== key) others.push(row);
  const slices = new Slices();
  for (const config of others) {
    for (const name of Object.keys(versionsIn(config))) {
      const usage = usages.get(name);
      if (!usage) continue;
      usage.count += 1;
      if (config.content.length > smallSize) usage.large += config.content.length;
    }
    if (slices.isOver) await slices.next();
  }
  return usages;
}

const wayOut = 'put its value under a second name too.';

const sizeOf = (using: readonly ConfigEntity[]): number => using.reduce((sum, { content }) => sum + content.length, 0);

/** Called from `apply`. Rejects a rotation that would not fit in one log entry. */
export function requireRoomForChange(name: string, using: readonly ConfigEntity[]): void {
  if (using.length > mostChangedTogether)
    reject('too-many-secrets', `More than ${mostChangedTogether} configs refer to ${name}.`);
  const size = sizeOf(using);
  if (using.length > 1 && size > mostSizeTogether)
    reject(
      'too-many-secrets',
      `The configs that refer to ${name} have ${size} characters, and ${mostSizeTogether} are changed together: let some of them refer to a secret with another name.`,
    );
}

/**
 * Called from `apply`. The new value was validated against these configs at `checkedIndex`. Rejects if any of them, or
 * their schemas, has changed since.
 */
export function requireNothingNewSince(state: StateView, using: readonly ConfigEntity[], checkedIndex: number): void {
  if (using.some(({ modIndex }) => modIndex > checkedIndex)) reject('schema-changed');
  for (const schemaId of new Set(using.map((config) => config.schemaId)))
    if (closureOf(state, schemaId).some(({ modIndex }) => modIndex > checkedIndex)) reject('schema-changed');
}

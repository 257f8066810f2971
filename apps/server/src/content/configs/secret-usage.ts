import { reject } from '../../common/problems/rejected';
import { TimeSlicer } from '../../common/time-slicer';
import type { StateView } from '../../storage/consensus/state/state';
import type { CandidateEntity } from '../write-gate/tables/rollout.entity';
import { candidates } from '../write-gate/tables/rollouts.table';
import { closureOf } from '../schemas/schema.rules';
import { usesSecret, secretVersionsOf } from '../secret-values/secret.rules';
import type { ConfigEntity } from './tables/config.entity';
import { configs } from './tables/configs.table';
import { isCopy } from './copies/copy.rules';

/** Limits the configs that reference one secret, because a rotation updates all of them in one log entry. */
const maxReferences = 1_000;
/** Higher than `maxReferences`, because concurrent writes can exceed that limit and the secret must still be rotatable. */
const maxConfigsPerRotation = 2 * maxReferences;
/** Limits the total characters of the configs that reference one secret, because a rotation rewrites their contents. */
const maxReferencingChars = 16 * 1024 ** 2;
/** Contents up to this size cannot exceed the total limit, so most writes can skip scanning the other configs. */
const smallContentChars = maxReferencingChars / maxReferences;
/** Leaves room for the maximum number of small configs on top of the large ones, and for concurrent writes. */
const maxCharsPerRotation = 4 * maxReferencingChars;

/** Returns the configs that reference the secret, sorted by key. A copy references its owner's secrets instead. */
export function findReferencingConfigs(state: StateView, projectId: string, name: string): readonly ConfigEntity[] {
  const referencing: ConfigEntity[] = [];
  for (const { row } of state.of(configs).walk('byProject', [projectId]))
    if (usesSecret(row, name) && !isCopy(row)) referencing.push(row);
  return referencing;
}

/** Returns the candidates of running rollouts that reference the secret. */
export const findReferencingCandidates = (
  state: StateView,
  projectId: string,
  name: string,
): readonly CandidateEntity[] =>
  [...state.of(candidates).list('byProject', [projectId])].filter((candidate) => usesSecret(candidate, name));

/**
 * Rejects a config if it would push a secret over the limit on the number or total size of referencing configs. `size`
 * is the length of its new content.
 */
export async function enforceReferenceLimits(
  state: StateView,
  { projectId, key }: { readonly projectId: string; readonly key: string },
  names: readonly string[],
  size: number,
): Promise<void> {
  const current = state.of(configs).get(projectId, key);
  const currentVersions = secretVersionsOf(current ?? {});
  const isNew = (name: string): boolean => !Object.hasOwn(currentVersions, name);
  const isLarger = (name: string): boolean =>
    size > smallContentChars && (isNew(name) || size > (current?.content.length ?? 0));
  const growingSecrets = names.filter((name) => isNew(name) || isLarger(name));
  if (growingSecrets.length === 0) return;
  for (const [name, { count, largeConfigChars }] of await measureUsage(state, { projectId, key }, growingSecrets)) {
    if (isNew(name) && count >= maxReferences)
      reject('too-many-secrets', `${maxReferences} configs refer to the secret ${name} already: ${workaroundHint}`);
    if (isLarger(name) && largeConfigChars > 0 && largeConfigChars + size > maxReferencingChars)
      reject(
        'too-many-secrets',
        `The configs that refer to the secret ${name} would have ${largeConfigChars + size} characters, and a new value changes ${maxReferencingChars} together: ${workaroundHint}`,
      );
  }
}

interface Usage {
  count: number;
  /** Total characters of the configs larger than `smallContentChars`. */
  largeConfigChars: number;
}

/** Computes the usage of all given secrets in one pass over the project's other configs. */
async function measureUsage(
  state: StateView,
  { projectId, key }: { readonly projectId: string; readonly key: string },
  names: readonly string[],
): Promise<ReadonlyMap<string, Usage>> {
  const usages = new Map(names.map((name) => [name, { count: 0, largeConfigChars: 0 }]));
  const others: ConfigEntity[] = [];
  for (const { row } of state.of(configs).walk('byProject', [projectId]))
    if (row.secrets && row.key !== key && !isCopy(row)) others.push(row);
  const slicer = new TimeSlicer();
  for (const config of others) {
    for (const name of Object.keys(secretVersionsOf(config))) {
      const usage = usages.get(name);
      if (!usage) continue;
      usage.count += 1;
      if (config.content.length > smallContentChars) usage.largeConfigChars += config.content.length;
    }
    if (slicer.isOver) await slicer.next();
  }
  return usages;
}

const workaroundHint = 'put its value under a second name too.';

const totalChars = (referencing: readonly ConfigEntity[]): number =>
  referencing.reduce((sum, { content }) => sum + content.length, 0);

/** Called from `apply`. Rejects a rotation that would not fit in one log entry. */
export function enforceRotationLimits(name: string, referencing: readonly ConfigEntity[]): void {
  if (referencing.length > maxConfigsPerRotation)
    reject('too-many-secrets', `More than ${maxConfigsPerRotation} configs refer to ${name}.`);
  const size = totalChars(referencing);
  if (referencing.length > 1 && size > maxCharsPerRotation)
    reject(
      'too-many-secrets',
      `The configs that refer to ${name} have ${size} characters, and ${maxCharsPerRotation} are changed together: let some of them refer to a secret with another name.`,
    );
}

/**
 * Called from `apply`. The new value was validated against these configs at `checkedIndex`. Rejects if any of them, or
 * their schemas, has changed since.
 */
export function requireConfigsUnchangedSince(
  state: StateView,
  referencing: readonly Pick<ConfigEntity, 'modIndex' | 'schemaId'>[],
  checkedIndex: number,
): void {
  if (referencing.some(({ modIndex }) => modIndex > checkedIndex)) reject('schema-changed');
  for (const schemaId of new Set(referencing.map((config) => config.schemaId)))
    if (closureOf(state, schemaId).some(({ modIndex }) => modIndex > checkedIndex)) reject('schema-changed');
}

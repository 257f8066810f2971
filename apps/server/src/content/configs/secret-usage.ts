import { reject } from '../../common/problems/rejected';
import type { StateView } from '../../storage/consensus/state/state';
import type { CandidateEntity } from '../pending-changes/rollout.entity';
import { candidates } from '../pending-changes/rollouts.table';
import { closureOf } from '../schemas/schema.rules';
import { usesSecret } from '../secret-values/secret.rules';
import type { ConfigEntity } from './tables/config.entity';
import { configs } from './tables/configs.table';
import { isCopy } from './copies/copy.rules';

/** Limits the configs that reference one secret, because a rotation updates all of them in one log entry. */
export const maxReferences = 1_000;
/** Higher than `maxReferences`, because concurrent writes can exceed that limit and the secret must still be rotatable. */
const maxConfigsPerRotation = 2 * maxReferences;
/** Limits the total characters of the configs that reference one secret, because a rotation rewrites their contents. */
export const maxReferencingChars = 16 * 1024 ** 2;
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

import type { Mutant } from '../sim/mutants';

const planner = 'libs/values/src/merge/undo-planner.ts';
const policy = 'apps/server/src/content/write-gate/write-policy.rules.ts';
const gate = 'apps/server/src/content/write-gate/enforce-protection.rules.ts';
const ownership = 'apps/server/src/content/write-gate/value-ownership.rules.ts';
const scheduler = 'apps/server/src/changes/change-requests/publishing/change-request-scheduler.ts';
const retention = 'apps/server/src/changes/retention/retention.rules.ts';
const configRules = 'apps/server/src/content/configs/config.rules.ts';

interface ModelMutant extends Mutant {
  /** The search starts at this seed, which has detected the mutant before. */
  readonly seed: number;
  /** Only the multiples of this number have the feature that the mutant breaks. See scenario.ts. */
  readonly stride?: number;
}

/** Mutants of the undo planner, the write policy, the scheduler, rollouts, retention and links. The model test must detect each one. */
export const mutants: readonly ModelMutant[] = [
  {
    name: 'undoes values that were written later',
    file: planner,
    find: 'const isExact = current.content === after.content && ',
    replace: 'const isExact = ',
    seed: 2,
  },
  {
    name: 'keeps the base version when it undoes a promotion',
    file: planner,
    find: '(restoresBase ? before : current).baseVersion',
    replace: 'current.baseVersion',
    seed: 3,
  },
  {
    name: 'does not restore the expiry when it undoes a takeover',
    file: planner,
    find: 'running.flatMap(',
    replace: 'running.slice(0, 0).flatMap(',
    seed: 2,
  },
  {
    name: 'keeps a temporary schema',
    file: planner,
    find: '(owned.schemaId ?? current.schemaId)',
    replace: '(current.schemaId ?? owned.schemaId)',
    seed: 29,
  },
  {
    name: 'allows an undo after the undo window',
    file: policy,
    find: 'state, rules, write, circumstances.atMs)',
    replace: 'state, rules, write, 0)',
    seed: 8,
  },
  {
    name: 'treats any write after an approved change as its undo',
    file: policy,
    find: 'if (!isExactUndo && undoable.replaced !== hashValue(after)) return false;',
    replace: '',
    seed: 1,
  },
  {
    name: 'lets a secret rotation close the undo window',
    file: gate,
    find: 'return advanceUndoVersion(state, change, context);',
    replace: 'return;',
    seed: 114,
  },
  {
    name: 'returns an extended temporary change to the temporary value',
    file: ownership,
    find: 'inverseOf(original, after)',
    replace: 'inverseOf(before, after)',
    seed: 18,
  },
  {
    name: 'runs due work in opening order instead of by time',
    file: scheduler,
    find: 'a.atMs - b.atMs || rank(a) - rank(b) || ',
    replace: '',
    seed: 34,
  },
  {
    name: 'publishes before it expires when both are due at the same time',
    file: scheduler,
    find: 'rank(a) - rank(b)',
    replace: 'rank(b) - rank(a)',
    seed: 29,
  },
  {
    name: 'keeps a rollout running after another write to its config',
    file: gate,
    find: 'haltRollout(state, rollout.requestId, ',
    replace: "haltRollout(state, '', ",
    seed: 3,
    stride: 3,
  },
  {
    name: 'keeps the old secret in the candidates of a rollout',
    file: 'apps/server/src/content/secrets/commands/put-secret.command.ts',
    find: '{ ...candidate, secrets: secretVersions, ',
    replace: '{ ...candidate, ',
    seed: 51,
    stride: 3,
  },
  {
    name: 'prunes the version that a promotion takes after a secret rotation',
    file: retention,
    find: 'if (current.sameSince)',
    replace: 'if (current.sameSince === -1)',
    seed: 56,
    stride: 7,
  },
  {
    name: 'prunes the base of an environment',
    file: retention,
    find: 'if (base) found.push(',
    replace: 'if (base) Array.of(',
    seed: 63,
    stride: 7,
  },
  {
    name: "resolves a copy with the consumer's secrets",
    file: 'apps/server/src/content/secret-values/secret.rules.ts',
    find: '=> sourceProjectId ?? projectId;',
    replace: '=> projectId ?? sourceProjectId;',
    seed: 285,
    stride: 19,
  },
  {
    name: 'writes only the first copy of a source',
    file: configRules,
    find: 'const copies = allCopiesOf(state, source);',
    replace: 'const copies = allCopiesOf(state, source).slice(0, 1);',
    seed: 95,
    stride: 19,
  },
  {
    name: 'promotes a copy as an ordinary config',
    file: 'apps/server/src/changes/environments/promotion-plan.ts',
    find: '...copiesIn(state, fromId),',
    replace: '',
    seed: 190,
    stride: 19,
  },
  {
    name: 'lifts the protection of a source whose copy is protected',
    file: 'apps/server/src/changes/change-requests/commands/remove-protection.command.ts',
    find: 'requireProtectedLinks(state, projectId);',
    replace: 'void requireProtectedLinks;',
    seed: 152,
    stride: 19,
  },
  {
    name: 'erases a version, but not its copy',
    file: 'apps/server/src/changes/retention/commands/erase-copies.command.ts',
    find: 'payload.copiedVersions ?? []',
    replace: '(payload.copiedVersions ?? []).slice(1)',
    seed: 1_064,
    stride: 133,
  },
  {
    name: 'keeps a copy whose secret has another value in the consumer',
    file: 'apps/server/src/content/shares/copy-keeper.ts',
    find: 'version: own.version, isSameValue }',
    replace: 'version: own.version, isSameValue: isSameValue || true }',
    seed: 621,
    stride: 23,
  },
];

// Decides how a rollout applies to one project. A rollout of a shared config runs in the project that owns the config,
// and in each consumer, which is a project that links it. The rollout names a consumer's app `CONSUMER:APP`, whereas
// the app's instances call it `APP`. A `RolloutPart` translates between the two.
// `RolloutEntity` is a rollout's stored row, and `Progress` its parsed state (see ../rule/progress.rules.ts).
import { everLinkedOwnersOf } from '../../../content/secret-values/secret.rules';
import { keysOf } from '../../../content/write-gate/rollout.rules';
import type { Rollout, RolloutEntity } from '../../../content/pending-changes/rollout.entity';
import { rollouts } from '../../../content/pending-changes/rollouts.table';
import type { StateView } from '../../../storage/consensus/state/state';
import { type Consumer, qualifyApp } from '../../instances/consumers.rules';
import type { InstanceName } from '../../judging/process.rules';
import { recoveryRolesOf } from '../evidence/recovery-window.rules';
import { consumersOf, hasAllLinks } from '../rule/consumers.rules';
import { type RoleLookup, rolesOf, selectionOf } from '../rule/cuts.rules';
import { type Progress, progressOf } from '../rule/progress.rules';

/** A rollout as it applies to the instances of one project: its own project, or a consumer. */
export interface RolloutPart<Row extends Rollout = RolloutEntity> extends Pick<
  ParsedRollout,
  'progress' | 'selection'
> {
  readonly rollout: Row;
  /** Undefined in the rollout's own project. */
  readonly consumerName: string | undefined;
  /** The rollout's configs that this project has. */
  readonly keys: readonly string[];
  /** Returns whether an instance is a holder or a control. It takes the app's name without the consumer's. */
  readonly roleOf: RoleLookup;
}

interface ParsedRollout {
  readonly progress: Progress;
  /** A fingerprint of the choice of holders and controls. It changes whenever an instance's role may have changed. */
  readonly selection: string;
  readonly roleOf: RoleLookup;
  readonly consumers: ReadonlyMap<string, Consumer>;
}

/** Each update of a rollout creates a new row. Without this cache, every consumer would parse that row again. */
const parsedRollouts = new WeakMap<Rollout, ParsedRollout>();

function parse(rollout: Rollout): ParsedRollout {
  const cached = parsedRollouts.get(rollout);
  if (cached) return cached;
  const progress = progressOf(rollout);
  const parsed = {
    progress,
    selection: selectionOf(progress),
    // After a halt, the former holders report as controls, to show whether they have recovered.
    roleOf: rollout.state === 'halted' ? recoveryRolesOf(progress) : rolesOf(progress),
    consumers: new Map(consumersOf(rollout).map((consumer) => [consumer.projectId, consumer])),
  };
  parsedRollouts.set(rollout, parsed);
  return parsed;
}

/** Renames an instance's app from `APP` to `CONSUMER:APP`, unless it is in the rollout's own project. */
export const qualifyName = <Name extends InstanceName>(consumerName: string | undefined, name: Name): Name =>
  consumerName === undefined ? name : { ...name, app: qualifyApp(consumerName, name.app) };

/**
 * Returns undefined unless the project takes part. A consumer stops doing so as soon as it no longer links one of the
 * rollout's configs.
 */
export function findPart<Row extends Rollout>(
  state: StateView,
  rollout: Row,
  projectId: string,
): RolloutPart<Row> | undefined {
  const { progress, selection, roleOf, consumers } = parse(rollout);
  if (projectId === rollout.projectId)
    return { rollout, progress, selection, consumerName: undefined, keys: keysOf(rollout), roleOf };
  const consumer = consumers.get(projectId);
  if (!consumer || !hasAllLinks(state, rollout.projectId, consumer)) return undefined;
  const { name: consumerName, keys } = consumer;
  return {
    rollout,
    progress,
    selection,
    consumerName,
    keys,
    roleOf: (name) => roleOf(qualifyName(consumerName, name)),
  };
}

/** Returns the project's part in its own rollouts and in those of the configs that it links, including halted ones. */
export function listParts(state: StateView, projectId: string): readonly RolloutPart[] {
  return [projectId, ...everLinkedOwnersOf(state, projectId)]
    .flatMap((ownerId) => [...state.of(rollouts).list('byProject', [ownerId])])
    .flatMap((rollout) => findPart(state, rollout, projectId) ?? []);
}

// Decides what a caller sees of a rollout. Members of its project see all of it. Members of a consumer see the stages,
// their own configs and their own apps, and nothing of other consumers.
import { projects } from '../../../access/projects/projects.table';
import type { Caller } from '../../../common/caller';
import { describeProject } from '../../../content/configs/copies/copy.rules';
import { keysOf } from '../../../content/write-gate/rollout.rules';
import type { Rollout } from '../../../content/pending-changes/rollout.entity';
import type { StateView } from '../../../storage/consensus/state/state';
import { type Consumer, findConsumerOf } from '../../instances/consumers.rules';
import { isVisible } from '../commands/rollout-access.rules';
import type { Recovery } from '../evidence/recovery.rules';
import { consumersOf } from '../rule/consumers.rules';

type ViewedRollout = Pick<Rollout, 'projectId' | 'keys' | 'consumers'>;

export interface RolloutView {
  /** The name of the rollout's project. Set only for a caller who has no role there. */
  readonly owner?: string;
  readonly keys: readonly string[];
  readonly consumers: readonly Consumer[];
  /** Takes the qualified name of an app, or a text that begins with one. */
  readonly showsApp: (app: string) => boolean;
}

/** Returns undefined if the caller may not see the rollout. */
export function findView(state: StateView, caller: Caller, rollout: ViewedRollout): RolloutView | undefined {
  if (!state.of(projects).get(rollout.projectId)) return undefined;
  const view = viewOf(state, rollout, (projectId) => isVisible(state, caller, projectId));
  return view.owner === undefined || view.consumers.length > 0 ? view : undefined;
}

export function viewOf(state: StateView, rollout: ViewedRollout, canSee: (projectId: string) => boolean): RolloutView {
  const all = consumersOf(rollout);
  if (canSee(rollout.projectId)) return { keys: keysOf(rollout), consumers: all, showsApp: () => true };
  const consumers = all.filter(({ projectId }) => canSee(projectId));
  return {
    owner: describeProject(state, rollout.projectId),
    keys: [...new Set(consumers.flatMap(({ keys }) => keys))],
    consumers,
    showsApp: (app) => findConsumerOf(consumers, app) !== undefined,
  };
}

/** The owner's title can name configs that are not shared. */
export const showTitle = ({ owner, keys }: RolloutView, title: string): string =>
  owner === undefined ? title : `Change ${keys.join(', ')}`;

/** A reason for a halt or a wait concerns at most one app, and then begins with its name. */
export const showReason = ({ owner, showsApp }: RolloutView, reason: string | null): string | null =>
  reason === null || showsApp(reason) ? reason : `Members of ${owner} can see the reason.`;

export function showRecovery({ showsApp }: RolloutView, recovery: Recovery): Recovery {
  const failing = recovery.failing.filter(showsApp);
  const needRestart = recovery.needRestart?.filter(showsApp) ?? [];
  return {
    state: recovery.state === 'failing' && failing.length === 0 ? 'unknown' : recovery.state,
    seconds: recovery.seconds,
    failing,
    gone: recovery.gone.filter(showsApp),
    ...(needRestart.length > 0 && { needRestart }),
  };
}

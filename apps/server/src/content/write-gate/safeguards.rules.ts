import { type Rejected, rejectionWithAdvice } from '../../common/problems/rejected';
import type { StateView } from '../../storage/consensus/state/state';
import type { RequestOptions } from './change-intent.rules';
import type { SafeguardsEntity } from '../pending-changes/rollout.entity';
import { safeguards } from '../pending-changes/rollouts.table';
import { checksOf, formatStages, ignoreOf, satisfiesStages, stagesOf } from './stages.rules';

/** A project's required rollout stages, checks and work, and whether it rejects suspicious changes in size. */
export type Safeguards = Pick<SafeguardsEntity, 'stages' | 'checks' | 'sizeGuard' | 'requireWork'>;

/** Returns undefined if the project has no safeguards. */
export const safeguardsOf = (state: StateView, projectId: string): SafeguardsEntity | undefined =>
  state.of(safeguards).get(projectId);

/** Returns whether the stages, as JSON text, are enough for the safeguards. */
export function allowsStages(current: Safeguards, stages: string | null | undefined): boolean {
  const [required, requested] = [stagesOf(current), stagesOf({ stages })];
  return required === null || (requested !== null && satisfiesStages(requested, required));
}

/** Returns whether `next` is less strict than `current` in any respect. A changed check counts as removed. */
export function isWeaker(current: Safeguards, next: Safeguards): boolean {
  const keptChecks = new Set(checksOf(next).map((check) => JSON.stringify(check)));
  return (
    (current.sizeGuard && !next.sizeGuard) ||
    (current.requireWork === true && !next.requireWork) ||
    !allowsStages(current, next.stages) ||
    checksOf(current).some((check) => !keptChecks.has(JSON.stringify(check)))
  );
}

export function stagesRequiredError(current: Safeguards): Rejected {
  const stages = formatStages(stagesOf(current) ?? []);
  return rejectionWithAdvice(
    'stages-required',
    `This project requires a rollout for updates, at least as cautious as ${stages}.`,
    'Open a change request with "stages" (cg: --stages).',
  );
}

interface RolloutOptions extends Pick<RequestOptions, 'ignore' | 'requireWork'> {
  readonly projectId: string;
}

export const requiresWork = (state: StateView, { projectId, requireWork }: RolloutOptions): boolean =>
  requireWork === true || safeguardsOf(state, projectId)?.requireWork === true;

/** Work proves nothing about a change that no instance has read, so a rollout that requires work cannot ignore reads. */
export function findIgnoredReadsRejection(state: StateView, options: RolloutOptions): Rejected | undefined {
  if (!requiresWork(state, options) || !ignoreOf(options).includes('reads')) return undefined;
  const source = options.requireWork ? 'The change request has "requireWork"' : 'The safeguards have "requireWork"';
  return rejectionWithAdvice(
    'validation-failed',
    `${source}, so the rollout cannot ignore reads.`,
    'Remove "reads" from "ignore" (cg: --ignore).',
  );
}
